package io.scheduleddb.bench;

import io.scheduleddb.bench.chart.Median;
import io.scheduleddb.testkit.cluster.PostgresServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// Measures how many jobs concurrent callers create per second, with the Java client and with
/// db-scheduler on PostgreSQL. The two alternate, so that background load affects both equally.
/// Each caller waits until its job is durable before it creates the next.
final class ClientCreatesScenario {
  private final BenchOptions options;

  /// Accepts `--callers`, `--seconds`, `--warmup` (in seconds) and `--rounds`.
  ClientCreatesScenario(BenchOptions options) {
    this.options = options;
  }

  String measure() throws IOException, InterruptedException {
    Path programs = PostgresServer.programs();
    if (programs == null || PeerBenchmark.missing() != null) {
      throw new IllegalStateException(PeerBenchmark.missing());
    }
    List<Double> ours = new ArrayList<>();
    List<Double> theirs = new ArrayList<>();
    StringBuilder text = new StringBuilder();
    for (int round = 1; round <= options.number("rounds", 3); round++) {
      try (BenchCluster nodes = BenchCluster.start(options)) {
        ours.add(perSecond("http://127.0.0.1:" + nodes.ports().getFirst()));
      }
      try (PostgresServer database = PostgresServer.start(programs)) {
        theirs.add(perSecond(database.url()));
      }
      text.append(line("round " + round, ours.getLast(), theirs.getLast()));
    }
    return text + line("median", Median.of(ours), Median.of(theirs));
  }

  private static String line(String name, double ours, double theirs) {
    return String.format(
        Locale.ROOT,
        "%-11s Java client %.0f creates/s, db-scheduler %.0f/s, ratio %.2f%n",
        name,
        ours,
        theirs,
        ours / theirs);
  }

  private double perSecond(String url) throws IOException, InterruptedException {
    return Double.parseDouble(
        PeerProcess.java(
            "CreatingCallers",
            url,
            options.number("callers", 64),
            options.number("warmup", 15),
            options.number("seconds", 15)));
  }
}
