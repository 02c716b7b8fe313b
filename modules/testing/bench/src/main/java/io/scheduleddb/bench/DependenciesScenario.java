package io.scheduleddb.bench;

import java.io.IOException;
import java.time.Instant;
import java.util.Locale;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/// Measures how soon a job starts after its predecessor, and how much a fan-out delays other jobs.
final class DependenciesScenario {
  private final BenchOptions options;

  DependenciesScenario(BenchOptions options) {
    this.options = options.or("ahead", 10);
  }

  String measure() throws IOException, InterruptedException {
    try (BenchCluster nodes = BenchCluster.start(options)) {
      new BenchScenarios(options).warmUp(nodes, options.number("warmup", 20_000));
      return chain(nodes) + fanOut(nodes);
    }
  }

  /// Runs a chain twice, and measures the second run. The receiver responds as soon as a call has
  /// arrived, so the time between two arrivals is an upper bound for the delay of a release.
  private String chain(BenchCluster nodes) throws IOException, InterruptedException {
    int steps = options.number("steps", 2_000);
    try (SinkServer sink = new SinkServer(steps + 1).idle();
        SinkServer warmup = new SinkServer(steps + 1)) {
      runChain(nodes, "warmup", steps, warmup);
      sink.watch(0, Integer.MAX_VALUE);
      runChain(nodes, "chain", steps, sink);
      long[] gaps =
          IntStream.range(0, steps).mapToLong(i -> sink.micros(i + 1) - sink.micros(i)).toArray();
      return String.format(
          Locale.ROOT,
          "chain       %s from one call to the next (%d steps)%n",
          new Percentiles(gaps, steps).millis(),
          steps);
    }
  }

  private static void runChain(BenchCluster nodes, String namespace, int steps, SinkServer sink)
      throws IOException, InterruptedException {
    String prefix = "/namespaces/" + namespace;
    nodes.change("PUT", prefix, "{}");
    nodes.change("POST", prefix + "/jobs", manual("b0", sink));
    nodes.create(prefix, steps, i -> dependent("b" + (i + 1), "b" + i, sink));
    nodes.change("POST", prefix + "/jobs/b0/trigger", "{}");
    sink.await(steps + 1, Instant.now());
    if (sink.arrivals() != steps + 1) {
      throw new IllegalStateException("the chain made " + sink.arrivals() + " calls");
    }
  }

  /// Releases all dependents of a job every two seconds, while other jobs are due at a steady rate.
  private String fanOut(BenchCluster nodes) throws IOException, InterruptedException {
    int dependents = options.number("jobs", 1_000);
    int rounds = options.number("rounds", 5);
    int rate = options.number("rate", 200);
    int others = rate * 2 * rounds;
    try (SinkServer released = new SinkServer(dependents);
        SinkServer sink = new SinkServer(others)) {
      nodes.change("PUT", "/namespaces/fan", "{}");
      Instant start = BenchScenarios.ahead(options.number("ahead", 10));
      nodes.change(
          "POST",
          "/namespaces/fan/jobs",
          "{\"id\":\"root\",\"interval\":\"2s\",\"anchor\":\"%s\",\"max_occurrences\":%d}"
              .formatted(start.plusMillis(500), rounds));
      nodes.create("/namespaces/fan", dependents, i -> dependent("b" + i, "root", released));
      IntFunction<Instant> due = i -> start.plusMillis(i * 1000L / rate);
      nodes.create(others, i -> BenchCluster.job("b" + i, due.apply(i), sink.url()));
      BenchScenarios.checkInTime(start);
      sink.await(others, due.apply(others));
      released.await(dependents * rounds, due.apply(others));
      Arrivals arrivals = new Arrivals(sink, others, due);
      return String.format(
          Locale.ROOT,
          "fan-out     %s lateness of %d other jobs, during %d of %d calls in %d fan-outs%n            %s%n",
          arrivals.lateness().millis(),
          others,
          released.arrivals(),
          dependents * rounds,
          rounds,
          arrivals.faults());
    }
  }

  private static String manual(String id, SinkServer sink) {
    return "{\"id\":\"%s\",\"manual\":true,\"webhook_url\":\"%s\"}".formatted(id, sink.url());
  }

  private static String dependent(String id, String predecessor, SinkServer sink) {
    return "{\"id\":\"%s\",\"after\":[\"%s\"],\"webhook_url\":\"%s\"}"
        .formatted(id, predecessor, sink.url());
  }
}
