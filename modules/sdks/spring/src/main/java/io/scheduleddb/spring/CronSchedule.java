package io.scheduleddb.spring;

import io.scheduleddb.client.NewJob;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import org.springframework.scheduling.support.CronExpression;
import org.springframework.util.StringUtils;

/**
 * Converts a Spring cron expression to a job that is due at the same times, except that a fixed
 * hour runs exactly once when the clocks change.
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
    // Spring skips every time that doesn't exist, and runs a repeated one twice. A job at a fixed
    // hour would lose or repeat the day's run, so it keeps the server's defaults.
    if (!zone.getRules().isFixedOffset() && hasPeriodicHours(expression)) {
      job.set("dst_overlap", "twice").set("dst_gap", "skip");
    }
    return Optional.of(job);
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
