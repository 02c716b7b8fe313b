package io.scheduleddb.bench.chart;

/// The range and spacing of an axis.
public enum Scale {
  /// From 0 to a round number.
  LINEAR,
  /// From the first value to the last.
  COUNTED,
  /// By powers of ten.
  LOGARITHMIC
}
