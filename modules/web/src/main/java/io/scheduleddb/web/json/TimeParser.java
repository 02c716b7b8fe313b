package io.scheduleddb.web.json;

import io.scheduleddb.api.DurationParser;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// Parses instants and durations in requests.
public final class TimeParser {
  /// The end of the year 9999: later instants have no four-digit year in RFC 3339.
  static final Instant LATEST = Instant.parse("9999-12-31T23:59:59.999Z");

  /// The maximum length of the input.
  static final int MAX_LENGTH = 100;

  private static final String SHAPE_OF_INSTANT =
      "must be an RFC 3339 date-time with an offset, or seconds since 1970";
  private static final String YEARS = "must be in the years 1970 to 9999";

  /// 2000-01-01 in epoch seconds. When a timestamp is too large, the error suggests that it may be
  /// in milliseconds or a smaller unit, but only if that reading gives a time after this date.
  private static final long MIN_PLAUSIBLE_SECONDS = 946_684_800;

  static final String SHAPE_OF_DURATION = "must be " + DurationParser.SHAPE;
  private static final Pattern NUMBER = Pattern.compile("[+-]?[0-9.]+([eE][+-]?[0-9]+)?");

  /// A date without separators, which would otherwise be read as epoch seconds in 1970.
  private static final Pattern DAY =
      Pattern.compile("(19|2\\d)\\d\\d(0[1-9]|1[0-2])([0-2]\\d|3[01])");

  private static final Pattern MONTHS_OR_YEARS =
      Pattern.compile("P\\d+[YM][\\dMWDTHS]*|\\d+ ?(month|year)s?", Pattern.CASE_INSENSITIVE);

  private TimeParser() {}

  /// Parses RFC 3339 or a related format with an offset, or epoch seconds. Rounds up to a whole
  /// millisecond, so that nothing is due earlier than requested.
  public static Instant instant(String text) {
    return exact(time(text));
  }

  /// Returns the instant of `value`, or throws if it needs a time zone.
  static Instant exact(TimeValue value) {
    if (value instanceof TimeValue.Exact(Instant instant)) {
      return instant;
    }
    throw new InvalidFieldException(
        SHAPE_OF_INSTANT + "; the offset is missing: add Z or an offset such as +01:00");
  }

  /// Parses an instant, or a local time or date whose zone is specified elsewhere.
  static TimeValue time(String input) {
    String text = input.strip();
    if (text.length() > MAX_LENGTH) {
      throw new InvalidFieldException(SHAPE_OF_INSTANT);
    }
    if (NUMBER.matcher(text).matches()) {
      return new TimeValue.Exact(epochSeconds(text));
    }
    TimeValue value = DateTimeParser.parse(text);
    if (value == null) {
      throw new InvalidFieldException(SHAPE_OF_INSTANT);
    }
    return value instanceof TimeValue.Exact(Instant instant)
        ? new TimeValue.Exact(roundUpToMillis(instant))
        : value;
  }

  /// Converts Jackson's array form of a local time: year, month and day, optionally followed by
  /// hour, minute, second and nanosecond.
  static TimeValue local(List<Integer> parts) {
    if (parts.size() < 3) {
      throw new InvalidFieldException(SHAPE_OF_INSTANT);
    }
    try {
      LocalDate day = LocalDate.of(parts.get(0), parts.get(1), parts.get(2));
      List<Integer> time = new ArrayList<>(parts.subList(3, parts.size()));
      if (time.isEmpty()) {
        return new TimeValue.Day(day);
      }
      time.addAll(List.of(0, 0, 0));
      return new TimeValue.Local(day.atTime(time.get(0), time.get(1), time.get(2), time.get(3)));
    } catch (DateTimeException e) {
      throw new InvalidFieldException("is not a valid date and time");
    }
  }

  /// Parses a decimal number of seconds since 1970.
  static Instant epochSeconds(String number) {
    BigDecimal seconds;
    try {
      seconds = new BigDecimal(number.length() > MAX_LENGTH ? "" : number);
    } catch (NumberFormatException e) {
      throw new InvalidFieldException(SHAPE_OF_INSTANT);
    }
    if (Math.abs((long) seconds.scale()) > 30 || seconds.precision() > 40) {
      throw new InvalidFieldException(YEARS);
    }
    if (DAY.matcher(number).matches()) {
      throw new InvalidFieldException(
          "could be a date or seconds since 1970: write a date as 2026-12-31");
    }
    BigDecimal millis = seconds.movePointRight(3).setScale(0, RoundingMode.CEILING);
    if (seconds.signum() < 0 || millis.compareTo(BigDecimal.valueOf(LATEST.toEpochMilli())) > 0) {
      throw new InvalidFieldException(YEARS + unitHint(seconds));
    }
    return Instant.ofEpochMilli(millis.longValueExact());
  }

  /// Returns a hint if the number appears to be in a unit smaller than seconds.
  private static String unitHint(BigDecimal number) {
    List<String> units = List.of("milliseconds", "microseconds", "nanoseconds");
    BigDecimal latest = BigDecimal.valueOf(LATEST.getEpochSecond());
    for (int i = 0; i < units.size() && number.signum() > 0; i++) {
      BigDecimal seconds = number.movePointLeft(3 * (i + 1));
      if (seconds.compareTo(latest) <= 0) {
        String given = seconds.stripTrailingZeros().toPlainString();
        return seconds.longValue() < MIN_PLAUSIBLE_SECONDS
            ? ""
            : "; this looks like " + units.get(i) + " since 1970; in seconds, it is " + given;
      }
    }
    return "";
  }

  /// Rounds an instant up to a whole millisecond and checks its range.
  static Instant roundUpToMillis(Instant instant) {
    Instant floor = instant.truncatedTo(ChronoUnit.MILLIS);
    Instant whole = floor.equals(instant) ? instant : floor.plusMillis(1);
    if (whole.isBefore(Instant.EPOCH) || whole.isAfter(LATEST)) {
      throw new InvalidFieldException(YEARS);
    }
    return whole;
  }

  /// Parses a non-negative duration in whole milliseconds: `PT1H30M`, `P2D` (48 hours), `P1W`,
  /// `1h30m`, `250ms`.
  public static Duration duration(String text) {
    Duration duration = DurationParser.parse(text);
    if (duration == null
        && text.length() <= MAX_LENGTH
        && MONTHS_OR_YEARS.matcher(text.strip()).matches()) {
      throw new InvalidFieldException(
          "is %s, but months and years vary in length; use a duration in days, such as 30d"
              .formatted(text));
    }
    if (duration == null) {
      boolean bare = NUMBER.matcher(text.strip()).matches();
      throw new InvalidFieldException(SHAPE_OF_DURATION + (bare ? "; the unit is missing" : ""));
    }
    if (!duration.equals(duration.truncatedTo(ChronoUnit.MILLIS))) {
      throw new InvalidFieldException("must be a whole number of milliseconds");
    }
    return duration;
  }
}
