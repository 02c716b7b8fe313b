package io.scheduleddb.schedule.icalendar;

/// Consecutive instances of a series that share a duration and a rule.
///
/// @param start the start of the first instance
/// @param exceptions the instances that are removed
record SeriesPart(EventTime start, EventDuration length, ExceptionDates exceptions) {
  EventZone place() {
    return start.place();
  }
}
