package io.scheduleddb.bench;

import java.io.IOException;
import java.util.List;
import java.util.Locale;

/// Measures a burst of deliveries under the CPU limit of each overlay: on a new node, on a warm
/// node, and with a warm db-scheduler that shares the limit with its PostgreSQL. The result is a
/// Markdown table of deliveries per second.
final class OverlaysScenario {
  private static final List<Overlay> OVERLAYS =
      List.of(new Overlay("dev", 20), new Overlay("staging", 50), new Overlay("production", 100));

  private final BenchOptions options;

  /// @param quota the limit as a percentage of one CPU
  private record Overlay(String name, int quota) {}

  /// Accepts `--jobs`, `--warmup` and `--ahead`.
  OverlaysScenario(BenchOptions options) {
    this.options = options.or("jobs", 3_000).or("warmup", 20_000);
  }

  String measure() throws IOException, InterruptedException {
    StringBuilder table =
        new StringBuilder("| Overlay | New node | Warm node | db-scheduler |\n|---|---|---|---|\n");
    for (Overlay overlay : OVERLAYS) {
      BenchOptions limited = options.with("quota", overlay.quota);
      // A new node stores its jobs under the limit too, which takes longer.
      BenchOptions cold = limited.cold().with("warmup", 0).or("ahead", 5 + 300 / overlay.quota);
      BenchOptions warm = limited.or("ahead", 8);
      table.append(
          String.format(
              Locale.ROOT,
              "| %s | %.0f | %.0f | %.0f |%n",
              overlay.name,
              new BenchScenarios(cold).deliveries().perSecond(),
              new BenchScenarios(warm).deliveries().perSecond(),
              PeerBenchmark.deliveries(warm).perSecond()));
    }
    return table.toString();
  }
}
