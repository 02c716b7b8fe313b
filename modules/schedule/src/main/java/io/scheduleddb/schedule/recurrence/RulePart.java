package io.scheduleddb.schedule.recurrence;

import io.scheduleddb.schedule.recurrence.RecurrenceRule.Frequency;
import java.util.EnumSet;
import java.util.Set;

/// The parts of a recurrence rule that are lists of numbers, in canonical order.
public enum RulePart {
  BYMONTH(1, 12, false),
  BYWEEKNO(1, 53, true, Frequency.YEARLY),
  BYYEARDAY(
      1, 366, true, Frequency.YEARLY, Frequency.HOURLY, Frequency.MINUTELY, Frequency.SECONDLY),
  BYMONTHDAY(
      1,
      31,
      true,
      Frequency.YEARLY,
      Frequency.MONTHLY,
      Frequency.DAILY,
      Frequency.HOURLY,
      Frequency.MINUTELY,
      Frequency.SECONDLY),
  BYHOUR(0, 23, false),
  BYMINUTE(0, 59, false),
  /// Accepts 60 (a leap second), which never matches.
  BYSECOND(0, 60, false),
  BYSETPOS(1, 366, true);

  private final int min;
  private final int max;
  private final boolean fromEnd;
  private final Set<Frequency> frequencies;

  /// Defines a part that is allowed with the given frequencies, or with all if none is given.
  RulePart(int min, int max, boolean fromEnd, Frequency... frequencies) {
    this.min = min;
    this.max = max;
    this.fromEnd = fromEnd;
    this.frequencies =
        frequencies.length == 0
            ? EnumSet.allOf(Frequency.class)
            : EnumSet.copyOf(java.util.List.of(frequencies));
  }

  public boolean isAllowedWith(Frequency frequency) {
    return frequencies.contains(frequency);
  }

  /// Returns whether `value` is in range. Some parts accept negative values, which count from the
  /// end.
  public boolean allows(int value) {
    int size = fromEnd ? Math.abs(value) : value;
    return size >= min && size <= max;
  }

  /// Describes the range for error messages.
  String range() {
    return fromEnd ? "±%d to ±%d".formatted(min, max) : "%d to %d".formatted(min, max);
  }
}
