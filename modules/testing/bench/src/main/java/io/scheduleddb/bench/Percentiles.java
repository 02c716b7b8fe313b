package io.scheduleddb.bench;

import java.util.Arrays;
import java.util.Locale;

/// Computes percentiles of a non-empty sample.
final class Percentiles {
  private final long[] sorted;

  /// Uses the first `count` elements of `values`.
  Percentiles(long[] values, int count) {
    this.sorted = Arrays.copyOf(values, count);
    Arrays.sort(sorted);
  }

  /// Returns the given percentile.
  long at(double percent) {
    int index = (int) Math.ceil(percent / 100 * sorted.length) - 1;
    return sorted[Math.max(0, index)];
  }

  /// Formats p50, p99 and the maximum in milliseconds. The values must be in microseconds.
  String millis() {
    return String.format(
        Locale.ROOT,
        "p50 %.2f ms, p99 %.2f ms, max %.2f ms",
        at(50) / 1e3,
        at(99) / 1e3,
        at(100) / 1e3);
  }
}
