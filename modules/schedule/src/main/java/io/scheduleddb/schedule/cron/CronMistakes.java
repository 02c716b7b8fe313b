package io.scheduleddb.schedule.cron;

import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.schedule.Schedule;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Recognizes valid cron expressions that are commonly written with another meaning in mind.
///
/// The checks read the text, so spelling out the values, as in `0-59`, avoids a warning.
public final class CronMistakes {
  private static final Pattern ONE_VALUE = Pattern.compile("[\\w#]+");
  private static final Pattern STEP = Pattern.compile("[*0]/(\\d\\d)");

  /// The second, minute or hour field.
  ///
  /// @param values a bit set
  /// @param size the number of possible values
  private record TimeField(String unit, String text, long values, int size) {}

  private CronMistakes() {}

  /// Returns a description and a remedy for each probable mistake in a valid expression.
  public static List<String> find(Schedule.Cron cron, JobId job) {
    List<String> fields = new ArrayList<>(CronDialect.fields(cron.expression()));
    if (fields.size() == 1) {
      return List.of(); // A macro.
    }
    if (cron.dialect() == Schedule.Dialect.UNIX) {
      fields.addFirst("0");
    }
    CronTimes times = CronExpressionCache.read(cron, job);
    TimeField second = new TimeField("second", fields.get(0), times.seconds(), 60);
    TimeField minute = new TimeField("minute", fields.get(1), times.minutes(), 60);
    TimeField hour = new TimeField("hour", fields.get(2), times.hours(), 24);
    String dates = fields.get(3);
    String weekdays = fields.get(5);
    boolean isOneDay = isOneValue(dates) || isOneValue(weekdays);
    return Stream.of(
            burst(second, minute),
            burst(minute, hour),
            isOneDay ? wholeDay(minute, hour) : null,
            unevenStep(second),
            unevenStep(minute),
            unevenStep(hour),
            times.days().either() ? eitherDay(dates, weekdays) : shortMonths(dates, fields.get(4)))
        .filter(Objects::nonNull)
        .map(text -> "cron_expression '" + cron.expression() + "' " + text)
        .toList();
  }

  /// Consecutive values, as in `* 9-17`, describe a window. Separate ones describe start times.
  private static @Nullable String burst(TimeField field, TimeField larger) {
    boolean isWindow = (larger.values & (larger.values >>> 1)) != 0;
    return field.text.equals("*") && !isWindow
        ? "runs 60 times in each matching %s; set the %s to 0 to run once, or to 0-59 if that is intended"
            .formatted(larger.unit, field.unit)
        : null;
  }

  private static @Nullable String wholeDay(TimeField minute, TimeField hour) {
    return minute.text.equals("*") && hour.text.equals("*")
        ? "runs every minute of each matching day; set the minute and hour to run once, or the minute to 0-59 if that is intended"
        : null;
  }

  /// A step that fits only once into its field is far from the interval that it suggests.
  private static @Nullable String unevenStep(TimeField field) {
    Matcher matcher = STEP.matcher(field.text);
    int step = matcher.matches() ? Integer.parseInt(matcher.group(1)) : 0;
    return 2 * step > field.size && step < field.size
        ? "runs at %1$ss 0 and %2$d, not every %2$d %1$ss; use interval, or write 0,%2$d if that is intended"
            .formatted(field.unit, step)
        : null;
  }

  /// Two dates and a weekday, as in `1,15 * FRI`, make sense only as alternatives.
  private static @Nullable String eitherDay(String dates, String weekdays) {
    return dates.matches("\\w+,\\w+") && isOneValue(weekdays)
        ? null
        : "runs on every day that matches either %s or %s; to require both, use a form such as MON#1 (the first Monday) with * as the day of the month, or an rrule"
            .formatted(dates, weekdays);
  }

  private static @Nullable String shortMonths(String dates, String months) {
    return dates.matches("3[01]") && months.equals("*")
        ? "skips the months that have no day %s; use L for the last day, or list the months if that is intended"
            .formatted(dates)
        : null;
  }

  private static boolean isOneValue(String field) {
    return ONE_VALUE.matcher(field).matches();
  }
}
