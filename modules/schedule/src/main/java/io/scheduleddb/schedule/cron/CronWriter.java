package io.scheduleddb.schedule.cron;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/// Formats a set of numbers from `min` to `max` as a canonical cron field. Evenly spaced numbers
/// become `a-b/s`. Otherwise, runs of three or more become `a-b` and the rest are listed
/// individually.
record CronWriter(int min, int max) {
  static final CronWriter SIXTY = new CronWriter(0, 59);
  static final CronWriter HOURS = new CronWriter(0, 23);
  static final CronWriter DATES = new CronWriter(1, 31);
  static final CronWriter MONTHS = new CronWriter(1, 12);

  /// The minimum length of a run that is written as a range: `1-2` is no shorter than `1,2`.
  private static final int MIN_RANGE_SIZE = 3;

  boolean isAll(long set) {
    return set == steps(1);
  }

  /// Returns whether the set can be written with a leading `*`.
  boolean canStar(long set) {
    return (set >>> min & 1) != 0;
  }

  /// Formats a field in which `*` has no meaning beyond "all values".
  String any(long set) {
    return list(set, isAll(set));
  }

  /// Formats a field. The text begins with `*` if and only if `star` is true.
  String list(long set, boolean star) {
    if (!star) {
      return String.join(",", parts(BitSet.valueOf(new long[] {set})));
    }
    int step = 1;
    while ((steps(step) & ~set) != 0) {
      step++;
    }
    String stars = step == 1 ? "*" : "*/" + step;
    long rest = set & ~steps(step);
    return rest == 0 ? stars : stars + "," + list(rest, false);
  }

  /// Formats a day field: the plain numbers, followed by the other rules.
  String days(List<DayRule> rules, boolean star, DayFields fields) {
    List<String> parts = new ArrayList<>();
    long numbers = fields.numbers(rules);
    if (numbers != 0) {
      parts.add(list(numbers, star));
    }
    rules.stream().skip(1).map(fields::text).forEach(parts::add);
    return String.join(",", parts);
  }

  /// Formats a day field in which `*` has no meaning beyond "all days".
  String anyDays(List<DayRule> rules, DayFields fields) {
    return days(rules, isAll(fields.numbers(rules)), fields);
  }

  private long steps(int step) {
    long set = 0;
    for (int value = min; value <= max; value += step) {
      set |= 1L << value;
    }
    return set;
  }

  static List<String> parts(BitSet set) {
    int first = set.nextSetBit(0);
    int count = set.cardinality();
    int step = count < MIN_RANGE_SIZE ? 0 : (set.length() - 1 - first) / (count - 1);
    if (step > 1 && isEven(set, step)) {
      return List.of(first + "-" + (set.length() - 1) + "/" + step);
    }
    List<String> parts = new ArrayList<>();
    for (int from = first; from >= 0; from = set.nextSetBit(from)) {
      int end = set.nextClearBit(from);
      if (end - from >= MIN_RANGE_SIZE) {
        parts.add(from + "-" + (end - 1));
        from = end;
      } else {
        parts.add(Integer.toString(from));
        from++;
      }
    }
    return List.copyOf(parts);
  }

  /// Returns whether consecutive numbers are all `step` apart.
  private static boolean isEven(BitSet set, int step) {
    for (int at = set.nextSetBit(0); at + step < set.length(); at += step) {
      if (set.nextSetBit(at + 1) != at + step) {
        return false;
      }
    }
    return true;
  }
}
