package io.scheduleddb.bench;

import io.scheduleddb.bench.chart.Median;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SequencedSet;
import java.util.stream.IntStream;

/// A Markdown table of the medians of several rounds. Each column after the first also has the
/// median and the range of the first column's ratio to it.
final class RatioTable {
  private final SequencedSet<String> columns = new LinkedHashSet<>();

  /// The value of each round, by row and by column.
  private final Map<String, Map<String, List<Double>>> samples = new LinkedHashMap<>();

  /// Adds the next round's value of a cell. Rows and columns appear in the order of first use.
  void add(String row, String column, double value) {
    columns.add(column);
    samples
        .computeIfAbsent(row, _ -> new HashMap<>())
        .computeIfAbsent(column, _ -> new ArrayList<>())
        .add(value);
  }

  @Override
  public String toString() {
    StringBuilder table = new StringBuilder("| figure | " + String.join(" | ", columns) + " |");
    table.append("\n|---|").append("---|".repeat(columns.size())).append('\n');
    samples.forEach((row, values) -> {
      List<Double> ours = values.getOrDefault(columns.getFirst(), List.of());
      table.append(String.format(Locale.ROOT, "| %s | %.2f |", row, Median.of(ours)));
      columns.stream()
          .skip(1)
          .forEach(column -> table.append(cell(ours, values.getOrDefault(column, List.of()))));
      table.append('\n');
    });
    return table.toString();
  }

  private static String cell(List<Double> ours, List<Double> theirs) {
    if (theirs.isEmpty()) {
      return " |";
    }
    List<Double> ratios =
        IntStream.range(0, ours.size())
            .mapToObj(i -> ours.get(i) / theirs.get(i))
            .sorted()
            .toList();
    return String.format(
        Locale.ROOT,
        " %.2f (ratio %.2f, %.2f to %.2f) |",
        Median.of(theirs),
        Median.of(ratios),
        ratios.getFirst(),
        ratios.getLast());
  }
}
