/// Cron expressions in the Unix, Quartz and Spring dialects.
package io.scheduleddb.schedule.cron;
