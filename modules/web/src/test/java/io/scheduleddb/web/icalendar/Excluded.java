package io.scheduleddb.web.icalendar;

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

/// What files exclude, told by asking about every quarter of an hour.
final class Excluded {
  private static final Instant NOW = Instant.parse("2026-12-18T12:00:00Z");
  private static final Duration STEP = Duration.ofMinutes(15);

  private Excluded() {}

  /// A file of these lines, without a zone of its own.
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
    return CalendarFile.read(file, null, zone, NOW, ScheduleCalculator::beginnings);
  }

  /// Why a file is refused.
  static String refusal(String file) {
    return assertThrows(ProblemException.class, () -> read(file))
        .problem()
        .errors()
        .getFirst()
        .detail();
  }

  /// What an event alone excludes in January 2027, as a job in Berlin has it.
  static List<String> by(String... event) {
    return inJanuary(file(event(event)));
  }

  /// What a file excludes in January 2027, as a job in Berlin has it.
  static List<String> inJanuary(String file) {
    return inJanuary(read(file), "Europe/Berlin");
  }

  /// What a file excludes in January 2027, as a job in `zone` has it.
  static List<String> inJanuary(CalendarFile file, String zone) {
    return between(file, zone, LocalDate.of(2027, 1, 1), LocalDate.of(2027, 2, 1));
  }

  /// Spans between the beginnings of two days, as a job in `zone` has them: `from/to` in its local
  /// time, a whole day as its date.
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

  /// As the scheduler reads them for a job in `zone`.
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
