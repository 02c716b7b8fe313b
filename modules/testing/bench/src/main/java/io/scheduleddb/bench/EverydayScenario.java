package io.scheduleddb.bench;

import io.scheduleddb.testkit.cluster.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/// Measures what a job costs when jobs arrive one at a time or a worker has few slots, so that few
/// of them share a log entry, and in a burst. The systems take turns with each [EverydayWorkload].
/// Each node has the CPU limit `--quota` from its start, so the launcher selects its compilers as
/// in a pod.
final class EverydayScenario {
  /// Ratis checks each message for a timeout after five seconds, which isn't a cost of being idle.
  private static final Duration COOLING_TIME = Duration.ofSeconds(5);

  /// Keeps the aftermath of a round's burst out of the next round's light load.
  private static final Duration TIME_BETWEEN_ROUNDS = Duration.ofSeconds(2);

  private final BenchOptions options;
  private final List<EverydayWorkload> workloads;
  private final int rounds;
  private final RatioTable table = new RatioTable();
  private final long start = System.nanoTime();

  EverydayScenario(BenchOptions options) {
    this.options = options.or("nodes", 3).or("quota", 200);
    workloads = EverydayWorkload.selected(options, this.options.number("nodes", 0));
    rounds = options.number("rounds", 5);
    if (options.has("cold") && (options.has("archived") || options.has("warmup"))) {
      throw new IllegalArgumentException("--cold can't be combined with --archived or --warmup");
    }
  }

  String measure() throws IOException, InterruptedException {
    try (EverydayServers peers = new EverydayServers(options, workloads)) {
      peers.startPeers();
      warmUp(peers, 0);
      return options.has("cold") ? measureCold(peers) : measureWarm(peers);
    }
  }

  /// Starts new clusters for each round, because the first round would warm them for the others.
  private String measureCold(EverydayServers peers) throws IOException, InterruptedException {
    for (int round = 1; round <= rounds; round++) {
      try (EverydayServers images = new EverydayServers(options, workloads)) {
        images.startImages();
        measureRound(round, images, peers);
      }
    }
    return table.toString();
  }

  private String measureWarm(EverydayServers peers) throws IOException, InterruptedException {
    try (EverydayServers images = new EverydayServers(options, workloads)) {
      BenchCluster ours = images.startImages();
      try (BenchArchiver archiver = options.has("archived") ? new BenchArchiver(ours) : null) {
        warmUp(images, options.number("warmup", 60_000));
        for (int round = 1; round <= rounds; round++) {
          measureRound(round, images, peers);
        }
        return table + (archiver == null ? "" : archiver.replay());
      }
    }
  }

  private void warmUp(EverydayServers servers, int jobs) throws IOException {
    for (EverydaySystem system : servers.systems()) {
      system.warmUp(jobs);
      report("warmed up " + system.name);
    }
  }

  private void measureRound(int round, EverydayServers images, EverydayServers peers)
      throws IOException, InterruptedException {
    List<EverydaySystem> systems =
        Stream.concat(images.systems().stream(), peers.systems().stream()).toList();
    Await.pause(TIME_BETWEEN_ROUNDS);
    for (EverydayWorkload workload : workloads) {
      if (workload == EverydayWorkload.IDLE) {
        Await.pause(COOLING_TIME);
      }
      for (EverydaySystem system : round % 2 == 0 ? systems.reversed() : systems) {
        if (system.workloads.contains(workload)) {
          system
              .measure(workload, options.number("seconds", 8), round, options.has("threads"))
              .forEach((figure, value) -> table.add(workload + ": " + figure, system.name, value));
        }
      }
    }
    report("finished round " + round);
  }

  private void report(String progress) {
    System.err.printf("%4.0f s: %s%n", (System.nanoTime() - start) / 1e9, progress);
  }
}
