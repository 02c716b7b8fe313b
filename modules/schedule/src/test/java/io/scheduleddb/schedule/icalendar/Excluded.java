package io.scheduleddb.schedule.icalendar;

import static org.junit.jupiter.api.Assertions.assertThrows;

import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.schedule.Exclusions;
import io.scheduleddb.schedule.ExcludedTimes;
import io.scheduleddb.schedule.ScheduleCalculator;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Determines what a file excludes by sampling every 15 minutes.
final class Excluded {
  private static final Instant NOW = Instant.parse("2026-12-18T12:00:00Z");
  private static final Duration STEP = Duration.ofMinutes(15);

  private Excluded() {}

  /// Builds a file from these lines, without a default zone.
  static String file(String... lines) {
    return "BEGIN:VCALENDAR\r\nVERSION:2.0\r\n"
        + String.join("\r\n", lines)
        + "\r\nEND:VCALENDAR\r\n";
  }

  static String event(String... lines) {
    return "BEGIN:VEVENT\r\n" + String.join("\r\n", lines) + "\r\nEND:VEVENT";
  }

  static CalendarFile read(String file) {
    return read(file.getBytes(StandardCharsets.UTF_8), null);
  }

  static CalendarFile read(byte[] file, @Nullable String zone) {
    return CalendarFile.read(file, null, zone, NOW);
  }

  /// Returns the error message for an invalid file.
  static String refusal(String file) {
    return assertThrows(ProblemException.class, () -> read(file))
        .problem()
        .errors()
        .getFirst()
        .detail();
  }

  /// Returns what one event excludes in January 2027, for a job in Berlin.
  static List<String> by(String... event) {
    return inJanuary(file(event(event)));
  }

  /// Returns what a file excludes in January 2027, for a job in Berlin.
  static List<String> inJanuary(String file) {
    return inJanuary(read(file), "Europe/Berlin");
  }

  /// Returns what a file excludes in January 2027, for a job in `zone`.
  static List<String> inJanuary(CalendarFile file, String zone) {
    return between(file, zone, LocalDate.of(2027, 1, 1), LocalDate.of(2027, 2, 1));
  }

  /// Returns the excluded periods between the starts of two days, for a job in `zone`. Each is
  /// `from/to` in local time, or a date for a whole day.
  static List<String> between(CalendarFile file, String zone, LocalDate from, LocalDate to) {
    ZoneId id = ZoneId.of(zone);
    ExcludedTimes times = times(file, zone);
    List<String> spans = new ArrayList<>();
    Instant last = to.atStartOfDay(id).toInstant();
    Instant begin = null;
    for (Instant at = from.atStartOfDay(id).toInstant(); !at.isAfter(last); at = at.plus(STEP)) {
      boolean excluded = at.isBefore(last) && times.end(at) != null;
      if (excluded && begin == null) {
        begin = at;
      } else if (!excluded && begin != null) {
        spans.add(text(LocalDateTime.ofInstant(begin, id), LocalDateTime.ofInstant(at, id)));
        begin = null;
      }
    }
    return spans;
  }

  private static String text(LocalDateTime from, LocalDateTime to) {
    return from.toLocalDate().atStartOfDay().equals(from) && from.plusDays(1).equals(to)
        ? from.toLocalDate().toString()
        : from + "/" + to;
  }

  /// Returns the exclusions as the scheduler interprets them for a job in `zone`.
  static ExcludedTimes times(CalendarFile file, String zone) {
    Exclusions all = file.exclusions().forJobIn(zone);
    return ExcludedTimes.of(
        new Exclusions(
            all.zone(),
            all.dates(),
            all.yearly(),
            all.weekdays(),
            all.hours(),
            all.periods(),
            all.rules().stream().map(ScheduleCalculator::rule).toList()));
  }
}
