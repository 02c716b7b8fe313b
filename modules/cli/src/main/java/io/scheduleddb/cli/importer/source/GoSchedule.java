package io.scheduleddb.cli.importer.source;

import io.scheduleddb.cli.importer.cron.CronSyntax;
import io.scheduleddb.cli.importer.cron.SourceCron;
import io.scheduleddb.cli.importer.entry.ImportedJob;
import io.scheduleddb.cli.importer.entry.SourceTimes;
import java.time.Duration;
import java.time.ZoneId;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A schedule for the Go library robfig/cron, which Kubernetes and Dkron use.
///
/// @param zone the time zone unless the text has its own; may be empty
record GoSchedule(String text, String zone) {
  private static final Pattern ZONED = Pattern.compile("(?:CRON_)?TZ=(\\S+)\\s+(.*)");
  private static final String EVERY = "@every ";

  /// Sets a job's schedule.
  ///
  /// @param seconds whether an expression starts with seconds
  void applyTo(ImportedJob job, boolean seconds, Supplier<ZoneId> defaultZone) {
    Matcher zoned = ZONED.matcher(text);
    String times = zoned.matches() ? zoned.group(2) : text;
    String zoneName = zoned.matches() ? zoned.group(1) : zone;
    if (times.startsWith(EVERY)) {
      // The library rounds down to whole seconds, but to at least one.
      Duration period = SourceTimes.goDuration(times.substring(EVERY.length()).strip());
      job.schedule().every(Duration.ofSeconds(Math.max(1, period.toSeconds())), null);
      return;
    }
    SourceCron cron =
        seconds && !times.startsWith("@")
            ? SourceCron.ofSeconds(times, CronSyntax.ROBFIG)
            : SourceCron.ofMinutes(times, CronSyntax.ROBFIG);
    boolean local = zoneName.isEmpty() || zoneName.equals("Local");
    job.schedule().cron(times, cron, local ? defaultZone.get() : SourceTimes.zone(zoneName));
  }
}
