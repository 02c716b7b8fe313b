/// Converts iCalendar files (RFC 5545) to exclusions.
///
/// This package uses no library, because exclusions are stored as a calendar's rules and dates
/// without expanding recurrences. ical4j and biweekly expand them to instants, and leave overridden
/// instances, all-day events and each job's own time zone to the caller.
///
/// A file passes through [io.scheduleddb.schedule.icalendar.UnfoldedLines] →
/// [io.scheduleddb.schedule.icalendar.ContentLine] →
/// [io.scheduleddb.schedule.icalendar.CalendarComponent] →
/// [io.scheduleddb.schedule.icalendar.CalendarEvent] →
/// [io.scheduleddb.schedule.icalendar.EventSeries] →
/// [io.scheduleddb.schedule.icalendar.ExclusionCollector].
package io.scheduleddb.schedule.icalendar;
