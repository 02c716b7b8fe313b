package io.scheduleddb.schedule.recurrence;

import io.scheduleddb.api.schedule.Exclusions;
import io.scheduleddb.api.schedule.WorkMeter;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Spans that start at the local times of a recurrence rule. Immutable and independent of the time
/// zone.
public final class RecurringSpans {
  /// An upper estimate of the memory that a prepared rule uses, not counting its omitted start
  /// times.
  private static final int RULE_BYTES = 2_500;

  private final Recurrence recurrence;
  private final Duration length;
  private final @Nullable LocalDateTime end;
  private final @Nullable Instant until;

  /// The omitted start times, as ascending local epoch seconds.
  private final long[] except;

  /// Prepares a rule that is in canonical form.
  public RecurringSpans(Exclusions.Rule rule) {
    RecurrenceRule read = RecurrenceRuleParser.parse(rule.rrule());
    RecurrenceRule.Until last = read.until();
    WorkMeter.current().charge(rule.except().size());
    recurrence = new Recurrence(read, rule.start());
    length = rule.length();
    end = rule.end();
    until = last != null && last.utc() ? last.time().toInstant(ZoneOffset.UTC) : null;
    except =
        rule.except().stream()
            .filter(time -> time.equals(time.truncatedTo(ChronoUnit.SECONDS)))
            .mapToLong(time -> time.toEpochSecond(ZoneOffset.UTC))
            .toArray();
  }

  /// Converts a user's rule to canonical form and computes its end.
  ///
  /// @throws IllegalArgumentException with a message for the user
  public static Exclusions.Rule normal(Exclusions.Rule input) {
    RecurrenceRule rule = RecurrenceRuleParser.parse(input.rrule());
    RecurrenceRule.Frequency frequency = rule.frequency();
    if (frequency.isOfClock() && frequency != RecurrenceRule.Frequency.HOURLY) {
      throw new IllegalArgumentException(
          "FREQ=" + frequency + " is not allowed in exclusions; the shortest frequency is HOURLY");
    }
    Recurrence recurrence = new Recurrence(rule, input.start());
    if (recurrence.firstFrom(input.start()) == null) {
      throw new IllegalArgumentException("is never due");
    }
    RecurrenceRule.Until until = rule.until();
    LocalDateTime local = until == null || until.utc() ? null : until.time();
    return new Exclusions.Rule(
        rule.text(),
        input.start(),
        input.length(),
        input.zone(),
        rule.count() == 0 ? local : recurrence.last(_ -> true),
        input.except());
  }

  /// Returns the length of each span.
  public Duration length() {
    return length;
  }

  /// Returns an estimate of the memory that this takes.
  public long bytes() {
    return RULE_BYTES + (long) Long.BYTES * except.length;
  }

  /// Returns the first start after `time` and up to `horizon`, or null if there is none. The cost
  /// is bounded by the distance to `horizon`, even for a rule that rarely matches.
  public @Nullable LocalDateTime firstAfter(
      LocalDateTime time, LocalDateTime horizon, ZoneId zone) {
    LocalDateTime last = until == null ? end : LocalDateTime.ofInstant(until, zone);
    LocalDateTime limit = last != null && last.isBefore(horizon) ? last : horizon;
    LocalDateTime begin = time;
    while (begin.isBefore(limit)) {
      begin =
          recurrence.firstFrom(
              begin.truncatedTo(ChronoUnit.SECONDS).plusSeconds(1), limit.toLocalDate());
      if (begin == null || begin.isAfter(limit)) {
        return null;
      }
      if (Arrays.binarySearch(except, begin.toEpochSecond(ZoneOffset.UTC)) < 0) {
        return begin;
      }
    }
    return null;
  }

  /// Returns up to `max` start times of a rule, in order, from `from` (inclusive) to `to`
  /// (exclusive).
  ///
  /// @throws IllegalArgumentException if the rule is invalid, with a message for the user
  public static List<LocalDateTime> startTimes(
      Exclusions.Rule rule, LocalDateTime from, LocalDateTime to, int max) {
    ZoneId zone = rule.zone() == null ? ZoneOffset.UTC : ZoneId.of(rule.zone());
    RecurringSpans spans = new RecurringSpans(normal(rule));
    List<LocalDateTime> all = new ArrayList<>();
    LocalDateTime begin = from.minusSeconds(1);
    while (all.size() < max) {
      begin = spans.firstAfter(begin, to.minusNanos(1), zone);
      if (begin == null) {
        break;
      }
      all.add(begin);
    }
    return all;
  }
}
