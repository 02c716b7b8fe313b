package io.scheduleddb.cli.importer;

import io.scheduleddb.cli.terminal.CliException;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Computes when cron itself would run an entry, by checking every minute as cron does. It is
/// independent of the server's schedule code, so that the two can be compared.
final class CrontabClock {
  private static final String MONTHS = "jan feb mar apr may jun jul aug sep oct nov dec";
  private static final String DAYS = "sun mon tue wed thu fri sat";

  private static final Map<String, String> MACROS =
      Map.of(
          "@yearly", "0 0 1 1 *",
          "@annually", "0 0 1 1 *",
          "@monthly", "0 0 1 * *",
          "@weekly", "0 0 * * 0",
          "@daily", "0 0 * * *",
          "@midnight", "0 0 * * *",
          "@hourly", "0 * * * *");

  /// How far ahead to search. February 29 occurs at least every eight years.
  private static final int DAYS_AHEAD = 9 * 366;

  private final BitSet minutes;
  private final BitSet hours;
  private final BitSet monthDays;
  private final BitSet months;
  private final BitSet weekDays;
  private final boolean eitherDay;

  private CrontabClock(String[] fields) {
    minutes = set(fields[0], 0, 59, "");
    hours = set(fields[1], 0, 23, "");
    monthDays = set(fields[2], 1, 31, "");
    months = set(fields[3], 1, 12, MONTHS);
    weekDays = set(fields[4], 0, 7, DAYS);
    if (weekDays.get(7)) {
      weekDays.set(0);
    }
    eitherDay = !fields[2].startsWith("*") && !fields[4].startsWith("*");
  }

  /// Expands a macro to five fields, and returns any other expression unchanged.
  static String expanded(String expression) {
    return MACROS.getOrDefault(expression.toLowerCase(Locale.ROOT), expression);
  }

  /// Parses an expression. Returns null if it uses an extension, such as a random value.
  ///
  /// @throws CliException if cron would reject it too
  static @Nullable CrontabClock of(String expression) {
    String[] fields = expanded(expression.strip()).split("\\s+");
    boolean random = !expression.matches("[-0-9A-Za-z*/,@\\s]+");
    boolean last = expression.matches(".*(?<![A-Za-z])[LW](?![A-Za-z]).*");
    if (fields.length != 5 || random || last) {
      return null;
    }
    return new CrontabClock(fields);
  }

  private static BitSet set(String field, int min, int max, String names) {
    BitSet set = new BitSet();
    for (String part : field.split(",", -1)) {
      String[] stepped = part.split("/", 2);
      int step = stepped.length == 1 ? 1 : number(stepped[1], "");
      int from = min;
      int to = max;
      if (!stepped[0].equals("*")) {
        String[] ends = stepped[0].split("-", 2);
        from = number(ends[0], names);
        to = ends.length == 2 ? number(ends[1], names) : stepped.length == 1 ? from : max;
      }
      if (from < min || to > max || from > to || step < 1) {
        throw CliException.badData("\"" + field + "\" is not a valid cron field");
      }
      for (int i = from; i <= to; i += step) {
        set.set(i);
      }
    }
    return set;
  }

  private static int number(String text, String names) {
    if (text.matches("\\d{1,3}")) {
      return Integer.parseInt(text);
    }
    int at = text.length() == 3 ? names.indexOf(text.toLowerCase(Locale.ROOT)) : -1;
    if (at < 0) {
      throw CliException.badData("\"" + text + "\" is not a valid cron value");
    }
    return at / 4 + (names.equals(MONTHS) ? 1 : 0);
  }

  /// Returns the next scheduled times after `after`.
  List<ZonedDateTime> next(Instant after, ZoneId zone, int count) {
    List<ZonedDateTime> next = new ArrayList<>();
    LocalDate day = after.atZone(zone).toLocalDate();
    for (int i = 0; i < DAYS_AHEAD && next.size() < count; i++, day = day.plusDays(1)) {
      if (isDay(day)) {
        addRuns(day, after, zone, count, next);
      }
    }
    return next;
  }

  private void addRuns(
      LocalDate day, Instant after, ZoneId zone, int count, List<ZonedDateTime> next) {
    ZonedDateTime minute = day.atStartOfDay(zone);
    while (minute.toLocalDate().equals(day) && next.size() < count) {
      boolean runs = minutes.get(minute.getMinute()) && hours.get(minute.getHour());
      if (runs && minute.toInstant().isAfter(after)) {
        next.add(minute);
      }
      minute = minute.plusMinutes(1);
    }
  }

  private boolean isDay(LocalDate day) {
    boolean ofMonth = monthDays.get(day.getDayOfMonth());
    boolean ofWeek =
        weekDays.get(day.getDayOfWeek() == DayOfWeek.SUNDAY ? 0 : day.getDayOfWeek().getValue());
    return months.get(day.getMonthValue()) && (eitherDay ? ofMonth || ofWeek : ofMonth && ofWeek);
  }
}
