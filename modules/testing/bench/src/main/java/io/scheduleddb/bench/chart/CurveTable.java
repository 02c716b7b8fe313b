package io.scheduleddb.bench.chart;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/// The measured points of several curves, stored as CSV with one line per run. A point can be
/// measured again without affecting the others.
final class CurveTable {
  private final String header;
  private final Map<String, NavigableMap<Double, List<Double>>> curves = new LinkedHashMap<>();

  /// Creates an empty table.
  ///
  /// @param x the name of the independent variable
  /// @param y the name of the measured quantity
  CurveTable(String x, String y) {
    header = "curve," + x + "," + y;
  }

  /// Adds the rows of a file, if it exists.
  CurveTable read(Path file) throws IOException {
    if (Files.exists(file)) {
      for (String line : Files.readAllLines(file).stream().skip(1).toList()) {
        String[] cells = line.split(",", 3);
        add(cells[0], Double.parseDouble(cells[1]), Double.parseDouble(cells[2]));
      }
    }
    return this;
  }

  private void add(String curve, double x, double y) {
    curves
        .computeIfAbsent(curve, _ -> new TreeMap<>())
        .computeIfAbsent(x, _ -> new ArrayList<>())
        .add(y);
  }

  /// Replaces the runs of one point.
  void replace(String curve, double x, Collection<Double> runs) {
    if (curve.indexOf(',') >= 0) {
      throw new IllegalArgumentException("a comma in the name of a curve: " + curve);
    }
    curves.computeIfAbsent(curve, _ -> new TreeMap<>()).put(x, new ArrayList<>(runs));
  }

  /// Returns the curves, with the median of all runs at each point.
  Map<String, NavigableMap<Double, Double>> medians() {
    Map<String, NavigableMap<Double, Double>> medians = new LinkedHashMap<>();
    curves.forEach((name, runs) -> {
      NavigableMap<Double, Double> points = new TreeMap<>();
      runs.forEach((x, values) -> points.put(x, Median.of(values)));
      medians.put(name, points);
    });
    return medians;
  }

  void write(Path file) throws IOException {
    StringBuilder text = new StringBuilder(header).append('\n');
    curves.forEach((name, runs) ->
        runs.forEach((x, values) ->
            values.forEach(y -> text.append("%s,%s,%s%n".formatted(name, plain(x), plain(y))))));
    Files.writeString(file, text);
  }

  /// Formats a number with one decimal place, which is omitted if it is zero.
  static String plain(double value) {
    double rounded = Math.round(value * 10) / 10.0;
    return rounded == Math.rint(rounded) ? "" + (long) rounded : "" + rounded;
  }
}
