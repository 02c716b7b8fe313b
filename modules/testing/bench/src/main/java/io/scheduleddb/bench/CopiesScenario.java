package io.scheduleddb.bench;

import io.scheduleddb.bench.chart.Median;
import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.Operator;
import io.scheduleddb.testkit.cluster.ServerCluster;
import io.scheduleddb.testkit.cluster.ServerProcess;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/// Times backups and joins with another image and with this one, in alternating rounds. Each image
/// has one node, which is filled once. The result is a Markdown table of medians.
final class CopiesScenario {
  private static final Duration TIMEOUT = Duration.ofHours(1);
  private static final Map<String, String> SETTINGS = Map.of("QUEUE_JOB_LIMIT", "1000000000");

  private final BenchOptions options;

  /// Accepts `--with` (the other image), `--jobs`, `--rounds` and `--seconds`, a time limit that
  /// omits the rounds that wouldn't end within it.
  CopiesScenario(BenchOptions options) {
    this.options = options;
  }

  String measure() throws IOException, InterruptedException {
    String other = options.text("with", "");
    if (other.isEmpty()) {
      throw new IllegalArgumentException("copies needs another image: --with FOLDER");
    }
    Instant deadline = Instant.now().plusSeconds(options.number("seconds", Integer.MAX_VALUE));
    try (BenchCluster older = BenchCluster.start(options.with("image", other), SETTINGS);
        BenchCluster newer = BenchCluster.start(options, SETTINGS)) {
      fill(older, newer);
      Subject before = new Subject("before", older);
      Subject now = new Subject("now", newer);
      int rounds = 0;
      Duration last;
      do {
        Instant start = Instant.now();
        before.backUp();
        now.backUp();
        before.join();
        now.join();
        last = Duration.between(start, Instant.now());
        rounds++;
      } while (rounds < options.number("rounds", 5) && Instant.now().plus(last).isBefore(deadline));
      return table(before, now, rounds);
    }
  }

  /// Fills both nodes concurrently, because this part isn't measured.
  private void fill(BenchCluster first, BenchCluster second)
      throws IOException, InterruptedException {
    int jobs = options.number("jobs", 1_000_000);
    try (ExecutorService background = Executors.newVirtualThreadPerTaskExecutor()) {
      Future<?> filled =
          background.submit(() -> {
            GrowthScenario.fill(first, jobs);
            return true;
          });
      GrowthScenario.fill(second, jobs);
      filled.get();
    } catch (ExecutionException e) {
      throw new IOException("cannot create the jobs", e);
    }
  }

  private static String table(Subject before, Subject now, int rounds) {
    StringBuilder table =
        new StringBuilder("| median of " + rounds + " rounds | before | now | now : before |\n");
    table.append("|---|---|---|---|\n");
    for (String figure : now.figures.keySet()) {
      double old = Median.of(before.values(figure));
      double current = Median.of(now.values(figure));
      table.append(
          String.format(
              Locale.ROOT, "| %s | %.1f | %.1f | %.2f |%n", figure, old, current, current / old));
    }
    return table.toString();
  }

  /// The nodes of one image and their results.
  private static final class Subject {
    private final String name;
    private final ServerCluster cluster;
    private final ServerProcess source;
    private final ServerProcess joiner;
    private final Map<String, List<Double>> figures = new LinkedHashMap<>();

    Subject(String name, BenchCluster nodes) {
      this.name = name;
      cluster = nodes.cluster();
      source = nodes.leader();
      joiner = cluster.add(Map.of());
    }

    void backUp() throws IOException, InterruptedException {
      measure("backup", () -> GrowthScenario.backUp(source));
    }

    /// Measures from the start of an empty node until it is a ready member, and removes it again.
    void join() throws IOException, InterruptedException {
      joiner.start();
      measure("join", () -> cluster.awaitMembers(TIMEOUT, cluster.nodes()));
      Await.within(TIMEOUT)
          .until(
              "the new node is removed",
              () -> new Operator(source.api()).remove(joiner.node()).isOk());
      joiner.kill();
      joiner.wipe();
      cluster.awaitMembers(TIMEOUT, List.of(source));
    }

    private void measure(String figure, GrowthScenario.Step step)
        throws IOException, InterruptedException {
      CpuTime cpu = CpuTime.of(cluster.running().stream().map(ServerProcess::pid).toList());
      double seconds = GrowthScenario.time(step);
      values(figure + ", s").add(seconds);
      values("CPU of a " + figure + ", s").add(cpu.seconds());
      System.err.printf(Locale.ROOT, "%s %s: %.1f s%n", figure, name, seconds);
    }

    List<Double> values(String figure) {
      return figures.computeIfAbsent(figure, _ -> new ArrayList<>());
    }
  }
}
