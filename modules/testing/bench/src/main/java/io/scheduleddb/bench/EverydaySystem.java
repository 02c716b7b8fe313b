package io.scheduleddb.bench;

import static io.scheduleddb.bench.EverydayWorkload.EVEN_100;
import static io.scheduleddb.bench.EverydayWorkload.IDLE;

import io.scheduleddb.testkit.cluster.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Measures one column of [EverydayScenario].
///
/// Systems differ in speed by a factor of 30, so no number of jobs suits all. Each gets as many as
/// it would finish in the given time at its previous rate. Starting a worker then takes the same
/// small share of every system's time.
final class EverydaySystem {
  private static final int WARMUP_RATE = 400;
  private static final int MAX_JOBS_PER_SECOND = 30_000;

  /// The time for workers to open their polls, and for the last outcomes to reach every node.
  private static final Duration SETTLING_TIME = Duration.ofMillis(250);

  final String name;

  /// The selected workloads that this system supports.
  final List<EverydayWorkload> workloads;

  private final EverydayClient client;
  private final List<Long> servers;
  private final @Nullable BenchCluster nodes;

  /// The jobs per second in the last run of each workload that isn't paced.
  private final Map<EverydayWorkload, Double> rates = new EnumMap<>(EverydayWorkload.class);

  /// @param nodes the cluster, or null for a peer
  EverydaySystem(
      String name,
      List<EverydayWorkload> workloads,
      EverydayClient client,
      List<Long> servers,
      @Nullable BenchCluster nodes) {
    this.name = name;
    this.workloads = workloads;
    this.client = client;
    this.servers = servers;
    this.nodes = nodes;
  }

  /// Repeats the workloads until `jobs` jobs have run, at least once. Arrivals are accelerated.
  void warmUp(int jobs) throws IOException {
    int perPass = workloads.stream().mapToInt(EverydayWorkload::warmupJobs).sum();
    int passes = perPass == 0 ? 0 : Math.max(1, Math.ceilDiv(jobs, perPass));
    for (int pass = 1; pass <= passes; pass++) {
      for (EverydayWorkload workload : workloads) {
        int count = workload.warmupJobs();
        client.prepare(workload, count);
        long start = System.nanoTime();
        client.run(workload, count, WARMUP_RATE, pass);
        remember(workload, count * 1e9 / (System.nanoTime() - start));
        client.cleanUp(workload, count);
      }
    }
  }

  /// Runs a workload for about `seconds`, and returns its figures by name.
  ///
  /// @param seed chooses the random arrivals; not 0
  /// @param profile whether to print the CPU time of each group of threads
  Map<String, Double> measure(EverydayWorkload workload, int seconds, int seed, boolean profile)
      throws IOException, InterruptedException {
    int jobs = (int) Math.ceil(rates.getOrDefault(workload, (double) workload.rate) * seconds);
    client.prepare(workload, jobs);
    Await.pause(SETTLING_TIME);
    long firstIndex = commitIndex();
    ThreadProfile threads = profile && nodes != null ? new ThreadProfile(nodes) : null;
    CpuTime cpu = CpuTime.withChildren(servers);
    Map<String, Double> figures = new LinkedHashMap<>();
    double elapsed = run(workload, jobs, seconds, seed, figures);
    Await.pause(SETTLING_TIME);
    double cpuSeconds = cpu.seconds();
    if (threads != null) {
      System.out.printf("%s, %s%n%s", name, workload, threads.per(jobs == 0 ? seconds : jobs));
    }
    if (workload == IDLE || workload == EVEN_100) {
      double cores = cpuSeconds / (elapsed + SETTLING_TIME.toMillis() / 1e3);
      figures.put("millicores per node", cores * 1000 / servers.size());
    }
    if (jobs > 0 && workload.backgroundRate() == 0) {
      figures.put("CPU per job, ms", cpuSeconds * 1000 / jobs);
      if (nodes != null) {
        figures.put("log entries per job", (commitIndex() - firstIndex) / (double) jobs);
      }
    }
    client.cleanUp(workload, jobs);
    return figures;
  }

  /// Adds the rate and the delays of a workload to `figures`, and returns the elapsed seconds.
  private double run(
      EverydayWorkload workload, int jobs, int seconds, int seed, Map<String, Double> figures)
      throws IOException, InterruptedException {
    if (workload == IDLE) {
      Await.pause(Duration.ofSeconds(seconds));
      return seconds;
    }
    try (SlowSyncs syncs = new SlowSyncs(workload.syncDelay())) {
      long start = System.nanoTime();
      String response = client.run(workload, jobs, workload.rate, seed);
      double elapsed = (System.nanoTime() - start) / 1e9;
      if (workload.syncDelay().isPositive() && syncs.count() < jobs) {
        throw new IllegalStateException(
            "%s had %d delayed syncs; expected at least %d".formatted(name, syncs.count(), jobs));
      }
      double rate = jobs / elapsed;
      if (!response.isEmpty()) {
        long[] micros = Arrays.stream(response.split(" ")).mapToLong(Long::parseLong).toArray();
        if (workload.isSequential()) {
          // The elapsed time also includes the wait for the last of the other jobs.
          rate = jobs * 1e6 / Arrays.stream(micros).sum();
        }
        Percentiles percentiles = new Percentiles(micros, micros.length);
        figures.put("p50, ms", percentiles.at(50) / 1e3);
        figures.put("p99, ms", percentiles.at(99) / 1e3);
      }
      if (!workload.isPaced()) {
        figures.put("jobs per second", rate);
        figures.put("seconds measured", elapsed);
      }
      remember(workload, rate);
      return elapsed;
    }
  }

  private void remember(EverydayWorkload workload, double rate) {
    if (!workload.isPaced()) {
      rates.put(workload, Math.min(rate, MAX_JOBS_PER_SECOND));
    }
  }

  private long commitIndex() throws IOException, InterruptedException {
    if (nodes == null) {
      return 0;
    }
    Object index = nodes.send("GET", "/debug/cluster", "").json().get("commit_index");
    return ((Number) Objects.requireNonNull(index)).longValue();
  }
}
