package io.scheduleddb.bench;

import io.scheduleddb.bench.chart.Picture;
import io.scheduleddb.bench.chart.Scale;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/// One line of a chart, and the benchmark that measures its points.
///
/// @param name its name on the command line
/// @param label its legend in the chart, without commas
/// @param places its x values
/// @param processors the CPUs that the nodes need per unit of x, such as 0.3 per node, or 0 if they
///   have no CPU limit
record ChartCurve(
    String name, String label, List<Integer> places, double processors, Measurement measurement) {
  private static final Picture DELIVERIES =
      new Picture(
          "deliveries", "Deliveries due at once", "nodes", Scale.COUNTED, "deliveries per second");
  private static final Picture CREATES =
      new Picture(
          "creates", "Single creates", "connections", Scale.LOGARITHMIC, "creates per second");
  private static final Picture LATENESS =
      new Picture(
          "lateness",
          "p99 lateness at 200 deliveries per second",
          "stored jobs",
          Scale.LOGARITHMIC,
          "milliseconds");
  private static final Picture MEMORY =
      new Picture("memory", "Memory of a node", "stored jobs", Scale.LOGARITHMIC, "MB");

  private static final int TEN_MILLION = 10_000_000;

  /// Measures one point.
  @FunctionalInterface
  interface Measurement {
    /// Returns the point's value for each chart.
    Map<Picture, Double> at(int x, BenchOptions options) throws IOException, InterruptedException;
  }

  static List<ChartCurve> all() {
    return List.of(
        deliveries("deliveries-30", "0.3 CPU per node", 30),
        new ChartCurve(
            "peer-30",
            "db-scheduler on PostgreSQL with 0.3 CPU per instance",
            List.of(1, 3, 5),
            0.3,
            (x, options) ->
                burst(
                    DELIVERIES,
                    PeerBenchmark.deliveries(options.with("nodes", x).with("quota", 30)))),
        creates("creates-1", "one node", 1),
        creates("creates-3", "three nodes on the same machine", 3),
        new ChartCurve(
            "stored",
            "one node",
            List.of(10_000, 100_000, 1_000_000, TEN_MILLION),
            0,
            ChartCurve::stored));
  }

  private static ChartCurve deliveries(String name, String label, int quota) {
    return new ChartCurve(
        name,
        label,
        IntStream.rangeClosed(1, 5).boxed().toList(),
        quota / 100.0,
        (x, options) ->
            burst(
                DELIVERIES,
                new BenchScenarios(options.with("nodes", x).with("quota", quota)).deliveries()));
  }

  private static Map<Picture, Double> burst(Picture picture, BurstResult result) {
    System.out.print(result);
    return Map.of(picture, result.perSecond());
  }

  private static ChartCurve creates(String name, String label, int nodes) {
    return new ChartCurve(
        name,
        label,
        List.of(1, 10, 100, 1_000),
        0,
        (x, options) ->
            creates(
                CREATES,
                new BenchScenarios(
                        options
                            .with("nodes", nodes)
                            .with("connections", x)
                            .with("warmup", nodes == 1 ? 20 : 150))
                    .creates()));
  }

  private static Map<Picture, Double> creates(Picture picture, CreatesResult result) {
    System.out.print(result);
    return Map.of(picture, result.perSecond());
  }

  private static Map<Picture, Double> stored(int x, BenchOptions options)
      throws IOException, InterruptedException {
    LatenessResult result = new BenchScenarios(options.with("pending", x)).lateness();
    System.out.print(result);
    return Map.of(
        LATENESS, result.arrivals().lateness().at(99) / 1e3, MEMORY, result.memory() / 1e6);
  }

  /// Returns why a point must be skipped, or an empty string if it can be measured.
  String rejectionReason(int x, BenchOptions options) throws IOException {
    int machine = Runtime.getRuntime().availableProcessors();
    if (x * processors >= machine) {
      return "the nodes would use all %d CPUs and leave none for the receiver".formatted(machine);
    }
    if (x >= TEN_MILLION && !options.has("ten-million")) {
      return "this point is slow; pass --ten-million to measure it";
    }
    String missing = name.startsWith("peer") ? PeerBenchmark.missing() : null;
    return missing == null ? "" : missing;
  }
}
