package io.scheduleddb.bench;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// The workloads of [EverydayScenario]. Its clients run these commands:
///
/// - `connect ALL` selects one client for each node if `ALL` is 0, or else one with all URLs.
/// - `start CONCURRENCY` and `stop` control one worker for each node.
/// - `plain JOBS RATE SEED`, `steps …` and `webhook …` enqueue jobs at a rate, evenly spaced if the
///   seed is 0. They respond with each job's microseconds from enqueue to the end of its handler.
/// - `result JOBS` enqueues one job at a time, and responds with the microseconds until its result.
/// - `handled JOBS` enqueues plain jobs with one caller, and waits for their handlers. It responds
///   with the microseconds of each of the caller's requests.
/// - `analyze` refreshes the statistics of a system that has a query planner.
///
/// The other commands use a second queue, which the workers of `start` don't poll:
///
/// - `fill JOBS` enqueues with 64 callers.
/// - `drain JOBS CONCURRENCY PREFETCH` runs one worker until its last completion is acknowledged.
/// - `burst JOBS CONCURRENCY PREFETCH` does both at once.
/// - `sequential JOBS RATE SEED` enqueues with one caller, while plain jobs arrive at random at a
///   rate. It responds with the microseconds of each of the caller's requests.
enum EverydayWorkload {
  EVEN_20("plain", 20, 0),
  EVEN_100("plain", 100, 0),
  RANDOM_20("plain", 20, 0),
  RANDOM_100("plain", 100, 0),
  RANDOM_300("plain", 300, 0),
  RANDOM_2("plain", 2, 0),
  WEBHOOKS("webhook", 20, 0),
  STEPS("steps", 20, 0),
  IDLE("plain", 0, 0),
  RESULT("result", 60, 0),
  FOUR_SLOTS("drain", 400, 4),
  ONE_SLOT("drain", 100, 1),
  FOUR_SLOTS_ALL_URLS("drain", 400, 4),
  ONE_SLOT_ALL_URLS("drain", 100, 1),
  FOUR_SLOTS_PREFETCH("drain", 400, 4),
  ONE_SLOT_PREFETCH("drain", 250, 1),
  SEQUENTIAL("sequential", 50, 0),
  SEQUENTIAL_ALL_URLS("sequential", 50, 0),
  SEQUENTIAL_HANDLED("handled", 50, 0),
  SEQUENTIAL_HANDLED_ALL_URLS("handled", 50, 0),
  SEQUENTIAL_BESIDE_100("sequential", 50, 0),
  BURST("burst", 1000, 100);

  /// The workloads of `--figures small-workers`.
  private static final List<EverydayWorkload> SMALL_WORKERS =
      List.of(
          RANDOM_20,
          RANDOM_100,
          SEQUENTIAL,
          SEQUENTIAL_ALL_URLS,
          SEQUENTIAL_HANDLED,
          SEQUENTIAL_HANDLED_ALL_URLS,
          SEQUENTIAL_BESIDE_100,
          FOUR_SLOTS,
          FOUR_SLOTS_ALL_URLS,
          FOUR_SLOTS_PREFETCH,
          ONE_SLOT,
          ONE_SLOT_ALL_URLS,
          ONE_SLOT_PREFETCH,
          BURST);

  final String command;

  /// The number of jobs for each of `--seconds`. Only arrivals are paced by it.
  final int rate;

  /// The concurrency of a drain or a burst, or 0 if the workers run throughout.
  final int slots;

  EverydayWorkload(String command, int rate, int slots) {
    this.command = command;
    this.rate = rate;
    this.slots = slots;
  }

  /// Returns the workloads that `--figures` names, by default those for the number of nodes.
  static List<EverydayWorkload> selected(BenchOptions options, int nodes) {
    if (!options.has("figures")) {
      return nodes == 1
          ? List.of(RESULT, FOUR_SLOTS, ONE_SLOT)
          : List.of(EVEN_20, EVEN_100, RANDOM_20, RANDOM_2, WEBHOOKS, STEPS, IDLE);
    }
    return Arrays.stream(options.text("figures", "").split(","))
        .flatMap(EverydayWorkload::named)
        .distinct()
        .toList();
  }

  private static Stream<EverydayWorkload> named(String name) {
    if (name.equals("small-workers")) {
      return SMALL_WORKERS.stream();
    }
    for (EverydayWorkload workload : values()) {
      if (workload.toString().equals(name)) {
        return Stream.of(workload);
      }
    }
    throw new IllegalArgumentException(
        "--figures has " + name + "; expected small-workers or any of " + List.of(values()));
  }

  boolean isRandom() {
    return name().startsWith("RANDOM_");
  }

  boolean isDrain() {
    return command.equals("drain");
  }

  boolean isSequential() {
    return name().startsWith("SEQUENTIAL");
  }

  /// Returns whether the jobs are still in their queue afterward.
  boolean leavesBacklog() {
    return command.equals("sequential");
  }

  /// Returns whether the client has the URLs of all nodes. Peers ignore it.
  boolean hasAllUrls() {
    return name().endsWith("_ALL_URLS");
  }

  /// Returns the worker's option `prefetch`, or 0 for its default. Peers ignore it.
  int prefetch() {
    return this == FOUR_SLOTS_PREFETCH || this == ONE_SLOT_PREFETCH ? 32 : 0;
  }

  /// Returns the number of other jobs that arrive per second.
  int backgroundRate() {
    return this == SEQUENTIAL_BESIDE_100 ? 100 : 0;
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
