package io.scheduleddb.bench;

import java.io.IOException;
import java.time.Instant;

/// Measures the CPU time that new nodes use under a light load. One client creates jobs one at a
/// time, and each is due a second later.
final class LightLoadScenario {
  private LightLoadScenario() {}

  /// Returns the CPU seconds of all nodes from readiness on. Options: `--rate --seconds`.
  static double cpuSeconds(BenchOptions options) throws IOException, InterruptedException {
    int rate = options.number("rate", 10);
    int jobs = rate * options.number("seconds", 120);
    try (BenchCluster nodes = BenchCluster.start(options);
        SinkServer sink = new SinkServer(jobs)) {
      nodes.limited();
      CpuTime cpu = nodes.cpu();
      Instant start = BenchScenarios.ahead(0);
      for (int i = 0; i < jobs; i++) {
        BenchScenarios.awaitInstant(start.plusMillis(i * 1000L / rate));
        nodes.change(
            "POST", "/jobs", BenchCluster.job("b" + i, BenchScenarios.ahead(1), sink.url()));
      }
      sink.await(jobs, Instant.now());
      if (sink.arrivals() != jobs) {
        throw new IllegalStateException(sink.arrivals() + " calls arrived for " + jobs + " jobs");
      }
      return cpu.seconds();
    }
  }
}
