package io.scheduleddb.schedule.icalendar;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// A time zone that a file defines by its offset transitions (`VTIMEZONE`, RFC 5545 §3.6.5).
///
/// Recurrence rules can be stored only with an IANA zone, so a definition is mapped to the first
/// IANA zone that has the same transitions from two years ago until ten years from now. Earlier
/// times no longer affect any job.
final class CustomTimeZone {
  private static final long YEARS = 10;

  private final Instant from;
  private final Instant to;

  /// The UTC offset that takes effect at each instant.
  private final TreeMap<Instant, ZoneOffset> changes = new TreeMap<>();

  private @Nullable ZoneOffset before;

  private CustomTimeZone(Instant now) {
    from = now.minus(2 * 366, ChronoUnit.DAYS);
    to = now.plus(366 * YEARS, ChronoUnit.DAYS);
  }

  /// Parses a definition.
  ///
  /// @param candidateZone the zone that the definition's name suggests, if any
  /// @return null if the definition has no transitions
  static @Nullable EventZone read(
      CalendarComponent zone,
      @Nullable ZoneId candidateZone,
      Instant now,
      RuleInstances instances) {
    CustomTimeZone defined = new CustomTimeZone(now);
    for (CalendarComponent part : zone.parts()) {
      defined.add(part, instances);
    }
    return defined.before == null ? null : defined.place(defined.rules(), candidateZone);
  }

  private void add(CalendarComponent part, RuleInstances instances) {
    ContentLine start = required(part, "DTSTART");
    ZoneOffset old = offset(required(part, "TZOFFSETFROM"));
    ZoneOffset offset = offset(required(part, "TZOFFSETTO"));
    LocalDateTime first = time(start, start.value(), old);
    LocalDateTime recent = LocalDateTime.ofInstant(from, old).minusYears(YEARS);
    add(first, old, offset);
    for (ContentLine rule : part.all("RRULE")) {
      RecurrenceRuleParts text = RecurrenceRuleParts.read(rule);
      String until = text.part("UNTIL");
      RecurrenceRuleParts local = until == null ? text : text.until(time(rule, until, old));
      LocalDateTime end = LocalDateTime.ofInstant(to, old);
      LocalDateTime begin = first.isBefore(recent) ? recent : first;
      instances.between(begin, end, local, first).forEach(time -> add(time, old, offset));
    }
    for (ContentLine dates : part.all("RDATE")) {
      for (String date : dates.value().split(",", -1)) {
        add(time(dates, date, old), old, offset);
      }
    }
  }

  private void add(LocalDateTime time, ZoneOffset old, ZoneOffset offset) {
    Instant at = time.toInstant(old);
    if (changes.isEmpty() || at.isBefore(changes.firstKey())) {
      before = old;
    }
    changes.put(at, offset);
  }

  private static ContentLine required(CalendarComponent part, String name) {
    ContentLine line = part.one(name);
    if (line == null) {
      throw part.begin().refused("has no " + name + ", which a VTIMEZONE requires");
    }
    return line;
  }

  private static LocalDateTime time(ContentLine line, String value, ZoneOffset local) {
    IcalendarTimeParser read = IcalendarTimeParser.read(value);
    if (read == null) {
      throw line.refused("must be a date or time such as 20261025T030000");
    }
    ZoneOffset explicitOffset = read.offset();
    return explicitOffset == null
        ? read.time()
        : LocalDateTime.ofInstant(read.time().toInstant(explicitOffset), local);
  }

  private static ZoneOffset offset(ContentLine line) {
    String value = line.value();
    try {
      return ZoneOffset.of(value.matches("\\d+") ? "+" + value : value);
    } catch (DateTimeException e) {
      throw line.refused("must be an offset such as +0100");
    }
  }

  private ZoneRules rules() {
    ZoneOffset first = before == null ? ZoneOffset.UTC : before;
    List<ZoneOffsetTransition> transitions = new ArrayList<>();
    ZoneOffset last = first;
    for (Map.Entry<Instant, ZoneOffset> change : changes.entrySet()) {
      ZoneOffset next = change.getValue();
      if (!next.equals(last)) {
        LocalDateTime time = LocalDateTime.ofInstant(change.getKey(), last);
        transitions.add(ZoneOffsetTransition.of(time, last, next));
        last = next;
      }
    }
    return ZoneRules.of(first, first, List.of(), transitions, List.of());
  }

  private EventZone place(ZoneRules rules, @Nullable ZoneId candidateZone) {
    Instant last = changes.lastKey();
    Instant known = last.isBefore(to) ? last : to;
    if (candidateZone != null && isSame(rules, candidateZone, known)) {
      return EventZone.of(candidateZone);
    }
    if (rules.nextTransition(from) == null) {
      return EventZone.of(rules.getOffset(from));
    }
    ZoneId equivalent = equivalent(rules, to);
    // Some programs write only one year's transitions, intending them to repeat.
    equivalent =
        equivalent == null && looksTruncated(rules) ? equivalent(rules, known) : equivalent;
    return equivalent == null ? new EventZone(null, rules) : EventZone.of(equivalent);
  }

  private boolean looksTruncated(ZoneRules rules) {
    ZoneOffsetTransition first = rules.nextTransition(from);
    return first != null && rules.nextTransition(first.getInstant()) != null;
  }

  private @Nullable ZoneId equivalent(ZoneRules rules, Instant end) {
    for (ZoneId zone : ZoneNames.usual()) {
      if (isSame(rules, zone, end)) {
        return zone;
      }
    }
    return null;
  }

  /// Returns whether `zone` has the same offsets as `rules` until `end`.
  private boolean isSame(ZoneRules rules, ZoneId zone, Instant end) {
    ZoneRules others = zone.getRules();
    Instant first = changes.firstKey();
    Instant begin = first.isAfter(from) ? first : from;
    Instant at = end.isBefore(begin) ? end.minus(366, ChronoUnit.DAYS) : begin;
    while (at != null && at.isBefore(end)) {
      if (!rules.getOffset(at).equals(others.getOffset(at))) {
        return false;
      }
      ZoneOffsetTransition next = rules.nextTransition(at);
      ZoneOffsetTransition other = others.nextTransition(at);
      Instant change = next == null ? end : next.getInstant();
      Instant otherChange = other == null ? end : other.getInstant();
      at = change.isBefore(otherChange) ? change : otherChange;
    }
    return rules.getOffset(end).equals(others.getOffset(end));
  }
}
