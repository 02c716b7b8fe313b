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

/// A recurrence rule as calendars and libraries write it: the line `RRULE`, and above it the line
/// `DTSTART` when they say where the rule starts.
///
/// @param rule the text of the rule itself, still to be read
/// @param start null: it doesn't say
/// @param utc whether `start` is in UTC; else it is a local time
/// @param zone the zone of `start`, when it names one
public record RecurrenceRuleText(
    String rule, @Nullable LocalDateTime start, boolean utc, @Nullable String zone) {

  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss").withResolverStyle(ResolverStyle.STRICT);

  /// A property with its parameters, or a part of the rule, as older libraries have it.
  private static final Pattern START =
      Pattern.compile(
          "(?<![\\w-])DTSTART((?:;[^:\\s]+)?)[:=]([^:;\\s]+)", Pattern.CASE_INSENSITIVE);

  private static final Pattern ZONE =
      Pattern.compile(";TZID=\"?([^;\"]+)\"?", Pattern.CASE_INSENSITIVE);

  /// @throws IllegalArgumentException with a message for the user
  public static RecurrenceRuleText read(String text) {
    // A long line goes on behind a line break and a blank.
    String lines = text.replaceAll("\\r?\\n[ \\t]", "");
    for (String other : List.of("EXDATE", "RDATE", "EXRULE")) {
      if (lines.toUpperCase(Locale.ROOT).contains(other)) {
        throw new IllegalArgumentException(
            other + " can't stand in an rrule; exclude says what is left out");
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
          "DTSTART:" + text + " is no time such as 20260101T090000Z", e);
    }
  }
}
