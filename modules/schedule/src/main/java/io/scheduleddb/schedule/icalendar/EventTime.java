package io.scheduleddb.schedule.icalendar;

import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;

/// A date or time of an event.
///
/// @param line the line that contains it
/// @param time midnight for a date
/// @param date whether it is a date without a time
record EventTime(ContentLine line, LocalDateTime time, boolean date, EventZone place) {

  /// Converts this time to the zone `other`. A time without a zone is assumed to be in `other`
  /// already, because some programs write the zone only once per event.
  LocalDateTime in(EventZone other) {
    if (place.equals(other) || place.isJob() || date) {
      return time;
    }
    if (other.isJob()) {
      throw line.refused(
          "has a time zone, but DTSTART has none: specify one with ?time_zone=Europe/Berlin");
    }
    return other.time(place.instant(time));
  }

  /// Returns the day that this value identifies in an all-day series. The value must be a date, or
  /// midnight in the zone `other`.
  LocalDate day(EventZone other) {
    LocalDateTime begin = other.isJob() ? time : in(other);
    if (!begin.toLocalTime().equals(LocalTime.MIDNIGHT)) {
      throw line.refused("has a time, but DTSTART is a date; expected a date such as 20261225");
    }
    return begin.toLocalDate();
  }
}
