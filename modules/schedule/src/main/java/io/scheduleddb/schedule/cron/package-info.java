/// Cron expressions in the dialects of Unix, Quartz and Spring.
package io.scheduleddb.schedule.cron;
