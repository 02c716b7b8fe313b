package io.scheduleddb.schedule.icalendar;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Parses a date or time (RFC 5545 §3.3.4 and 3.3.5), including the extended forms of ISO 8601.
///
/// @param time midnight for a date
/// @param date whether it is a date without a time
/// @param offset null for a local time
record IcalendarTimeParser(LocalDateTime time, boolean date, @Nullable ZoneOffset offset) {
  private static final Pattern SHAPE =
      Pattern.compile(
          "(\\d{4})(-?)(\\d\\d)\\2(\\d\\d)"
              + "(?:[Tt](\\d\\d):?(\\d\\d)(?::?(\\d\\d))?([Zz]|[+-]\\d\\d:?\\d\\d)?)?");

  /// Parses `text`. Returns null if it is malformed or the date doesn't exist.
  static @Nullable IcalendarTimeParser read(String text) {
    Matcher parts = SHAPE.matcher(text.strip());
    if (!parts.matches()) {
      return null;
    }
    try {
      LocalDate day = LocalDate.of(number(parts, 1), number(parts, 3), number(parts, 4));
      if (parts.group(5) == null) {
        return new IcalendarTimeParser(day.atStartOfDay(), true, null);
      }
      int hour = number(parts, 5);
      int minute = number(parts, 6);
      int second = parts.group(7) == null ? 0 : number(parts, 7);
      boolean midnight = hour == 24 && minute == 0 && second == 0;
      // `java.time` has no leap seconds, so second 60 is read as the following second.
      boolean leap = second == 60;
      LocalDateTime time = day.atTime(midnight ? 0 : hour, minute, leap ? 59 : second);
      LocalDateTime moved = time.plusDays(midnight ? 1 : 0).plusSeconds(leap ? 1 : 0);
      String offset = parts.group(8);
      return new IcalendarTimeParser(
          moved, false, offset == null ? null : ZoneOffset.of(offset.toUpperCase(Locale.ROOT)));
    } catch (DateTimeException e) {
      return null;
    }
  }

  private static int number(Matcher parts, int group) {
    return Integer.parseInt(parts.group(group));
  }
}
