package io.scheduleddb.server.zones;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneOffsetTransitionRule;
import java.time.zone.ZoneRules;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// Builds the rules of a zone from its offset changes, which are added in chronological order.
public final class ZoneRulesBuilder {
  private final ZoneOffset initial;
  private final List<ZoneOffsetTransition> wallChanges = new ArrayList<>();
  private final List<ZoneOffsetTransition> standardChanges = new ArrayList<>();
  private Instant latest = Instant.EPOCH;

  /// @param initial the offset before the first change
  public ZoneRulesBuilder(ZoneOffset initial) {
    this.initial = initial;
  }

  /// Records the offsets that apply from `at` on. They may equal the previous ones.
  ///
  /// @param wall the offset of local clocks
  /// @param standard the offset without daylight saving time
  public void add(Instant at, ZoneOffset wall, ZoneOffset standard) {
    append(wallChanges, at, wall);
    append(standardChanges, at, standard);
    latest = at;
  }

  /// @param yearly the rules for all times after the last change; empty if the offset never changes
  ///   again
  public ZoneRules build(List<ZoneOffsetTransitionRule> yearly) {
    int year = latest.atOffset(ZoneOffset.UTC).getYear();
    List<ZoneOffsetTransitionRule> ordered =
        yearly.stream().sorted(Comparator.comparing(rule -> rule.createTransition(year))).toList();
    // Java applies the yearly rules starting at the last change of the wall offset. That is too
    // early if a later recorded change left the wall offset the same. To prevent this, add the
    // first transitions that the yearly rules produce as explicit changes.
    for (int each = year; each <= year + 1; each++) {
      for (ZoneOffsetTransitionRule rule : ordered) {
        Instant at = rule.createTransition(each).getInstant();
        if (at.isAfter(latest)) {
          add(at, rule.getOffsetAfter(), rule.getStandardOffset());
        }
      }
    }
    return ZoneRules.of(initial, initial, standardChanges, wallChanges, ordered);
  }

  private void append(List<ZoneOffsetTransition> changes, Instant at, ZoneOffset after) {
    ZoneOffset before = changes.isEmpty() ? initial : changes.getLast().getOffsetAfter();
    if (!before.equals(after)) {
      changes.add(ZoneOffsetTransition.of(LocalDateTime.ofInstant(at, before), before, after));
    }
  }
}
