package io.scheduleddb.bench;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/// The workloads of [EverydayScenario]. Its clients run these commands:
///
/// - `start CONCURRENCY` and `stop` control one worker for each node.
/// - `plain JOBS RATE SEED`, `steps …` and `webhook …` enqueue jobs at a rate, evenly spaced if the
///   seed is 0. They respond with each job's microseconds from enqueue to the end of its handler.
/// - `result JOBS` enqueues one job at a time, and responds with the microseconds until its result.
/// - `fill JOBS` enqueues with 64 callers, and `drain JOBS CONCURRENCY` runs a worker for as many.
enum EverydayWorkload {
  EVEN_20("plain", 20, 0),
  EVEN_100("plain", 100, 0),
  RANDOM_20("plain", 20, 0),
  RANDOM_2("plain", 2, 0),
  WEBHOOKS("webhook", 20, 0),
  STEPS("steps", 20, 0),
  IDLE("plain", 0, 0),
  RESULT("result", 60, 0),
  FOUR_SLOTS("drain", 400, 4),
  ONE_SLOT("drain", 100, 1);

  final String command;

  /// The number of jobs for each of `--seconds`. Only arrivals are paced by it.
  final int rate;

  /// The concurrency of a drain, or 0 if the workers run throughout.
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
        .map(EverydayWorkload::named)
        .toList();
  }

  private static EverydayWorkload named(String name) {
    for (EverydayWorkload workload : values()) {
      if (workload.toString().equals(name)) {
        return workload;
      }
    }
    throw new IllegalArgumentException(
        "--figures has " + name + "; expected any of " + List.of(values()));
  }

  boolean isRandom() {
    return this == RANDOM_20 || this == RANDOM_2;
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
