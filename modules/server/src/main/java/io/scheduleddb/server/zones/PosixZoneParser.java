package io.scheduleddb.server.zones;

import java.io.IOException;
import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.Month;
import java.time.ZoneOffset;
import java.time.zone.ZoneOffsetTransitionRule;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Parses the POSIX TZ string at the end of a TZif file, such as `CET-1CEST,M3.5.0,M10.5.0/3`. The
/// string describes how the zone's UTC offset changes after the last transition that the file lists
/// explicitly.
final class PosixZoneParser {
  private static final String NAME = "(?:[A-Za-z]{3,}|<[A-Za-z0-9+-]{3,}>)";
  private static final String TIME = "([+-]?\\d{1,3}(?::\\d\\d){0,2})";
  private static final String CHANGE = ",(M\\d{1,2}\\.[1-5]\\.[0-6]|J?\\d{1,3})(?:/" + TIME + ")?";
  private static final Pattern ZONE =
      Pattern.compile(NAME + TIME + "(?:" + NAME + TIME + "?" + CHANGE + CHANGE + ")?");

  private static final int HOUR_SECONDS = 3_600;
  private static final int DAY_SECONDS = 86_400;

  /// A year without a leap day, for date arithmetic.
  private static final int COMMON_YEAR = 2001;

  private PosixZoneParser() {}

  /// The first day on which a change can take place.
  ///
  /// @param weekday the change takes place on the first such weekday on or after `earliest`; null
  ///   for a fixed date
  private record Day(LocalDate earliest, @Nullable DayOfWeek weekday) {}

  /// Returns the yearly changes, or an empty list if the offset no longer changes.
  ///
  /// @throws IOException if the text is invalid, or Java can't represent its rules
  static List<ZoneOffsetTransitionRule> parse(String text) throws IOException {
    if (text.isEmpty()) {
      return List.of();
    }
    Matcher zone = ZONE.matcher(text);
    try {
      if (!zone.matches()) {
        throw new DateTimeException("invalid syntax");
      }
      // The offset never changes if there is no daylight saving time, or if it is permanent.
      // Permanent daylight saving time is written as lasting from day `0` to day `J365`.
      if (zone.group(3) == null || (zone.group(3).equals("0") && zone.group(5).equals("J365"))) {
        return List.of();
      }
      // POSIX offsets are positive west of Greenwich, which is the opposite of Java's sign.
      ZoneOffset standard = ZoneOffset.ofTotalSeconds(-seconds(zone.group(1)));
      ZoneOffset daylight =
          ZoneOffset.ofTotalSeconds(
              zone.group(2) == null
                  ? standard.getTotalSeconds() + HOUR_SECONDS
                  : -seconds(zone.group(2)));
      return List.of(
          rule(zone.group(3), zone.group(4), standard, standard, daylight),
          rule(zone.group(5), zone.group(6), standard, daylight, standard));
    } catch (DateTimeException e) {
      throw new IOException("its rule for future years is not supported: " + e.getMessage(), e);
    }
  }

  private static ZoneOffsetTransitionRule rule(
      String date,
      @Nullable String time,
      ZoneOffset standard,
      ZoneOffset before,
      ZoneOffset after) {
    // The time can be negative or exceed a day, which moves the change to another day.
    int seconds = time == null ? 2 * HOUR_SECONDS : seconds(time);
    int days = Math.floorDiv(seconds, DAY_SECONDS);
    Day day = day(date);
    LocalDate moved = day.earliest.plusDays(days);
    if (moved.getYear() != COMMON_YEAR || isBeforeMarch(moved) != isBeforeMarch(day.earliest)) {
      throw new DateTimeException("the change crosses the end of February or of the year");
    }
    boolean lastOfFebruary = date.startsWith("M2.5.");
    return ZoneOffsetTransitionRule.of(
        moved.getMonth(),
        lastOfFebruary ? lastWeekOfFebruary(days) : moved.getDayOfMonth(),
        day.weekday == null ? null : day.weekday.plus(days),
        LocalTime.ofSecondOfDay(Math.floorMod(seconds, DAY_SECONDS)),
        false,
        ZoneOffsetTransitionRule.TimeDefinition.WALL,
        standard,
        before,
        after);
  }

  /// Returns a negative day of the month, which Java counts from the end of the month. This is
  /// necessary because the length of February varies.
  private static int lastWeekOfFebruary(int movedDays) {
    if (movedDays > 0) {
      throw new DateTimeException("the change crosses the end of February");
    }
    return movedDays - 1;
  }

  private static Day day(String text) {
    if (text.startsWith("M")) {
      String[] parts = text.substring(1).split("\\.", -1);
      Month month = Month.of(Integer.parseInt(parts[0]));
      int week = Integer.parseInt(parts[1]);
      int first = week == 5 ? month.minLength() - 6 : week * 7 - 6;
      return new Day(
          LocalDate.of(COMMON_YEAR, month, first),
          DayOfWeek.SUNDAY.plus(Integer.parseInt(parts[2])));
    }
    if (text.startsWith("J")) {
      return new Day(LocalDate.ofYearDay(COMMON_YEAR, Integer.parseInt(text.substring(1))), null);
    }
    LocalDate date = LocalDate.ofYearDay(COMMON_YEAR, Integer.parseInt(text) + 1);
    if (!isBeforeMarch(date)) {
      throw new DateTimeException("the date differs in leap years");
    }
    return new Day(date, null);
  }

  private static boolean isBeforeMarch(LocalDate date) {
    return date.getMonthValue() < Month.MARCH.getValue();
  }

  private static int seconds(String text) {
    int seconds = 0;
    int unit = HOUR_SECONDS;
    for (String part : text.replaceFirst("^[+-]", "").split(":", -1)) {
      seconds += Integer.parseInt(part) * unit;
      unit /= 60;
    }
    return text.startsWith("-") ? -seconds : seconds;
  }
}
