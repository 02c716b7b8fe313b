package io.scheduleddb.cli.importer.entry;

import io.scheduleddb.cli.importer.cron.CronTranslation;
import io.scheduleddb.cli.importer.cron.SourceCron;
import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.JsonDocuments;
import jakarta.json.JsonValue;
import java.time.Duration;
import java.time.Instant;
import java.time.Period;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The schedule of an imported job: its fields, and the times at which the source scheduler would
/// run it. The methods throw [CliException] for a schedule that a job can't have.
public final class ImportedSchedule {
  private static final int PREVIEWED_TIMES = 3;
  private static final Duration MAX_INTERVAL = Duration.ofDays(3_650);
  private static final Instant MAX_TIME = Instant.parse("2100-01-01T00:00:00Z");

  private final Instant now;
  private final Map<String, JsonValue> fields = new LinkedHashMap<>();
  private String original = "";
  private String parent = "";
  private ZoneId zone = ZoneId.of("UTC");
  private @Nullable SourceCron cron;
  private Duration interval = MAX_INTERVAL;
  private @Nullable Instant start;
  private @Nullable Instant end;
  private long executionsLeft = Long.MAX_VALUE;

  /// Computes the source's scheduled times after an instant. Null if those times depend on when the
  /// source scheduler started.
  private @Nullable Function<Instant, List<Instant>> times;

  ImportedSchedule(Instant now) {
    this.now = now;
  }

  /// Sets a cron schedule.
  ///
  /// @param text the schedule as the source writes it, for messages
  public void cron(String text, SourceCron expression, ZoneId timeZone) {
    original = text + " " + timeZone.getId();
    zone = timeZone;
    cron = expression;
    times = after -> expression.next(after, timeZone, PREVIEWED_TIMES);
    CronTranslation.fields(expression, timeZone).forEach(this::set);
  }

  public @Nullable SourceCron cron() {
    return cron;
  }

  public void once(Instant time) {
    if (!time.isAfter(now)) {
      throw CliException.badData("its time, " + time + ", is in the past");
    }
    original = "once at " + time;
    times = _ -> List.of(time);
    set("timestamp", time);
  }

  /// Makes the job run only when it is triggered.
  public void manual() {
    original = "only when triggered";
    fields.put("manual", JsonValue.TRUE);
  }

  /// Makes the job run after each successful run of the entry with this name.
  public void after(String name) {
    original = "after " + name;
    parent = name;
  }

  /// Returns the name of the entry that the job runs after, or an empty string.
  public String parent() {
    return parent;
  }

  void setPredecessor(String id) {
    fields.put("after", JsonDocuments.JSON.createArrayBuilder().add(id).build());
  }

  /// Returns whether the job has no scheduled times of its own.
  public boolean hasNoTimes() {
    return !parent.isEmpty() || fields.containsKey("manual");
  }

  /// Sets an exact interval.
  ///
  /// @param anchor the first time, or null if the interval counts from the job's creation
  public void every(Duration period, @Nullable Instant anchor) {
    if (period.compareTo(Duration.ofSeconds(1)) < 0 || period.compareTo(MAX_INTERVAL) > 0) {
      throw CliException.badData(
          "it repeats every " + SourceTimes.text(period) + "; an interval must be 1s to 10 years");
    }
    original = "every " + SourceTimes.text(period);
    interval = period;
    set("interval", SourceTimes.text(period));
    if (anchor != null) {
      set("anchor", anchor);
      times =
          after -> {
            long past = after.isBefore(anchor) ? 0 : anchor.until(after).dividedBy(period) + 1;
            return Stream.iterate(anchor.plus(period.multipliedBy(past)), time -> time.plus(period))
                .limit(PREVIEWED_TIMES)
                .toList();
          };
    }
  }

  /// Sets an interval that keeps the local time of day.
  public void every(Period period, ZoneId timeZone, @Nullable Instant anchor) {
    long days = period.toTotalMonths() * 365 / 12 + period.getDays();
    if (days < 1 || days > MAX_INTERVAL.toDays()) {
      throw CliException.badData("it repeats every " + period + "; the limit is 10 years");
    }
    original = "every " + period + " " + timeZone.getId();
    zone = timeZone;
    set("interval", period.toString());
    set("time_zone", timeZone.getId());
    if (anchor != null) {
      set("anchor", anchor);
    }
  }

  /// Limits the schedule to a period. Call it after setting the schedule.
  public void between(@Nullable Instant first, @Nullable Instant last) {
    start = first;
    end = last;
    if (last != null && last.isBefore(now)) {
      throw CliException.badData("it ended at " + last);
    }
    if (first != null && last != null && last.isBefore(first)) {
      throw CliException.badData("it ends at " + last + ", before it starts");
    }
    if (!isOneTime() && first != null && first.isAfter(Instant.EPOCH)) {
      set("start_date", first);
    }
    // Some applications write a far future date for "never".
    if (!isOneTime() && last != null && last.isBefore(MAX_TIME)) {
      set("last_date", last);
    }
  }

  public void limit(long executions) {
    executionsLeft = executions;
    if (!isOneTime()) {
      fields.put("max_occurrences", JsonDocuments.JSON.createValue(executions));
    }
  }

  public boolean isOneTime() {
    return fields.containsKey("timestamp");
  }

  /// Returns the times after `from` according to the source scheduler, or none if they are unknown.
  public List<Instant> sourceTimes(Instant from) {
    return cron != null && cron.isRandom() ? List.of() : nextTimes(from);
  }

  private List<Instant> nextTimes(Instant from) {
    if (times == null) {
      return List.of();
    }
    Instant after = start != null && start.isAfter(from) ? start.minusMillis(1) : from;
    Instant last = end == null ? MAX_TIME : end;
    return times.apply(after).stream()
        .filter(time -> time.isAfter(after) && !time.isAfter(last))
        .limit(executionsLeft)
        .toList();
  }

  void checkDue() {
    if (times != null && nextTimes(now).isEmpty()) {
      throw CliException.badData("its schedule, " + original + ", has no future time");
    }
  }

  Duration shortestGap() {
    if (cron == null) {
      return interval;
    }
    // The start of daylight saving time can shorten a gap of more than an hour by one hour.
    Duration gap = cron.shortestGap();
    Duration shortened = gap.minusHours(1);
    return shortened.isPositive() && !zone.getRules().getTransitionRules().isEmpty()
        ? shortened
        : gap;
  }

  /// Returns a description of the source's schedule.
  public String original() {
    return original;
  }

  public ZoneId zone() {
    return zone;
  }

  Map<String, JsonValue> fields() {
    return fields;
  }

  private void set(String field, Instant time) {
    if (time.isBefore(Instant.EPOCH) || !time.isBefore(MAX_TIME)) {
      throw CliException.badData("the time " + time + " is not between 1970 and 2099");
    }
    set(field, time.truncatedTo(ChronoUnit.MILLIS).toString());
  }

  private void set(String field, String value) {
    fields.put(field, JsonDocuments.JSON.createValue(value));
  }
}
