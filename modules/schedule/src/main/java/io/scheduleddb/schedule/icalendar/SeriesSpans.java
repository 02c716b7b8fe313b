package io.scheduleddb.schedule.icalendar;

import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.Set;
import java.util.TreeSet;

/// Excludes the period of each instance of a series.
record SeriesSpans(ExclusionCollector out, RuleInstances instances) {
  /// The longest event that a rule may repeat.
  private static final Duration MAX_DURATION = Duration.ofDays(366);

  /// Adds the first instance.
  void addStart(SeriesPart part) {
    LocalDateTime begin = part.start().time();
    if (!part.exceptions().has(begin)) {
      out.add(part.start().line(), begin, part.length().end(part.start()), part.place());
    }
  }

  /// Adds an instance from `RDATE`.
  void add(SeriesPart part, CalendarEvent.Instance each) {
    EventTime named = each.start();
    if (named.date() && !part.start().date()) {
      throw named.line().refused("has a date, but DTSTART is a time such as 20261225T080000");
    }
    LocalDateTime begin =
        part.start().date() && each.length() == null
            ? named.day(part.place()).atStartOfDay()
            : named.in(part.place());
    if (!part.exceptions().has(begin)) {
      EventDuration length = each.length() == null ? part.length() : each.length();
      out.add(named.line(), begin, length.end(begin, part.place()), part.place());
    }
  }

  /// Adds the instances of a rule. `DTSTART` is always the first instance and counts toward
  /// `COUNT`, even if the rule doesn't match it.
  void add(SeriesPart part, RecurrenceRuleParts original) {
    LocalDateTime start = part.start().time();
    RecurrenceRuleParts rule = original;
    if (!instances.has(rule, start, start)) {
      addStart(part);
      String count = rule.part("COUNT");
      int left = count == null ? 1 : Integer.parseInt(count) - 1;
      if (left == 0 || !instances.hasAny(rule, start)) {
        return;
      }
      rule = count == null ? rule : rule.times(left);
    }
    Duration length = part.length().wall();
    if (length.compareTo(MAX_DURATION) > 0) {
      throw rule.line().refused("repeats an event that lasts for more than 366 days");
    }
    if (length.isZero()) {
      return;
    }
    if (part.place().id() == null) {
      addExpanded(part, rule);
      return;
    }
    instances.count(rule, part.exceptions().size());
    Set<LocalDateTime> except = new TreeSet<>(part.exceptions().times());
    for (LocalDate day : part.exceptions().days()) {
      LocalDateTime midnight = day.atStartOfDay();
      except.addAll(instances.between(midnight, midnight.plusDays(1), rule, start));
    }
    LocalDateTime today = out.today(part.place()).minus(length);
    boolean over = rule.hasEnd() && !instances.hasAny(rule, start, today);
    out.add(rule.line(), rule.rule(start, length, except), part.place(), over);
  }

  /// Adds each instance of the rule as a separate period, because a rule with a custom time zone
  /// can't be stored.
  private void addExpanded(SeriesPart part, RecurrenceRuleParts rule) {
    if (!rule.hasEnd()) {
      throw rule.line()
          .refused(
              "has no end, and its time zone matches no IANA zone: add UNTIL, or give"
                  + " DTSTART a TZID such as Europe/Berlin");
    }
    for (LocalDateTime begin : instances.from(part.start().time(), rule, part.start().time())) {
      if (!part.exceptions().has(begin)) {
        LocalDateTime end = part.length().end(begin, part.place());
        out.add(rule.line(), begin, end, part.place());
      }
    }
  }
}
