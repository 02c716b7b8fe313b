package io.scheduleddb.bench;

import io.scheduleddb.bench.chart.Median;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/// Times the same workloads on Scheduled-DB and on a peer. The two take turns, so that other load
/// on the machine affects both equally, and each ratio compares adjacent runs.
final class PairedRounds {
  private final BenchCluster nodes;
  private final PeerProcess ours;
  private final PeerProcess theirs;
  private final Map<String, List<Sample>> samples = new LinkedHashMap<>();

  /// The rates are jobs per second, and the CPU times are per job.
  private record Sample(
      double ourRate, double theirRate, double serverMicros, double clientMicros) {
    double ratio() {
      return ourRate / theirRate;
    }
  }

  /// One round, which calls [#time] for each workload.
  @FunctionalInterface
  interface Round {
    void run() throws IOException;
  }

  PairedRounds(BenchCluster nodes, PeerProcess ours, PeerProcess theirs) {
    this.nodes = nodes;
    this.ours = ours;
    this.theirs = theirs;
  }

  /// Runs `--warmup` rounds that don't count and then `--rounds`, and returns a Markdown table of
  /// the medians.
  String measure(BenchOptions options, String peer, Round round) throws IOException {
    for (int i = 0; i < options.number("warmup", 6); i++) {
      round.run();
    }
    samples.clear();
    nodes.limited();
    for (int i = 0; i < options.number("rounds", 5); i++) {
      round.run();
    }
    StringBuilder table = new StringBuilder("| jobs per second | Scheduled-DB | " + peer);
    table.append(" | ratio | range | CPU of the nodes, µs | CPU of our client, µs |\n");
    table.append("|---|---|---|---|---|---|---|\n");
    samples.forEach((workload, all) -> table.append(row(workload, all)));
    return table.toString();
  }

  /// Times a command, whose first argument is its number of jobs, on both sides.
  void time(String workload, String command, int... arguments) throws IOException {
    CpuTime server = nodes.cpu();
    CpuTime client = ours.cpu();
    double ourRate = rate(ours, command, arguments);
    double theirRate = rate(theirs, command, arguments);
    // These times include any work that our side has deferred into the peer's turn.
    double scale = 1e6 / arguments[0];
    samples
        .computeIfAbsent(workload, _ -> new ArrayList<>())
        .add(new Sample(ourRate, theirRate, server.seconds() * scale, client.seconds() * scale));
  }

  private static double rate(PeerProcess client, String command, int... arguments)
      throws IOException {
    long start = System.nanoTime();
    client.ask(command, arguments);
    return arguments[0] * 1e9 / (System.nanoTime() - start);
  }

  private static String row(String workload, List<Sample> all) {
    List<Double> ratios = all.stream().map(Sample::ratio).sorted().toList();
    return String.format(
        Locale.ROOT,
        "| %s | %.0f | %.0f | %.2f | %.2f to %.2f | %.0f | %.0f |%n",
        workload,
        median(all, Sample::ourRate),
        median(all, Sample::theirRate),
        Median.of(ratios),
        ratios.getFirst(),
        ratios.getLast(),
        median(all, Sample::serverMicros),
        median(all, Sample::clientMicros));
  }

  private static double median(List<Sample> all, ToDoubleFunction<Sample> figure) {
    return Median.of(all.stream().mapToDouble(figure).boxed().toList());
  }
}
