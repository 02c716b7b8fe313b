/// Converts the schedules of other schedulers to jobs.
package io.scheduleddb.cli.importer;
