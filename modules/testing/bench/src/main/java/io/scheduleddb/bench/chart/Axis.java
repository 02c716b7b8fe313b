package io.scheduleddb.bench.chart;

import java.util.ArrayList;
import java.util.List;

/// One axis of a chart.
///
/// @param title the quantity and its unit
/// @param from the lowest value, which must be positive on a logarithmic scale
/// @param to the highest value
record Axis(String title, double from, double to, Scale scale) {
  private static final int MAX_TICKS = 6;

  /// Returns an axis that covers all values.
  static Axis over(String title, double lowest, double highest, Scale scale) {
    double step = step(highest);
    return switch (scale) {
      case LINEAR -> new Axis(title, 0, Math.ceil(highest / step) * step, scale);
      case COUNTED -> new Axis(title, lowest, Math.max(highest, lowest + 1), scale);
      case LOGARITHMIC ->
          new Axis(
              title,
              Math.pow(10, Math.floor(Math.log10(lowest))),
              Math.pow(10, Math.ceil(Math.log10(highest))),
              scale);
    };
  }

  /// Returns a value's position, from 0 at the start of the axis to 1 at its end.
  double position(double value) {
    return scale == Scale.LOGARITHMIC
        ? Math.log(value / from) / Math.log(to / from)
        : (value - from) / (to - from);
  }

  /// Returns the values to label.
  List<Double> ticks() {
    List<Double> ticks = new ArrayList<>();
    double step = scale == Scale.COUNTED ? Math.max(1, step(to - from)) : step(to - from);
    for (double at = from;
        at <= to * 1.000_001;
        at = scale == Scale.LOGARITHMIC ? at * 10 : at + step) {
      ticks.add(at);
    }
    return ticks;
  }

  /// Returns the spacing between ticks: 1, 2 or 5 times a power of ten, chosen so that `span` has
  /// at most [#MAX_TICKS] intervals.
  private static double step(double span) {
    double power = Math.pow(10, Math.floor(Math.log10(span / MAX_TICKS)));
    for (int factor : new int[] {1, 2, 5}) {
      if (span / (factor * power) <= MAX_TICKS) {
        return factor * power;
      }
    }
    return 10 * power;
  }

  /// Formats a number with spaces between thousands and `M` for millions.
  static String label(double value) {
    long whole = Math.round(value);
    if (Math.abs(value - whole) > 1e-9) {
      return CurveTable.plain(value);
    }
    return whole >= 1_000_000 && whole % 1_000_000 == 0
        ? whole / 1_000_000 + " M"
        : Long.toString(whole).replaceAll("(?<=\\d)(?=(\\d{3})+$)", " ");
  }
}
