package io.scheduleddb.web.json;

import java.time.Instant;
import java.time.LocalDate;
import java.time.Month;
import java.time.Year;
import org.jspecify.annotations.Nullable;

/// A fast path for the most common date-time format: `2026-12-31T10:00:00.123Z`, or with an offset
/// such as `+01:00`. [DateTimeParser] also handles it, but is ten times slower.
final class Rfc3339Parser {
  private static final int SECONDS_END = "2026-12-31T10:00:00".length();
  private static final int OFFSET_LENGTH = "+01:00".length();

  /// Marks a component that isn't a number or is out of range.
  private static final int NONE = -1;

  private static final int NO_OFFSET = Integer.MAX_VALUE;

  private Rfc3339Parser() {}

  /// Parses `text`. Returns null if it has another format, is before 1970, or isn't a valid date
  /// and time.
  static @Nullable Instant parse(String text) {
    int end = text.length();
    if (end <= SECONDS_END || !isPunctuated(text)) {
      return null;
    }
    boolean utc = text.charAt(end - 1) == 'Z';
    int zone = utc ? end - 1 : end - OFFSET_LENGTH;
    int day = epochDay(text);
    int second = secondOfDay(text);
    int nanos = nanos(text, zone);
    int offset = utc ? 0 : offset(text, zone);
    return day == NONE || second == NONE || nanos == NONE || offset == NO_OFFSET
        ? null
        : Instant.ofEpochSecond(day * 86_400L + second - offset, nanos);
  }

  private static boolean isPunctuated(String text) {
    return text.charAt(4) == '-'
        && text.charAt(7) == '-'
        && text.charAt(10) == 'T'
        && text.charAt(13) == ':'
        && text.charAt(16) == ':';
  }

  private static int epochDay(String text) {
    int year = number(text, 0, 4);
    int month = number(text, 5, 7);
    int day = number(text, 8, 10);
    boolean exists =
        year >= 1970
            && month >= 1
            && month <= 12
            && day >= 1
            && day <= Month.of(month).length(Year.isLeap(year));
    return exists ? (int) LocalDate.of(year, month, day).toEpochDay() : NONE;
  }

  private static int secondOfDay(String text) {
    int hour = number(text, 11, 13);
    int minute = number(text, 14, 16);
    int second = number(text, 17, 19);
    boolean exists = hour >= 0 && minute >= 0 && second >= 0;
    return exists && hour < 24 && minute < 60 && second < 60
        ? (hour * 60 + minute) * 60 + second
        : NONE;
  }

  /// Parses the fraction between the seconds and `end`.
  private static int nanos(String text, int end) {
    int digits = end - SECONDS_END - 1;
    if (digits < 1 || digits > 9 || text.charAt(SECONDS_END) != '.') {
      return end == SECONDS_END ? 0 : NONE;
    }
    int nanos = number(text, SECONDS_END + 1, end);
    for (int i = digits; i < 9 && nanos != NONE; i++) {
      nanos *= 10;
    }
    return nanos;
  }

  /// Returns the offset in seconds.
  private static int offset(String text, int from) {
    char sign = text.charAt(from);
    int hours = number(text, from + 1, from + 3);
    int minutes = number(text, from + 4, from + 6);
    boolean exists = hours >= 0 && hours < 18 && minutes >= 0 && minutes < 60;
    if (!exists || text.charAt(from + 3) != ':' || (sign != '+' && sign != '-')) {
      return NO_OFFSET;
    }
    int seconds = (hours * 60 + minutes) * 60;
    return sign == '+' ? seconds : -seconds;
  }

  private static int number(String text, int from, int to) {
    int number = 0;
    for (int i = from; i < to; i++) {
      int digit = text.charAt(i) - '0';
      if (digit < 0 || digit > 9) {
        return NONE;
      }
      number = number * 10 + digit;
    }
    return number;
  }
}
