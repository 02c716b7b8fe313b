package io.scheduleddb.api;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.regex.Pattern;

/// Formats durations for sentences that people read. Fields that programs read use ISO 8601.
public final class DurationText {
  /// A limit that a stored reason or error quotes, such as `work_timeout PT1H`.
  private static final Pattern QUOTED_LIMIT =
      Pattern.compile("(?<=_timeout |_max_age )PT[\\d.HM]*\\d[HMS]\\b");

  private DurationText() {}

  /// Returns a text such as `1 hour 30 minutes`, exact to the millisecond.
  public static String of(Duration duration) {
    StringJoiner text = new StringJoiner(" ").setEmptyValue("0 seconds");
    add(text, duration.toDays(), "day");
    add(text, duration.toHoursPart(), "hour");
    add(text, duration.toMinutesPart(), "minute");
    add(text, duration.toSecondsPart(), "second");
    add(text, duration.toMillisPart(), "millisecond");
    return text.toString();
  }

  /// Formats a measured time, which keeps its milliseconds only if it is shorter than a second.
  public static String rounded(Duration duration) {
    return of(
        duration.toSeconds() == 0
            ? duration
            : Duration.ofSeconds(duration.plusMillis(500).toSeconds()));
  }

  /// Rounds to the largest unit that fits exactly or at least twice, such as `90 minutes`.
  public static String approximate(Duration duration) {
    long millis = duration.toMillis();
    for (String name : List.of("day", "hour", "minute", "second")) {
      long unit = ChronoUnit.valueOf(name.toUpperCase(Locale.ROOT) + "S").getDuration().toMillis();
      if (millis == unit || millis >= 2 * unit) {
        return Math.round((double) millis / unit) + " " + name + (millis == unit ? "" : "s");
      }
    }
    return millis == 0 ? "0 seconds" : millis + (millis == 1 ? " millisecond" : " milliseconds");
  }

  /// Returns a text such as `per minute` or `per 10 minutes`.
  public static String per(Duration period) {
    return "per " + of(period).replaceFirst("^1 (?=\\w+$)", "");
  }

  /// Formats the limits that a stored reason or error quotes. The stored text can't change, because
  /// replicas of different releases must write the same one.
  public static String inStored(String text) {
    return QUOTED_LIMIT
        .matcher(text)
        .replaceAll(match -> {
          Duration limit = DurationParser.parse(match.group());
          return limit == null ? match.group() : of(limit);
        });
  }

  private static void add(StringJoiner text, long amount, String unit) {
    if (amount != 0) {
      text.add(amount + " " + unit + (amount == 1 ? "" : "s"));
    }
  }
}
