/// Evaluates cron expressions by the rules of other schedulers, and translates them. It shares no
/// code with the server's schedules, so that the results of the two can be compared.
package io.scheduleddb.cli.importer.cron;
