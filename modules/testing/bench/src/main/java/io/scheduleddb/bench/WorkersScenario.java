package io.scheduleddb.bench;

import io.scheduleddb.bench.chart.Median;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// Compares the Java worker with a BullMQ worker on Redis. The two alternate, each on a new server.
/// One worker process first drains a full queue of empty jobs, and then receives jobs that become
/// due at a steady rate. The lateness of the first `--settle` seconds isn't counted.
final class WorkersScenario {
  private final BenchOptions options;
  private final int concurrency;
  private final int warmup;
  private final int jobs;
  private final int rate;
  private final int settle;
  private final int seconds;

  /// What a worker process measured. The percentiles are of the time from due time to handler.
  private record Figures(double perSecond, double p50Millis, double p99Millis) {
    static Figures parse(String output) {
      String[] words = output.split(" ", -1);
      return new Figures(
          Double.parseDouble(words[0]), Double.parseDouble(words[1]), Double.parseDouble(words[2]));
    }

    static Figures median(List<Figures> rounds) {
      return new Figures(
          Median.of(rounds.stream().map(Figures::perSecond).toList()),
          Median.of(rounds.stream().map(Figures::p50Millis).toList()),
          Median.of(rounds.stream().map(Figures::p99Millis).toList()));
    }

    String text() {
      return String.format(
          Locale.ROOT, "%.0f jobs/s, p50 %.1f ms, p99 %.1f ms", perSecond, p50Millis, p99Millis);
    }
  }

  WorkersScenario(BenchOptions options) {
    this.options = options;
    concurrency = options.number("concurrency", 100);
    warmup = options.number("warmup", 100_000);
    jobs = options.number("jobs", 100_000);
    rate = options.number("rate", 200);
    settle = options.number("settle", 30);
    seconds = options.number("seconds", 30);
  }

  String measure() throws IOException, InterruptedException {
    List<Figures> ours = new ArrayList<>();
    List<Figures> theirs = new ArrayList<>();
    StringBuilder text = new StringBuilder();
    for (int round = 1; round <= options.number("rounds", 3); round++) {
      ours.add(measureJavaWorker());
      theirs.add(
          Figures.parse(
              PeerProcess.node("workers.mjs", concurrency, warmup, jobs, rate, settle, seconds)));
      text.append(line("round " + round, ours.getLast(), theirs.getLast()));
    }
    return text + line("median", Figures.median(ours), Figures.median(theirs));
  }

  private Figures measureJavaWorker() throws IOException, InterruptedException {
    try (BenchCluster nodes = BenchCluster.start(options)) {
      WorkerQueue queue = new WorkerQueue(nodes, "bench");
      queue.add(warmup + jobs);
      queue.awaitQueued();
      String url = "http://127.0.0.1:" + nodes.ports().getFirst();
      String output =
          PeerProcess.java(
              "MeasuringWorker", url, concurrency, warmup, jobs, rate, settle, seconds);
      if (queue.count("waiting") + queue.count("leased") > 0) {
        throw new IllegalStateException("the worker has left jobs in the queue");
      }
      return Figures.parse(output);
    }
  }

  private static String line(String name, Figures ours, Figures theirs) {
    return String.format(
        Locale.ROOT,
        "%-11s Java worker %s; BullMQ %s; throughput ratio %.2f%n",
        name,
        ours.text(),
        theirs.text(),
        ours.perSecond() / theirs.perSecond());
  }
}
