package io.scheduleddb.schedule.icalendar;

import io.scheduleddb.schedule.recurrence.RecurringSpans;
import java.time.Duration;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Set;

/// Expands the recurrence rules of one file, within limits.
final class RuleInstances {
  /// The maximum number of expansions. A file may have a thousand rules, and each exception that is
  /// given as a date needs an expansion too.
  private static final int MAX_EXPANSIONS = 5_000;

  /// The maximum number of instances of one rule. `COUNT` can't exceed it, and a calendar can't
  /// store more.
  private static final int MAX_INSTANCES_PER_RULE = 10_000;

  /// The limit for one file on expanded instances and copied exceptions together. The limits above
  /// would allow millions; this one keeps memory use to about 10 MB.
  private static final int MAX_INSTANCES_PER_FILE = 100_000;

  /// The end of the supported range of dates.
  private static final LocalDateTime END = LocalDateTime.of(10_000, 1, 1, 0, 0);

  private int expansions;
  private long instances;

  /// Returns whether the rule has an instance at `time`.
  boolean has(RecurrenceRuleParts rule, LocalDateTime start, LocalDateTime time) {
    return !expand(rule, start, time, time.plusSeconds(1), 1).isEmpty();
  }

  /// Returns whether the rule has any instance.
  boolean hasAny(RecurrenceRuleParts rule, LocalDateTime start) {
    return hasAny(rule, start, start);
  }

  /// Returns whether the rule has an instance at or after `from`.
  boolean hasAny(RecurrenceRuleParts rule, LocalDateTime start, LocalDateTime from) {
    return !expand(rule, start, from, END, 1).isEmpty();
  }

  /// Returns the instances of a finite rule at or after `from`.
  List<LocalDateTime> from(LocalDateTime from, RecurrenceRuleParts rule, LocalDateTime start) {
    return between(from, END, rule, start);
  }

  /// Returns the rule's instances from `from` (inclusive) to `to` (exclusive).
  List<LocalDateTime> between(
      LocalDateTime from, LocalDateTime to, RecurrenceRuleParts rule, LocalDateTime start) {
    List<LocalDateTime> all = expand(rule, start, from, to, MAX_INSTANCES_PER_RULE + 1);
    if (all.size() > MAX_INSTANCES_PER_RULE) {
      throw rule.line()
          .refused(
              "has more than %,d instances: set an earlier end".formatted(MAX_INSTANCES_PER_RULE));
    }
    return all;
  }

  /// Counts instances or exceptions that are kept in memory for a rule, and rejects the file if it
  /// has too many.
  void count(RecurrenceRuleParts rule, int more) {
    instances += more;
    if (instances > MAX_INSTANCES_PER_FILE) {
      throw rule.line()
          .refused(
              "exceeds the limit of %,d instances and exceptions per file: split the file"
                  .formatted(MAX_INSTANCES_PER_FILE));
    }
  }

  private List<LocalDateTime> expand(
      RecurrenceRuleParts rule,
      LocalDateTime start,
      LocalDateTime from,
      LocalDateTime to,
      int limit) {
    if (++expansions > MAX_EXPANSIONS) {
      throw rule.line()
          .refused("exceeds the limit of %,d rule expansions per file".formatted(MAX_EXPANSIONS));
    }
    List<LocalDateTime> found;
    try {
      found =
          RecurringSpans.startTimes(
              rule.rule(start, Duration.ofDays(1), Set.of()), from, to, limit);
    } catch (IllegalArgumentException e) {
      throw rule.line().refused("is invalid: " + e.getMessage());
    }
    count(rule, found.size());
    return found;
  }
}
