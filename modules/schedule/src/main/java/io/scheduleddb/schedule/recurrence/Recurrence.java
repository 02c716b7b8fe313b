package io.scheduleddb.schedule.recurrence;

import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.temporal.ChronoUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// A recurrence rule with its start (`DTSTART`), in local time.
///
/// Periods are counted from the start, which also supplies the values that the rule omits, such as
/// the time of day. The start itself is due only if it matches the rule. `BYSETPOS` counts over the
/// whole period, including any part before the start. In a yearly rule without `BYMONTH`,
/// `BYMONTHDAY` applies to every month. Dates that don't exist, such as February 30, are skipped.
///
/// # Search limits
///
/// The calendar repeats every 400 years. For yearly, monthly, weekly and daily rules, a search
/// therefore examines at most as many periods as there are in 400 years. That is exhaustive for any
/// interval, and takes a few milliseconds at worst. For shorter frequencies, the limit is
/// [#CLOCK_STEPS], which is high because a secondly rule that matches one second of the day can
/// need 86,400 steps. No search goes beyond the year 9999. A rule with no match within its limit is
/// treated as ended.
public final class Recurrence {
  private static final int CLOCK_STEPS = 100_000;

  /// The maximum number of periods that are examined to find the last occurrence of a rule with
  /// `COUNT`.
  private static final int COUNT_STEPS = 1_000_000;

  private final RecurrenceRule.Frequency frequency;
  private final int count;
  private final Periods periods;
  private final LocalDateTime start;

  public Recurrence(RecurrenceRule rule, LocalDateTime start) {
    this.frequency = rule.frequency();
    this.count = rule.count();
    this.start = start.truncatedTo(ChronoUnit.SECONDS);
    this.periods =
        rule.frequency().isOfClock()
            ? new ClockPeriods(rule, this.start)
            : new CalendarPeriods(rule, this.start);
  }

  /// Returns the first local time at or after `from` that matches the rule, ignoring the rule's
  /// end, or null if there is none.
  public @Nullable LocalDateTime firstFrom(LocalDateTime from) {
    return firstFrom(from, Periods.NO_HORIZON);
  }

  /// Like [#firstFrom(LocalDateTime)], but may give up and return null once the search has passed
  /// the day `horizon`.
  @Nullable LocalDateTime firstFrom(LocalDateTime from, LocalDate horizon) {
    return periods.firstFrom(
        from.isBefore(start) ? start : from, horizon, new Periods.Steps(maxSteps()));
  }

  private int maxSteps() {
    return switch (frequency) {
      case YEARLY -> 400;
      case MONTHLY -> 4_800;
      case WEEKLY -> 20_871;
      case DAILY -> 146_097;
      case HOURLY, MINUTELY, SECONDLY -> CLOCK_STEPS;
    };
  }

  /// Returns the last local time of a rule with `COUNT`, or null if it is never due. Times that
  /// `exists` rejects aren't counted.
  ///
  /// @throws IllegalArgumentException if the search exceeds [#COUNT_STEPS]
  @Nullable LocalDateTime last(Predicate<LocalDateTime> exists) {
    Periods.Steps steps = new Periods.Steps(COUNT_STEPS);
    LocalDateTime last = null;
    LocalDateTime next = periods.firstFrom(start, Periods.NO_HORIZON, steps);
    for (int counted = 0; counted < count && next != null; ) {
      if (exists.test(next)) {
        counted++;
        last = next;
      }
      next = periods.firstFrom(next.plusSeconds(1), Periods.NO_HORIZON, steps);
    }
    if (steps.isExhausted()) {
      throw new IllegalArgumentException(
          "COUNT is not reached within %,d periods; use UNTIL instead".formatted(COUNT_STEPS));
    }
    return last;
  }
}
