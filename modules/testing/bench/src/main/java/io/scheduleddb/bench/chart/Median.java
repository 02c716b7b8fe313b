package io.scheduleddb.bench.chart;

import java.util.List;

/// Summarizes repeated measurements for charts and tables.
public final class Median {
  private Median() {}

  /// Returns the middle value, or the mean of the two middle values. `values` must not be empty.
  public static double of(List<Double> values) {
    List<Double> sorted = values.stream().sorted().toList();
    return (sorted.get((sorted.size() - 1) / 2) + sorted.get(sorted.size() / 2)) / 2;
  }
}
