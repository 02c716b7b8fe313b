package io.scheduleddb.bench;

import io.scheduleddb.bench.chart.Picture;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Measures and draws the charts of `docs/operations/scaling.md`. Each point is a separate run. The
/// runs of different curves are interleaved, so that a temporary slowdown of the machine doesn't
/// distort just one curve.
final class ChartScenario {
  private final BenchOptions options;
  private final Path folder;
  private final List<ChartCurve> curves;

  /// The values of all rounds, by curve, chart and x value.
  private final Map<ChartCurve, Map<Picture, Map<Double, List<Double>>>> runs = new HashMap<>();

  /// Accepts `--curves` and `--places` (both comma-separated), `--rounds`, `--folder` and
  /// `--ten-million`. Any other options are passed to the benchmark that measures each point.
  ChartScenario(BenchOptions options) {
    this.options =
        options
            .or("warmup", 60_000)
            .or("jobs", 6_000)
            .or("ahead", 9)
            .or("seconds", 5)
            .or("spread", 10);
    this.folder = Path.of(options.text("folder", "docs/images/scaling"));
    this.curves =
        ChartCurve.all().stream().filter(curve -> isWanted("curves", curve.name())).toList();
  }

  private boolean isWanted(String option, String value) {
    return !options.has(option) || List.of(options.text(option, "").split(",")).contains(value);
  }

  /// Measures and draws the curves, and returns a message with the output directory.
  String draw() throws IOException, InterruptedException {
    int longest = curves.stream().mapToInt(curve -> curve.places().size()).max().orElse(0);
    for (int round = 0; round < options.number("rounds", 1); round++) {
      for (int i = 0; i < longest; i++) {
        for (ChartCurve curve : curves) {
          if (i < curve.places().size() && isWanted("places", "" + curve.places().get(i))) {
            measure(curve, curve.places().get(i));
          }
        }
        save();
      }
    }
    return "charts and tables are in " + folder + System.lineSeparator();
  }

  private void measure(ChartCurve curve, int x) throws IOException, InterruptedException {
    System.out.printf("%s at %d%n", curve.name(), x);
    String rejectionReason = curve.rejectionReason(x, options);
    if (!rejectionReason.isEmpty()) {
      System.out.println("skipped     " + rejectionReason);
      return;
    }
    try {
      Map<Picture, Double> measured = curve.measurement().at(x, options);
      Map<Picture, Map<Double, List<Double>>> all =
          runs.computeIfAbsent(curve, _ -> new HashMap<>());
      measured.forEach((picture, value) ->
          all.computeIfAbsent(picture, _ -> new TreeMap<>())
              .computeIfAbsent((double) x, _ -> new ArrayList<>())
              .add(value));
    } catch (IllegalStateException e) {
      // The other points are still useful.
      System.out.println("failed      " + e.getMessage());
    }
  }

  private void save() throws IOException {
    for (ChartCurve curve : curves) {
      for (var entry : runs.getOrDefault(curve, Map.of()).entrySet()) {
        entry.getKey().update(folder, curve.label(), entry.getValue());
      }
    }
  }
}
