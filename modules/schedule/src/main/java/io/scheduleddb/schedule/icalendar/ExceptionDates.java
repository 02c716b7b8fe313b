package io.scheduleddb.schedule.icalendar;

import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.Set;
import java.util.TreeSet;

/// The instances that `EXDATE` or an override removes from a series, in the series' zone.
///
/// @param times the start times of removed instances
/// @param days the days on which all instances are removed
record ExceptionDates(Set<LocalDateTime> times, Set<LocalDate> days) {
  ExceptionDates() {
    this(new TreeSet<>(), new TreeSet<>());
  }

  /// Removes the instances that `removed` identifies from the series that begins at `start`.
  void add(EventTime removed, EventTime start) {
    if (start.date()) {
      times.add(removed.day(start.place()).atStartOfDay());
    } else if (removed.date()) {
      days.add(removed.time().toLocalDate());
    } else {
      times.add(removed.in(start.place()));
    }
  }

  int size() {
    return times.size() + days.size();
  }

  boolean has(LocalDateTime begin) {
    return times.contains(begin) || days.contains(begin.toLocalDate());
  }

  /// Returns the exceptions at or after `from`, shifted by `shift`.
  ExceptionDates moved(LocalDateTime from, Duration shift) {
    ExceptionDates moved = new ExceptionDates();
    times.stream()
        .filter(time -> !time.isBefore(from))
        .forEach(t -> moved.times.add(t.plus(shift)));
    days.stream()
        .filter(day -> !day.isBefore(from.toLocalDate()))
        .forEach(day -> moved.days.add(day.atStartOfDay().plus(shift).toLocalDate()));
    return moved;
  }
}
