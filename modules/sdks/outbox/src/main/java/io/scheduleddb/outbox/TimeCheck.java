package io.scheduleddb.outbox;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Finds the common mistakes in a time. The server reads more formats than this class knows. */
final class TimeCheck {
  private static final BigDecimal END_SECONDS = BigDecimal.valueOf(253_402_300_800L);
  private static final Pattern DATE = Pattern.compile("([+-]?\\d{4,}-\\d\\d-\\d\\d).*");
  private static final Pattern LOCAL = Pattern.compile("\\d{4}-\\d\\d-\\d\\d([T ][\\d:.]+)?");

  private TimeCheck() {}

  static void check(String field, Object value) {
    if (!isPlausible(value)) {
      throw FieldRules.invalid(
          field, value, "an RFC 3339 time or seconds since 1970, in a year from 1970 to 9999");
    }
  }

  private static boolean isPlausible(Object value) {
    String text = value.toString().strip();
    BigDecimal seconds = FieldRules.numberOf(text);
    if (seconds != null) {
      return seconds.signum() >= 0 && seconds.compareTo(END_SECONDS) < 0;
    }
    Matcher date = DATE.matcher(text);
    if (!date.matches()) {
      return (value instanceof String || value instanceof List) && text.matches("(?s).*\\d{4}.*");
    }
    try {
      // With an offset, the last day of 1969 can be in range.
      LocalDate day = LocalDate.parse(date.group(1));
      return day.toEpochDay() >= (text.endsWith("Z") ? 0 : -1) && day.getYear() <= 9999;
    } catch (DateTimeParseException e) {
      return false;
    }
  }

  /**
   * Rejects a time without an offset, unless the job has a zone, and a timestamp without a time.
   */
  static void checkComplete(String field, @Nullable Object value, boolean hasZone) {
    Matcher local = LOCAL.matcher(String.valueOf(value).strip());
    if (!local.matches()) {
      return;
    }
    if (!hasZone) {
      throw FieldRules.invalid(field, value, "an offset such as Z, or time_zone");
    }
    if (field.equals("timestamp") && local.group(1) == null) {
      throw FieldRules.invalid(field, value, "a date with a time");
    }
  }
}
