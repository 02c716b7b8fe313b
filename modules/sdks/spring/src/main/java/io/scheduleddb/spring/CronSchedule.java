package io.scheduleddb.spring;

import io.scheduleddb.client.NewJob;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.springframework.scheduling.support.CronExpression;
import org.springframework.util.StringUtils;

/**
 * Converts a Spring cron expression to a job that is due at the same times.
 *
 * <p>The server's {@code spring} dialect is stricter than Spring and has other defaults for
 * daylight saving time. The starter makes up the difference, so it works with every server release.
 */
final class CronSchedule {
  /** The job fields that select the rules for daylight saving time. */
  static final List<String> DST_FIELDS = List.of("dst_gap", "dst_overlap");

  private static final int MAX_LENGTH = 256;

  /** Dates and weekdays repeat after this many years. */
  private static final int CALENDAR_CYCLE_YEARS = 28;

  private CronSchedule() {}

  /**
   * Returns the job, or empty if the expression is never due, such as one for February 31.
   *
   * @throws IllegalArgumentException if the expression is invalid or has no exact equivalent
   */
  static Optional<NewJob> job(String expression, ZoneId zone) {
    CronExpression parsed = CronExpression.parse(expression);
    List<String> fields = List.of(StringUtils.tokenizeToStringArray(expression, " "));
    boolean isMacro = fields.size() == 1;
    String converted =
        isMacro ? expression.toLowerCase(Locale.ROOT) : converted(expression, fields);
    if (isNeverDue(parsed)) {
      return Optional.empty();
    }
    NewJob job = NewJob.cron(converted, zone.normalized()).set("cron_dialect", "spring");
    if (!zone.getRules().isFixedOffset()) {
      job.set("dst_overlap", "twice");
      // Spring skips every time that doesn't exist. For a job at a fixed hour, that would lose the
      // day's run, so such a job keeps the server's default and runs when the clocks change.
      if (hasPeriodicHours(expression)) {
        job.set("dst_gap", "skip");
      }
    }
    return Optional.of(job);
  }

  /** Returns the next time at a fixed hour that is due twice, because the clocks move back. */
  static Optional<LocalDateTime> nextRepeat(String expression, ZoneId zone, Instant now) {
    if (hasPeriodicHours(expression)) {
      return Optional.empty();
    }
    CronExpression parsed = CronExpression.parse(expression);
    ZoneRules rules = zone.getRules();
    return Stream.iterate(
            rules.nextTransition(now),
            Objects::nonNull,
            each -> rules.nextTransition(each.getInstant()))
        .limit(2L * CALENDAR_CYCLE_YEARS)
        .filter(ZoneOffsetTransition::isOverlap)
        .flatMap(overlap ->
            Stream.ofNullable(parsed.next(overlap.getDateTimeAfter().minusSeconds(1)))
                .filter(time -> time.isBefore(overlap.getDateTimeBefore())))
        .findFirst();
  }

  private static boolean hasPeriodicHours(String expression) {
    String[] fields = StringUtils.tokenizeToStringArray(expression, " ");
    return fields.length == 1 ? expression.equalsIgnoreCase("@hourly") : isPeriodic(fields[2]);
  }

  private static String converted(String expression, List<String> fields) {
    List<String> converted = new ArrayList<>();
    try {
      for (CronPosition position : CronPosition.values()) {
        converted.add(position.convert(fields.get(converted.size())));
      }
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("cron is \"" + expression + "\"; " + e.getMessage(), e);
    }
    String text = String.join(" ", converted);
    if (text.length() > MAX_LENGTH) {
      throw new IllegalArgumentException(
          "cron is \"%s\"; expected at most %d characters, so use ranges or steps"
              .formatted(expression, MAX_LENGTH));
    }
    return text;
  }

  /** Searches from every year, because Spring gives up before it reaches a rare date. */
  private static boolean isNeverDue(CronExpression expression) {
    return IntStream.range(0, CALENDAR_CYCLE_YEARS)
        .allMatch(year -> expression.next(CronPosition.ORIGIN.plusYears(year)) == null);
  }

  /** Returns whether the field has several hours, and names none of them individually. */
  private static boolean isPeriodic(String hours) {
    return Arrays.stream(hours.split(",", -1))
        .allMatch(element -> CronPosition.HOUR.matches(element).size() > 1);
  }
}
