/// Runs shell commands for the jobs that it leases from a queue.
package io.scheduleddb.cli.work;
