package io.scheduleddb.schedule;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.ResolverStyle;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A recurrence rule in the form that calendar programs and libraries write: an `RRULE` line,
/// optionally preceded by a `DTSTART` line.
///
/// @param rule the unparsed text of the rule
/// @param start the `DTSTART`, or null if there is none
/// @param utc whether `start` is in UTC rather than local time
/// @param zone the time zone of `start`, if it has one
public record RecurrenceRuleText(
    String rule, @Nullable LocalDateTime start, boolean utc, @Nullable String zone) {

  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss").withResolverStyle(ResolverStyle.STRICT);

  /// Matches `DTSTART` in either form: as a property with optional parameters
  /// (`DTSTART;TZID=UTC:...`), or as a part of the rule (`DTSTART=...`), which older libraries
  /// write.
  private static final Pattern START =
      Pattern.compile(
          "(?<![\\w-])DTSTART((?:;[^:\\s]+)?)[:=]([^:;\\s]+)", Pattern.CASE_INSENSITIVE);

  private static final Pattern ZONE =
      Pattern.compile(";TZID=\"?([^;\"]+)\"?", Pattern.CASE_INSENSITIVE);

  /// @throws IllegalArgumentException with a message for the user
  public static RecurrenceRuleText read(String text) {
    // Unfold lines: in iCalendar, a line break followed by a space or tab continues the line.
    String lines = text.replaceAll("\\r?\\n[ \\t]", "");
    for (String other : List.of("EXDATE", "RDATE", "EXRULE")) {
      if (lines.toUpperCase(Locale.ROOT).contains(other)) {
        throw new IllegalArgumentException(
            other + " is not allowed in rrule; use the exclude field to omit times");
      }
    }
    Matcher start = START.matcher(lines);
    if (!start.find()) {
      return new RecurrenceRuleText(lines, null, false, null);
    }
    Matcher zone = ZONE.matcher(start.group(1));
    String time = start.group(2).toUpperCase(Locale.ROOT);
    boolean utc = time.endsWith("Z");
    return new RecurrenceRuleText(
        start.replaceFirst(";").replaceFirst("^[;\\s]+", ""),
        time(utc ? time.substring(0, time.length() - 1) : time),
        utc,
        zone.find() ? zone.group(1) : null);
  }

  private static LocalDateTime time(String text) {
    try {
      return text.length() == 8
          ? LocalDate.parse(text, DateTimeFormatter.BASIC_ISO_DATE).atStartOfDay()
          : LocalDateTime.parse(text, TIME);
    } catch (DateTimeException e) {
      throw new IllegalArgumentException(
          "DTSTART:" + text + " is not a valid time; expected a value such as 20260101T090000Z", e);
    }
  }
}
