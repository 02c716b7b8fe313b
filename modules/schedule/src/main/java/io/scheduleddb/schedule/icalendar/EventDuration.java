package io.scheduleddb.schedule.icalendar;

import java.time.Duration;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The duration of an event: a number of calendar days, plus the hours, minutes and seconds in
/// `time`.
///
/// @param exact whether `time` is elapsed time rather than wall-clock time; the two differ across a
///   DST transition
record EventDuration(long days, Duration time, boolean exact) {
  private static final EventDuration DAY = new EventDuration(1, Duration.ZERO, false);
  static final EventDuration NONE = new EventDuration(0, Duration.ZERO, false);

  /// The duration syntax of RFC 5545 §3.3.6. The number of digits is limited, because larger values
  /// would exceed the supported range of dates.
  private static final Pattern DURATION =
      Pattern.compile(
          "\\+?P(?=[\\dT])(?:(\\d{1,7})W)?(?:(\\d{1,7})D)?"
              + "(?:T(?=\\d)(?:(\\d{1,9})H)?(?:(\\d{1,9})M)?(?:(\\d{1,9})S)?)?",
          Pattern.CASE_INSENSITIVE);

  /// Determines an event's duration. A zero-length event that starts on a date or at midnight lasts
  /// one day, because some programs write all-day events that way. Any other event without a
  /// duration is instantaneous.
  ///
  /// @param end null if there is no `DTEND`
  /// @param duration null if there is no `DURATION`
  static EventDuration of(
      EventTime start, @Nullable EventTime end, @Nullable ContentLine duration) {
    EventDuration length = end == null ? NONE : between(start, end);
    if (duration != null) {
      EventDuration declared = read(duration, duration.value());
      if (end != null && !declared.end(start).equals(length.end(start))) {
        throw duration.refused("contradicts DTEND \"" + end.line().value() + "\"");
      }
      length = start.date() ? new EventDuration(declared.days, declared.time, false) : declared;
    }
    return length.wall().isZero() && isMidnight(start.time()) ? DAY : length;
  }

  /// Returns the wall-clock duration between two times, in the zone of `start`.
  static EventDuration between(EventTime start, EventTime end) {
    LocalDateTime last = end.in(start.place());
    LocalDateTime time = end.date() ? last : exclusiveEnd(last);
    if (end.date() != start.date() && !isMidnight(start.date() ? time : start.time())) {
      throw end.line()
          .refused(
              "and DTSTART \"" + start.line().value() + "\" must both be dates or both be times");
    }
    Duration length = Duration.between(start.time(), time);
    if (length.isNegative()) {
      throw end.line().refused("is before DTSTART \"" + start.line().value() + "\"");
    }
    return new EventDuration(0, length, false);
  }

  private static boolean isMidnight(LocalDateTime time) {
    return time.toLocalTime().equals(LocalTime.MIDNIGHT);
  }

  /// Converts an inclusive end to an exclusive one. 23:59 and 23:59:59 mean the end of the day, and
  /// second 59 means the end of the minute.
  private static LocalDateTime exclusiveEnd(LocalDateTime end) {
    LocalDateTime minute = end.getSecond() == 59 ? end.plusSeconds(1) : end;
    return minute.toLocalTime().equals(LocalTime.of(23, 59)) ? minute.plusMinutes(1) : minute;
  }

  /// Parses a duration, which may be one of several values on its line.
  static EventDuration read(ContentLine line, String value) {
    Matcher parts = DURATION.matcher(value.strip());
    if (!parts.matches()) {
      throw line.refused("must be a non-negative duration such as P1D or PT1H30M");
    }
    Duration time =
        Duration.ofHours(number(parts, 3))
            .plusMinutes(number(parts, 4))
            .plusSeconds(number(parts, 5));
    return new EventDuration(number(parts, 1) * 7 + number(parts, 2), time, true);
  }

  private static long number(Matcher parts, int group) {
    return parts.group(group) == null ? 0 : Long.parseLong(parts.group(group));
  }

  /// Returns the duration in the absence of DST transitions.
  Duration wall() {
    return time.plusDays(days);
  }

  LocalDateTime end(EventTime start) {
    return end(start.time(), start.place());
  }

  /// Returns the local end time of an event that starts at `start`.
  LocalDateTime end(LocalDateTime start, EventZone place) {
    LocalDateTime day = start.plusDays(days);
    return exact && !place.isJob() && !time.isZero()
        ? place.time(place.instant(day).plus(time))
        : day.plus(time);
  }
}
