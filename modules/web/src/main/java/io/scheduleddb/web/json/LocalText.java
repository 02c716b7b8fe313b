package io.scheduleddb.web.json;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.util.function.Function;
import java.util.regex.Pattern;

/// Parses and formats local dates and times: `2026-12-25`, `2026-12-25T18:00`, `18:00`, `12-25`. A
/// date covers the whole day, so an end date is parsed as midnight at the start of the next day.
public final class LocalText {
  private static final Pattern LOCAL =
      Pattern.compile("\\d{4}-\\d\\d-\\d\\d(T\\d\\d:\\d\\d(:\\d\\d)?)?");
  private static final Pattern TIME = Pattern.compile("\\d\\d:\\d\\d(:\\d\\d)?");
  private static final int DATE = "2026-12-25".length();

  private LocalText() {}

  /// Returns whether `text` is a date or local time rather than an instant.
  public static boolean isLocal(String text) {
    return LOCAL.matcher(text).matches();
  }

  /// Normalizes a date or local time to the format of this class. Other text is returned unchanged.
  public static String plain(String text) {
    try {
      return switch (DateTimeParser.parse(text.strip())) {
        case TimeValue.Day day -> day.date().toString();
        case TimeValue.Local local -> local.time().toString();
        case TimeValue.Exact _ -> text;
        case null -> text;
      };
    } catch (InvalidFieldException e) {
      return text;
    }
  }

  /// Parses a date. Midnight is also accepted, because some languages have no date-only type.
  public static LocalDate date(JsonInput in) {
    String text = plain(Scalars.text(in, 64)).replaceFirst("T00:00$", "");
    return parse(text, text.length() == DATE, LocalDate::parse, "a date such as 2026-12-25");
  }

  public static MonthDay monthDay(JsonInput in) {
    String text = Scalars.text(in, 64);
    return parse(
        text,
        text.length() == 5,
        day -> MonthDay.parse("--" + day),
        "a month and day such as 12-25");
  }

  public static LocalTime time(String input) {
    String text = input.indexOf(':') == 1 ? "0" + input : input;
    return parse(
        text, TIME.matcher(text).matches(), LocalTime::parse, "a local time such as 18:00");
  }

  public static LocalDateTime begin(JsonInput in) {
    return begin(plain(Scalars.text(in, 64)));
  }

  public static LocalDateTime begin(String text) {
    return parse(
        text,
        isLocal(text),
        local -> LocalDateTime.parse(local.length() == DATE ? local + "T00:00" : local),
        "a date or a local time such as 2026-12-25T18:00");
  }

  public static LocalDateTime end(String text) {
    LocalDateTime time = begin(text);
    return text.length() == DATE ? time.plusDays(1) : time;
  }

  private static <T> T parse(String text, boolean shaped, Function<String, T> read, String what) {
    try {
      if (shaped) {
        return read.apply(text);
      }
    } catch (DateTimeException e) {
      // The date or time doesn't exist; reported below.
    }
    throw new InvalidFieldException("must be " + what);
  }

  /// Formats a start time; the inverse of [#begin].
  public static String ofBegin(LocalDateTime time) {
    return time.toLocalTime().equals(LocalTime.MIDNIGHT)
        ? time.toLocalDate().toString()
        : time.toString();
  }

  /// Formats an end time; the inverse of [#end].
  public static String ofEnd(LocalDateTime time) {
    return time.toLocalTime().equals(LocalTime.MIDNIGHT)
        ? time.toLocalDate().minusDays(1).toString()
        : time.toString();
  }
}
