package io.scheduleddb.bench;

import io.scheduleddb.bench.chart.Median;
import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.ServerCluster;
import io.scheduleddb.testkit.cluster.ServerProcess;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.IntFunction;

/// Measures how the common operations of a node slow down with the number of stored jobs. Run it
/// with two values of `--jobs`, and compare the results.
final class GrowthScenario {
  private static final Duration TIMEOUT = Duration.ofHours(1);
  private static final int RATE = 200;
  private static final int TIMED_JOBS = 10 * RATE;
  private static final int PURGED_JOBS = 20_000;
  private static final int REPEATS = 5;
  private static final List<String> QUERIES =
      List.of(
          "/jobs",
          "/jobs?status=completed",
          "/jobs?label=rare:yes",
          "/jobs?sort=next_due",
          "/jobs?q=absent",
          "/executions",
          "/activity");

  private final BenchOptions options;

  @FunctionalInterface
  interface Step {
    void run() throws IOException, InterruptedException;
  }

  /// Accepts `--jobs` and `--memory`.
  GrowthScenario(BenchOptions options) {
    this.options = options.or("memory", 256).or("ahead", 5);
  }

  /// Passes each result to `report` as soon as it is known.
  void measure(Consumer<String> report) throws IOException, InterruptedException {
    Map<String, String> settings =
        Map.of("QUEUE_JOB_LIMIT", "1000000000", "EXECUTION_HISTORY_RETENTION", "1m");
    try (BenchCluster nodes = BenchCluster.start(options, settings)) {
      report.accept(seconds("create", () -> fill(nodes, options.number("jobs", 1_000_000))));
      new BenchScenarios(options).warmUp(nodes, PURGED_JOBS);
      report.accept(outcome(() -> "lateness    " + lateness(nodes)));
      report.accept(outcome(() -> purge(nodes)));
      for (String query : QUERIES) {
        report.accept(outcome(() -> query(nodes, query)));
      }
      ServerProcess node = nodes.leader();
      report.accept(outcome(() -> seconds("backup", () -> backUp(node))));
      report.accept(outcome(() -> seconds("join", () -> join(nodes.cluster()))));
      // The restart comes last, because a backup or a join would wait for the verification that
      // follows it.
      report.accept(outcome(() -> seconds("restart", () -> restart(node))));
    }
  }

  /// Returns a step's result or its failure. The other steps still run, because the setup is slow.
  private static String outcome(Callable<String> step) throws InterruptedException {
    try {
      return step.call();
    } catch (InterruptedException e) {
      throw e;
    } catch (Exception e) {
      return "failed      " + e;
    }
  }

  /// Creates jobs that are due over the course of a day, starting tomorrow.
  static void fill(BenchCluster nodes, int jobs) throws IOException, InterruptedException {

    Instant later = Instant.now().plus(1, ChronoUnit.DAYS).truncatedTo(ChronoUnit.SECONDS);
    nodes.create(
        jobs,
        i ->
            "{\"timestamp\":\""
                + later.plusSeconds(i * 86_400L / jobs)
                + (i % (jobs / 100) == 0 ? "\",\"labels\":{\"rare\":\"yes\"}" : "\"")
                + ",\"webhook_url\":\"http://127.0.0.1:9/\"}");
  }

  private static String lateness(BenchCluster nodes) throws IOException, InterruptedException {
    try (SinkServer sink = new SinkServer(TIMED_JOBS)) {
      Instant start = BenchScenarios.ahead(5);
      IntFunction<Instant> due = i -> start.plusMillis(i * 1000L / RATE);
      nodes.create(TIMED_JOBS, i -> BenchCluster.job("b" + i, due.apply(i), sink.url()));
      sink.await(TIMED_JOBS, due.apply(TIMED_JOBS));
      Arrivals arrivals = new Arrivals(sink, TIMED_JOBS, due);
      return arrivals.lateness().millis() + "; " + arrivals.faults();
    }
  }

  private static String query(BenchCluster nodes, String path)
      throws IOException, InterruptedException {
    List<Double> millis = new ArrayList<>();
    // A query that scans all jobs runs only once.
    while (millis.size() < REPEATS && (millis.isEmpty() || millis.getLast() < 1e3)) {
      millis.add(1e3 * time(() -> nodes.change("GET", path, "")));
    }
    return String.format(Locale.ROOT, "query       %.0f ms for GET %s", Median.of(millis), path);
  }

  /// Waits until the finished jobs expire, and times their purge from its first deletion on.
  private static String purge(BenchCluster nodes) throws IOException, InterruptedException {
    long finished = nodes.completedJobs();
    Await.within(TIMEOUT)
        .untilValue("the purge begins", () -> nodes.completedJobs(), it -> it < finished);
    return seconds(
            "purge",
            () ->
                Await.within(TIMEOUT)
                    .until(
                        "half of the jobs are purged",
                        () -> nodes.completedJobs() <= finished - PURGED_JOBS / 2))
        + " for "
        + PURGED_JOBS / 2
        + " jobs";
  }

  private static void restart(ServerProcess node) throws InterruptedException {
    node.terminate(TIMEOUT);
    node.start();
    Await.within(TIMEOUT)
        .until("the node is ready", () -> node.responses("/health/ready"), node::lastOutput);
  }

  /// Downloads a backup and discards it. The command would share the node's memory limit.
  static void backUp(ServerProcess node) throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(node.url() + "/backup"))
            .header("Authorization", "Bearer " + ServerCluster.TOKEN)
            .build();
    try (HttpClient http = HttpClient.newHttpClient()) {
      int status = http.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
      if (status != 200) {
        throw new IllegalStateException("the backup failed with status " + status);
      }
    }
  }

  private static void join(ServerCluster cluster) throws InterruptedException {
    cluster.add(Map.of()).start();
    cluster.awaitMembers(TIMEOUT, cluster.nodes());
  }

  private static String seconds(String name, Step step) throws IOException, InterruptedException {
    return String.format(Locale.ROOT, "%-11s %.1f s", name, time(step));
  }

  static double time(Step step) throws IOException, InterruptedException {
    long begin = System.nanoTime();
    step.run();
    return (System.nanoTime() - begin) / 1e9;
  }
}
