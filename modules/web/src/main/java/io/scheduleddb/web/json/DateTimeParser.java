package io.scheduleddb.web.json;

import io.scheduleddb.api.ZoneParser;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Parses common date and time formats: RFC 3339 and other ISO 8601 calendar dates, with optional
/// seconds, separators and offset; Java's bracketed zone suffix; and the formats of HTTP,
/// JavaScript's `Date` and older .NET. A missing time or zone is left unresolved.
final class DateTimeParser {
  private static final Pattern ISO =
      Pattern.compile(
          "(\\d{4})([-/]?)(\\d\\d)\\2(\\d\\d)"
              + "(?:[T ](\\d\\d):?(\\d\\d)(?::?(\\d\\d)(?:[.,](\\d{1,9})\\d*)?)?"
              + " ?(?:(Z|UTC|GMT|[+-]\\d\\d(?::?\\d\\d){0,2})(?: [A-Z]{3,5})?)?)?"
              + "(?:\\[([^]]+)])?",
          Pattern.CASE_INSENSITIVE);

  private static final Pattern DOT_NET = Pattern.compile("/Date\\((\\d{1,16})([+-]\\d{4})?\\)/");

  /// `Fri, 01 Jan 2027 10:00:00 GMT` and `Fri Jan 01 2027 11:00:00 GMT+0100 (CET)`.
  private static final List<DateTimeFormatter> OTHERS =
      List.of(
          DateTimeFormatter.RFC_1123_DATE_TIME,
          DateTimeFormatter.ofPattern("EEE MMM dd uuuu HH:mm:ss 'GMT'xx", Locale.ENGLISH));

  private DateTimeParser() {}

  /// Parses `text`. Returns null if it has none of the supported formats.
  ///
  /// @throws InvalidFieldException if the date, time or zone doesn't exist
  static @Nullable TimeValue parse(String text) {
    Matcher dotNet = DOT_NET.matcher(text);
    if (dotNet.matches()) {
      return new TimeValue.Exact(Instant.ofEpochMilli(Long.parseLong(dotNet.group(1))));
    }
    Matcher iso = ISO.matcher(text);
    try {
      return iso.matches() ? read(iso) : other(text);
    } catch (DateTimeException e) {
      throw new InvalidFieldException("is not a valid date and time: " + e.getMessage());
    }
  }

  private static @Nullable TimeValue other(String text) {
    for (DateTimeFormatter form : OTHERS) {
      try {
        String plain = text.replaceFirst(" \\(.*\\)$", "");
        return new TimeValue.Exact(OffsetDateTime.parse(plain, form).toInstant());
      } catch (DateTimeException e) {
        // Try the next format.
      }
    }
    return null;
  }

  private static TimeValue read(Matcher iso) {
    LocalDate date = LocalDate.of(number(iso, 1), number(iso, 3), number(iso, 4));
    if (iso.group(5) == null) {
      return new TimeValue.Day(date);
    }
    String fraction = iso.group(8) == null ? "" : iso.group(8);
    int nanos = Integer.parseInt((fraction + "000000000").substring(0, 9));
    LocalDateTime local =
        date.atTime(number(iso, 5), number(iso, 6), iso.group(7) == null ? 0 : number(iso, 7))
            .withNano(nanos);
    ZoneId zone = iso.group(10) == null ? null : zone(iso.group(10));
    if (iso.group(9) == null) {
      TimeValue value = new TimeValue.Local(local);
      return zone == null ? value : new TimeValue.Exact(value.in(zone));
    }
    boolean utc = Character.isLetter(iso.group(9).charAt(0));
    ZoneOffset offset = utc ? ZoneOffset.UTC : ZoneOffset.of(iso.group(9));
    if (zone != null && !utc && !zone.getRules().isValidOffset(local, offset)) {
      throw new InvalidFieldException(
          "has the offset " + offset + ", which " + zone + " doesn't use at that time");
    }
    return new TimeValue.Exact(local.toInstant(offset));
  }

  private static int number(Matcher parts, int group) {
    return Integer.parseInt(parts.group(group));
  }

  private static ZoneId zone(String name) {
    ZoneId zone = ZoneParser.parse(name);
    if (zone == null) {
      throw new InvalidFieldException(ZoneParser.rejectionReason(name));
    }
    return zone;
  }
}
