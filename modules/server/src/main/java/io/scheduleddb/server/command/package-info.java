/// The operator commands: backup, restore, recover, audit and health.
package io.scheduleddb.server.command;
