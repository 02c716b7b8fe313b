package io.scheduleddb.cli.importer.cron;

import io.scheduleddb.cli.terminal.CliException;
import java.util.List;
import java.util.Locale;

/// A position in a cron expression, with the values that it allows.
///
/// @param names the names of the values, starting at `min`
record CronUnit(String title, int min, int max, List<String> names) {
  private static final List<String> DAYS =
      List.of("SUNDAY MONDAY TUESDAY WEDNESDAY THURSDAY FRIDAY SATURDAY".split(" ", -1));

  static final CronUnit SECOND = new CronUnit("second", 0, 59, List.of());
  static final CronUnit MINUTE = new CronUnit("minute", 0, 59, List.of());
  static final CronUnit HOUR = new CronUnit("hour", 0, 23, List.of());
  static final CronUnit MONTH_DAY = new CronUnit("day of the month", 1, 31, List.of());
  static final CronUnit YEAR = new CronUnit("year", 1970, 2199, List.of());
  static final CronUnit MONTH =
      new CronUnit(
          "month",
          1,
          12,
          List.of(
              "JANUARY FEBRUARY MARCH APRIL MAY JUNE JULY AUGUST SEPTEMBER OCTOBER NOVEMBER DECEMBER"
                  .split(" ", -1)));

  static CronUnit weekDay(CronSyntax syntax) {
    int min = syntax.isQuartzLike() ? 1 : 0;
    return new CronUnit("day of the week", min, syntax == CronSyntax.ROBFIG ? 6 : 7, DAYS);
  }

  boolean isWeekDay() {
    return names.equals(DAYS);
  }

  /// Returns the number of values after which a range wraps around.
  int period() {
    return isWeekDay() ? DAYS.size() : max - min + 1;
  }

  /// Parses a number, a name or its first three letters.
  int value(String text) {
    if (text.matches("\\d{1,4}")) {
      int value = Integer.parseInt(text);
      if (value >= min && value <= max) {
        return value;
      }
    }
    String upper = text.toUpperCase(Locale.ROOT);
    for (int i = 0; i < names.size(); i++) {
      if (names.get(i).equals(upper) || (upper.length() == 3 && names.get(i).startsWith(upper))) {
        return min + i;
      }
    }
    throw invalid(text);
  }

  CliException invalid(String text) {
    return CliException.badData(
        "\"%s\" is not a valid %s; expected %d to %d".formatted(text, title, min, max));
  }
}
