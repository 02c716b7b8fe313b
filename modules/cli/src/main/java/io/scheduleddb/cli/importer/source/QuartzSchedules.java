package io.scheduleddb.cli.importer.source;

import io.scheduleddb.cli.importer.cron.CronSyntax;
import io.scheduleddb.cli.importer.cron.SourceCron;
import io.scheduleddb.cli.importer.entry.ImportedJob;
import io.scheduleddb.cli.terminal.CliException;
import java.time.Duration;
import java.time.Instant;
import java.time.Period;
import java.time.ZoneId;
import java.util.Locale;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Converts the schedule and the misfire instruction of a Quartz trigger.
///
/// @param start the trigger's start, or null if it starts with the application
/// @param misfire the number of the misfire instruction, whose meaning depends on the trigger's
///   type
record QuartzSchedules(
    ImportedJob job, @Nullable Instant start, @Nullable Instant end, long misfire) {
  static final int IGNORE_MISFIRES = -1;
  static final int SMART_POLICY = 0;
  private static final int DO_NOTHING = 2;
  private static final double MAX_SPAN_MILLIS = 1e14;

  void cron(String expression, ZoneId zone) {
    job.schedule().cron(expression, SourceCron.ofSeconds(expression, CronSyntax.QUARTZ), zone);
    job.schedule().between(start, end);
    misfire(DO_NOTHING, misfire == DO_NOTHING);
  }

  /// Converts a simple trigger, which fires at its start and then `repeats` more times, or forever
  /// if that is -1.
  ///
  /// @param fired how often it has already fired
  void simple(long repeats, Duration interval, long fired) {
    if (repeats < -1 || repeats > Integer.MAX_VALUE) {
      throw CliException.badData("its repeat count must be -1 or more, but is " + repeats);
    }
    if (repeats >= 0 && fired > repeats) {
      throw CliException.badData("it has fired for the last time");
    }
    if (repeats == 0) {
      if (start == null) {
        throw CliException.badData("it fires only once, when the application starts");
      }
      job.schedule().once(start);
    } else {
      job.schedule().every(interval, start);
      noteStart();
    }
    Instant last = repeats > 0 && start != null ? lastTime(start, interval, repeats) : null;
    job.schedule().between(null, end == null || (last != null && last.isBefore(end)) ? last : end);
    if (repeats > 0) {
      job.schedule().limit(repeats + 1 - fired);
    }
    // Instructions 4 and 5 wait for the next time, as the smart policy does for endless triggers.
    boolean skips = misfire >= 4 || (misfire == SMART_POLICY && repeats < 0);
    misfire(5, skips);
    if (!skips && repeats != 0 && misfire != IGNORE_MISFIRES) {
      job.note("after a misfire, Quartz moves the later times, but the job keeps them");
    }
  }

  /// Returns the last time of a simple trigger, or a time after any that a job can have.
  static Instant lastTime(Instant first, Duration interval, long repeats) {
    double millis = Math.min((double) interval.toMillis() * repeats, MAX_SPAN_MILLIS);
    return first.plusMillis((long) millis);
  }

  void calendarInterval(int count, String unit, Supplier<ZoneId> zone) {
    // No valid interval exceeds this limit, which keeps the calculations below from overflowing.
    int days = Math.min(count, 100_000);
    switch (unit.toUpperCase(Locale.ROOT)) {
      case "SECOND" -> job.schedule().every(Duration.ofSeconds(count), start);
      case "MINUTE" -> job.schedule().every(Duration.ofMinutes(count), start);
      case "HOUR" -> job.schedule().every(Duration.ofHours(count), start);
      case "DAY" -> job.schedule().every(Period.ofDays(days), zone.get(), start);
      case "WEEK" -> job.schedule().every(Period.ofWeeks(days), zone.get(), start);
      case "MONTH" -> job.schedule().every(Period.ofMonths(days), zone.get(), start);
      case "YEAR" -> job.schedule().every(Period.ofYears(days), zone.get(), start);
      default ->
          throw CliException.badData(
              "unknown interval unit \""
                  + unit
                  + "\"; expected SECOND, MINUTE, HOUR, DAY, WEEK, MONTH or YEAR");
    }
    if (unit.matches("(?i)MONTH|YEAR")
        && start != null
        && start.atZone(zone.get()).getDayOfMonth() > 28) {
      job.note(
          "after a shorter month, Quartz stays on the earlier day, but the job returns to the original");
    }
    noteStart();
    job.schedule().between(null, end);
    misfire(DO_NOTHING, misfire == DO_NOTHING);
  }

  private void noteStart() {
    if (start == null) {
      job.note("it started with the application; the job's interval counts from its creation");
    }
  }

  private void misfire(int highest, boolean skips) {
    if (misfire < IGNORE_MISFIRES || misfire > highest) {
      throw CliException.badData(
          "its misfire instruction must be -1 to " + highest + ", but is " + misfire);
    }
    job.set(
        "misfire_policy", skips ? "skip" : misfire == IGNORE_MISFIRES ? "fire_all" : "fire_last");
  }
}
