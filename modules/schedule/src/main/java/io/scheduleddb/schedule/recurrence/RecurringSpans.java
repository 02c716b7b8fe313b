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

/// Spans that begin where a recurrence rule is due, in local time. Immutable, and the same for all
/// time zones.
public final class RecurringSpans {
  /// An upper estimate of the memory of a prepared rule, without its exceptions.
  private static final int RULE_BYTES = 2_500;

  private final Recurrence recurrence;
  private final Duration length;
  private final @Nullable LocalDateTime end;
  private final @Nullable Instant until;

  /// Beginnings that are left out, in ascending local epoch seconds.
  private final long[] except;

  /// Prepares a rule in its normal form.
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

  /// A rule as a user wrote it, in its one form and with its end.
  ///
  /// @throws IllegalArgumentException with a message for the user
  public static Exclusions.Rule normal(Exclusions.Rule said) {
    RecurrenceRule rule = RecurrenceRuleParser.parse(said.rrule());
    RecurrenceRule.Frequency frequency = rule.frequency();
    if (frequency.isOfClock() && frequency != RecurrenceRule.Frequency.HOURLY) {
      throw new IllegalArgumentException(
          "FREQ=" + frequency + " doesn't exclude anything; HOURLY is the shortest that does");
    }
    Recurrence recurrence = new Recurrence(rule, said.start());
    if (recurrence.firstFrom(said.start()) == null) {
      throw new IllegalArgumentException("is never due");
    }
    RecurrenceRule.Until until = rule.until();
    LocalDateTime local = until == null || until.utc() ? null : until.time();
    return new Exclusions.Rule(
        rule.text(),
        said.start(),
        said.length(),
        said.zone(),
        rule.count() == 0 ? local : recurrence.last(_ -> true),
        said.except());
  }

  /// Returns the length of each span.
  public Duration length() {
    return length;
  }

  /// Returns an estimate of the memory that this takes.
  public long bytes() {
    return RULE_BYTES + (long) Long.BYTES * except.length;
  }

  /// Returns the first beginning after `time` and up to `horizon`, or null if there is none. The
  /// cost depends on the distance to `horizon`, however rarely the rule matches.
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

  /// Returns up to `most` beginnings, in order, from `from` on and before `to`.
  public List<LocalDateTime> beginnings(
      LocalDateTime from, LocalDateTime to, int most, ZoneId zone) {
    List<LocalDateTime> all = new ArrayList<>();
    LocalDateTime begin = from.minusSeconds(1);
    while (all.size() < most) {
      begin = firstAfter(begin, to.minusNanos(1), zone);
      if (begin == null) {
        break;
      }
      all.add(begin);
    }
    return all;
  }
}
