package io.scheduleddb.schedule.icalendar;

import java.time.Duration;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/// Converts the events that share a `UID` to exclusions. These events are a series and the
/// overrides of its instances, and they may appear in any order.
final class EventSeries {
  private final SeriesSpans spans;
  private final RuleInstances instances;

  EventSeries(ExclusionCollector out, RuleInstances instances) {
    this.spans = new SeriesSpans(out, instances);
    this.instances = instances;
  }

  /// Adds the exclusions for the events of one `UID`.
  void exclude(Collection<CalendarEvent> events) {
    List<CalendarEvent> newest = newest(events);
    List<CalendarEvent> whole =
        newest.stream().filter(event -> event.recurrenceId() == null).toList();
    List<CalendarEvent> overrides =
        newest.stream().filter(event -> event.recurrenceId() != null).toList();
    if (!whole.isEmpty() && whole.stream().allMatch(CalendarEvent::cancelled)) {
      return;
    }
    for (CalendarEvent event : whole) {
      add(event, overrides);
    }
    for (CalendarEvent override : overrides) {
      if (whole.isEmpty() || !override.thisAndFuture()) {
        add(override, List.of());
      }
    }
  }

  /// For each `RECURRENCE-ID`, keeps only the events with the highest `SEQUENCE`.
  private static List<CalendarEvent> newest(Collection<CalendarEvent> events) {
    Map<Object, Integer> highest = new HashMap<>();
    events.forEach(event -> highest.merge(key(event), event.sequence(), Math::max));
    return events.stream()
        .filter(event -> event.sequence() == highest.getOrDefault(key(event), 0))
        .toList();
  }

  private static Object key(CalendarEvent event) {
    EventTime recurrenceId = event.recurrenceId();
    if (recurrenceId == null) {
      return "";
    }
    return recurrenceId.place().isJob()
        ? recurrenceId.time()
        : recurrenceId.place().instant(recurrenceId.time());
  }

  private void add(CalendarEvent event, List<CalendarEvent> overrides) {
    EventTime start = event.start();
    if (event.cancelled() || start == null) {
      return;
    }
    ExceptionDates exceptions = new ExceptionDates();
    event.except().forEach(each -> exceptions.add(each, start));
    List<CalendarEvent> later = new ArrayList<>();
    for (CalendarEvent override : overrides) {
      if (override.thisAndFuture()) {
        later.add(override);
      } else {
        exceptions.add(Objects.requireNonNull(override.recurrenceId()), start);
      }
    }
    SeriesPart whole = new SeriesPart(start, event.length(), exceptions);
    for (CalendarEvent.Instance each : event.extraInstances()) {
      spans.add(whole, each);
    }
    if (event.rules().isEmpty()) {
      spans.addStart(whole);
    }
    for (RecurrenceRuleParts rule : event.rules()) {
      RecurrenceRuleParts ending = rule.endingBy(start);
      event
          .exceptRules()
          .forEach(except -> applyExceptionRule(except.endingBy(start), ending, whole));
      add(whole, ending, later);
    }
  }

  /// Removes from a series the instances that match an `EXRULE`.
  private void applyExceptionRule(
      RecurrenceRuleParts except, RecurrenceRuleParts rule, SeriesPart part) {
    LocalDateTime start = part.start().time();
    if (!except.hasEnd() && !rule.hasEnd()) {
      throw except.line().refused("has no end, and neither has RRULE: add UNTIL to one of them");
    }
    RecurrenceRuleParts ending = except.hasEnd() ? except : rule;
    List<LocalDateTime> all = instances.from(start, ending, start);
    if (!all.isEmpty()) {
      LocalDateTime end = all.getLast().plusSeconds(1);
      Set<LocalDateTime> named = new TreeSet<>(instances.between(start, end, rule, start));
      named.retainAll(instances.between(start, end, except, start));
      part.exceptions().times().addAll(named);
    }
  }

  /// Adds a series in parts. Each `THISANDFUTURE` override starts a new part.
  private void add(SeriesPart whole, RecurrenceRuleParts rule, List<CalendarEvent> later) {
    SeriesPart part = whole;
    RecurrenceRuleParts text = rule;
    List<CalendarEvent> inOrder =
        later.stream().sorted(Comparator.comparing(override -> at(override, whole))).toList();
    for (CalendarEvent override : inOrder) {
      LocalDateTime at = at(override, whole);
      if (at.isAfter(part.start().time())) {
        spans.add(part, text.until(at.minusSeconds(1)));
      }
      EventTime start = override.start();
      if (override.cancelled() || start == null) {
        return;
      }
      text = next(override, start, at, part, text);
      instances.count(text, part.exceptions().size());
      Duration moved = Duration.between(at, start.time());
      part = new SeriesPart(start, override.length(), part.exceptions().moved(at, moved));
    }
    spans.add(part, text);
  }

  private static LocalDateTime at(CalendarEvent override, SeriesPart whole) {
    EventTime recurrenceId = Objects.requireNonNull(override.recurrenceId());
    return whole.start().date()
        ? recurrenceId.day(whole.place()).atStartOfDay()
        : recurrenceId.in(whole.place());
  }

  /// Returns the rule for the part of the series that follows an override.
  private RecurrenceRuleParts next(
      CalendarEvent override,
      EventTime start,
      LocalDateTime at,
      SeriesPart part,
      RecurrenceRuleParts before) {
    if (!override.rules().isEmpty()) {
      return override.rules().getFirst().endingBy(start);
    }
    boolean otherDay = !start.time().toLocalDate().equals(at.toLocalDate());
    boolean otherTime = !start.time().toLocalTime().equals(at.toLocalTime());
    if ((otherDay && before.hasAny("BYDAY", "BYMONTHDAY", "BYMONTH", "BYYEARDAY", "BYWEEKNO"))
        || (otherTime && before.hasAny("BYHOUR", "BYMINUTE", "BYSECOND"))) {
      throw start
          .line()
          .refused(
              "moves a series whose RRULE specifies days or times: add an RRULE to this event");
    }
    if (!before.hasEnd()) {
      return before;
    }
    int left = instances.from(at, before, part.start().time()).size();
    return before.times(Math.max(1, left));
  }
}
