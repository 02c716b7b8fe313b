/// Converts iCalendar files (RFC 5545) to exclusions.
///
/// This package uses no library, because exclusions are stored as a calendar's rules and dates
/// without expanding recurrences. ical4j and biweekly expand them to instants, and leave overridden
/// instances, all-day events and each job's own time zone to the caller.
///
/// A file passes through [io.scheduleddb.web.icalendar.UnfoldedLines] →
/// [io.scheduleddb.web.icalendar.ContentLine] → [io.scheduleddb.web.icalendar.CalendarComponent] →
/// [io.scheduleddb.web.icalendar.CalendarEvent] → [io.scheduleddb.web.icalendar.EventSeries] →
/// [io.scheduleddb.web.icalendar.ExclusionCollector].
package io.scheduleddb.web.icalendar;
