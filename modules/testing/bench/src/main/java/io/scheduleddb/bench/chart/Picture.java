package io.scheduleddb.bench.chart;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Map;
import java.util.NavigableMap;

/// A chart for the documentation, stored next to the table from which it is drawn.
///
/// @param name the base name of both files
/// @param x the title of the x-axis
/// @param y the title of the y-axis
public record Picture(String name, String title, String x, Scale over, String y) {

  /// Replaces the runs at the given points of a curve and redraws the chart.
  public void update(Path folder, String curve, Map<Double, ? extends Collection<Double>> runs)
      throws IOException {
    Files.createDirectories(folder);
    Path file = folder.resolve(name + ".csv");
    CurveTable table = new CurveTable(x, y).read(file);
    runs.forEach((at, values) -> table.replace(curve, at, values));
    table.write(file);
    Files.writeString(folder.resolve(name + ".svg"), draw(table.medians()));
  }

  private String draw(Map<String, NavigableMap<Double, Double>> curves) {
    double first = curves.values().stream().mapToDouble(NavigableMap::firstKey).min().orElseThrow();
    double last = curves.values().stream().mapToDouble(NavigableMap::lastKey).max().orElseThrow();
    double most =
        curves.values().stream()
            .flatMap(each -> each.values().stream())
            .mapToDouble(each -> each)
            .max()
            .orElseThrow();
    return new LineChart(
            title, Axis.over(x, first, last, over), Axis.over(y, 0, most, Scale.LINEAR), curves)
        .svg();
  }
}
