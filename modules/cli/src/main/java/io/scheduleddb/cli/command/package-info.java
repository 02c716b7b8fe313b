/// The command tree, and the commands for all resources except jobs.
package io.scheduleddb.cli.command;
