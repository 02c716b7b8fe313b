package io.scheduleddb.schedule.recurrence;

/// Implements `BYSETPOS`, which selects times by their position within a period.
final class SetPositions {
  private final int[] positions;
  private final boolean reached;

  /// @param maxTimes the maximum number of times in a period
  SetPositions(RecurrenceRule rule, long maxTimes) {
    positions = rule.of(RulePart.BYSETPOS).stream().mapToInt(Integer::intValue).toArray();
    boolean within = positions.length == 0;
    for (int position : positions) {
      within |= Math.abs(position) <= maxTimes;
    }
    reached = within && maxTimes > 0;
  }

  /// Returns what [#firstFrom] costs, in steps.
  int cost() {
    return positions.length / 8;
  }

  boolean isEmpty() {
    return positions.length == 0;
  }

  /// Returns whether the rule can select any time. It can't if every position exceeds the maximum
  /// number of times in a period.
  boolean isReached() {
    return reached;
  }

  /// Returns the lowest selected index from `from` (inclusive) to `size` (exclusive), or `size` if
  /// there is none.
  long firstFrom(long from, long size) {
    if (positions.length == 0) {
      return Math.min(from, size);
    }
    long first = size;
    for (int position : positions) {
      long index = position > 0 ? position - 1L : size + position;
      if (index >= from && index < first) {
        first = index;
      }
    }
    return first;
  }
}
