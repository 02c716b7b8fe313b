/// Runs shell commands for signed calls, so that imported crontab entries can run on their original
/// machine.
package io.scheduleddb.cli.receiver;
