package io.scheduleddb.schedule.icalendar;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The timing of a `VEVENT`. Its descriptive properties are ignored.
///
/// @param uid null if the event has none
/// @param recurrenceId the original start of the instance that this event overrides; null if it
///   overrides none
/// @param thisAndFuture whether it also overrides all later instances
/// @param start null only if the event is cancelled
/// @param rules the `RRULE` lines
/// @param extraInstances the instances that `RDATE` lists
/// @param except the start times that `EXDATE` removes
record CalendarEvent(
    @Nullable String uid,
    int sequence,
    boolean cancelled,
    @Nullable EventTime recurrenceId,
    boolean thisAndFuture,
    @Nullable EventTime start,
    EventDuration length,
    List<RecurrenceRuleParts> rules,
    List<RecurrenceRuleParts> exceptRules,
    List<Instance> extraInstances,
    List<EventTime> except) {

  /// An instance from `RDATE`.
  ///
  /// @param length null to use the event's duration
  record Instance(EventTime start, @Nullable EventDuration length) {}

  static CalendarEvent read(CalendarComponent event, CalendarZones zones, boolean allCancelled) {
    ContentLine status = event.one("STATUS");
    boolean cancelled = allCancelled || (status != null && status.is("STATUS", "CANCELLED"));
    EventTime start = moment(event, "DTSTART", zones);
    if (start == null && !cancelled) {
      throw event.begin().refused("begins an event without DTSTART");
    }
    ContentLine uid = event.one("UID");
    EventTime recurrenceId = moment(event, "RECURRENCE-ID", zones);
    return new CalendarEvent(
        uid == null || uid.value().isEmpty() ? null : uid.value(),
        sequence(event),
        cancelled,
        recurrenceId,
        recurrenceId != null && isThisAndFuture(recurrenceId.line()),
        start,
        cancelled || start == null
            ? EventDuration.NONE
            : EventDuration.of(start, moment(event, "DTEND", zones), event.one("DURATION")),
        event.all("RRULE").stream().map(RecurrenceRuleParts::read).toList(),
        event.all("EXRULE").stream().map(RecurrenceRuleParts::read).toList(),
        instances(event, zones),
        moments(event, zones));
  }

  private static @Nullable EventTime moment(
      CalendarComponent event, String name, CalendarZones zones) {
    ContentLine line = event.one(name);
    return line == null ? null : zones.moment(line, line.value());
  }

  private static int sequence(CalendarComponent event) {
    ContentLine line = event.one("SEQUENCE");
    if (line == null) {
      return 0;
    }
    if (!line.value().matches("\\d{1,9}")) {
      throw line.refused("must be a non-negative integer");
    }
    return Integer.parseInt(line.value());
  }

  private static boolean isThisAndFuture(ContentLine line) {
    String range = line.parameters().get("RANGE");
    if (range != null && !range.equalsIgnoreCase("THISANDFUTURE")) {
      throw line.refused("has RANGE=" + range + "; only THISANDFUTURE is supported");
    }
    return range != null;
  }

  private static List<Instance> instances(CalendarComponent event, CalendarZones zones) {
    List<Instance> all = new ArrayList<>();
    for (ContentLine line : event.all("RDATE")) {
      for (String value : values(line)) {
        String[] ends = value.split("/", 2);
        EventTime start = zones.moment(line, ends[0]);
        all.add(new Instance(start, ends.length == 1 ? null : length(start, ends[1], zones)));
      }
    }
    return all;
  }

  private static EventDuration length(EventTime start, String end, CalendarZones zones) {
    return end.strip().matches("[+Pp].*")
        ? EventDuration.read(start.line(), end)
        : EventDuration.between(start, zones.moment(start.line(), end));
  }

  private static List<EventTime> moments(CalendarComponent event, CalendarZones zones) {
    List<EventTime> all = new ArrayList<>();
    for (ContentLine line : event.all("EXDATE")) {
      values(line).forEach(value -> all.add(zones.moment(line, value)));
    }
    return all;
  }

  /// Splits a list of values. Some programs write a trailing comma or an empty list.
  private static List<String> values(ContentLine line) {
    return List.of(line.value().split(",", -1)).stream().filter(v -> !v.isBlank()).toList();
  }
}
