package io.scheduleddb.bench;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// The workloads of [EverydayScenario]. Its clients run these commands:
///
/// - `queues NUMBER` selects a pair of queues in Scheduled-DB.
/// - `start CONCURRENCY` starts a worker, and `stop` stops all workers.
/// - `plain JOBS RATE SEED`, `steps …` and `webhook …` enqueue jobs at a rate, evenly spaced if the
///   seed is 0. They respond with each job's microseconds from enqueue to the end of its handler.
/// - `result JOBS` enqueues one job at a time, and responds with the microseconds until its result.
/// - `handled JOBS` enqueues plain jobs with one caller, and waits for their handlers. It responds
///   with the microseconds of each of the caller's requests.
/// - `analyze` refreshes the statistics of a system that has a query planner.
///
/// The other commands use a second queue, which the worker of `start` doesn't poll:
///
/// - `fill JOBS` enqueues in the fastest way.
/// - `drain JOBS CONCURRENCY HANDLER_MILLIS` starts a worker, and waits for its last handler.
/// - `settle` waits until the server has stored all completions.
/// - `burst JOBS CONCURRENCY HANDLER_MILLIS` drains while 64 callers enqueue.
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
  RESULT("result", 100, 0),
  SEQUENTIAL("sequential", 100, 0),
  SEQUENTIAL_HANDLED("handled", 100, 0),
  SEQUENTIAL_BESIDE_100("sequential", 100, 0),
  SEQUENTIAL_SLOW_SYNC("sequential", 100, 0),
  SEQUENTIAL_BESIDE_100_SLOW_SYNC("sequential", 100, 0),
  ONE_SLOT("drain", 1000, 1),
  ONE_SLOT_PYTHON("drain", 1000, 1),
  ONE_SLOT_JAVA("drain", 1000, 1),
  FOUR_SLOTS("drain", 1500, 4),
  FOUR_SLOTS_PYTHON("drain", 1500, 4),
  FOUR_SLOTS_JAVA("drain", 1500, 4),
  FOUR_SLOTS_5MS("drain", 500, 4),
  FOUR_SLOTS_50MS("drain", 70, 4),
  BURST("burst", 1500, 100);

  /// The language of a worker. Peers always use Node.js.
  enum Language {
    TYPESCRIPT,
    PYTHON,
    JAVA
  }

  /// The workloads of `--figures small-workers`, with those that warm a new cluster least first.
  private static final List<EverydayWorkload> SMALL_WORKERS =
      List.of(
          RANDOM_20, RANDOM_100, SEQUENTIAL, SEQUENTIAL_BESIDE_100, ONE_SLOT, FOUR_SLOTS, BURST);

  /// The workloads of `--figures variants`.
  private static final List<EverydayWorkload> VARIANTS =
      List.of(
          SEQUENTIAL_SLOW_SYNC,
          SEQUENTIAL_BESIDE_100_SLOW_SYNC,
          ONE_SLOT_PYTHON,
          ONE_SLOT_JAVA,
          FOUR_SLOTS_PYTHON,
          FOUR_SLOTS_JAVA,
          FOUR_SLOTS_5MS,
          FOUR_SLOTS_50MS);

  final String command;

  /// The jobs per second: the pace of arrivals, or else the estimate for a system's first run.
  final int rate;

  /// The concurrency of a drain or a burst, or 0 if a worker runs throughout.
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
    if (name.equals("variants")) {
      return VARIANTS.stream();
    }
    for (EverydayWorkload workload : values()) {
      if (workload.toString().equals(name)) {
        return Stream.of(workload);
      }
    }
    throw new IllegalArgumentException(
        "--figures has %s; expected small-workers, variants or any of %s"
            .formatted(name, List.of(values())));
  }

  boolean isRandom() {
    return name().startsWith("RANDOM_");
  }

  boolean isDrain() {
    return command.equals("drain");
  }

  /// Returns whether one caller awaits each request.
  boolean isSequential() {
    return name().startsWith("SEQUENTIAL") || this == RESULT;
  }

  /// Returns whether the jobs arrive at [#rate], however fast the system is.
  boolean isPaced() {
    return slots == 0 && !isSequential();
  }

  /// Returns whether the jobs are still in their queue afterward.
  boolean leavesBacklog() {
    return command.equals("sequential");
  }

  /// Returns the number of other jobs that arrive per second.
  int backgroundRate() {
    return name().contains("_BESIDE_100") ? 100 : 0;
  }

  /// Returns the time that is added to each sync.
  Duration syncDelay() {
    return Duration.ofMillis(name().endsWith("_SLOW_SYNC") ? 1 : 0);
  }

  /// Returns how long each handler sleeps.
  int handlerMillis() {
    return switch (this) {
      case FOUR_SLOTS_5MS -> 5;
      case FOUR_SLOTS_50MS -> 50;
      default -> 0;
    };
  }

  Language language() {
    return switch (this) {
      case ONE_SLOT_PYTHON, FOUR_SLOTS_PYTHON -> Language.PYTHON;
      case ONE_SLOT_JAVA, FOUR_SLOTS_JAVA -> Language.JAVA;
      default -> Language.TYPESCRIPT;
    };
  }

  /// Returns the number of jobs in each pass of the warm-up. Workloads that mostly wait get few.
  int warmupJobs() {
    if (this == IDLE) {
      return 0;
    }
    return this == STEPS || handlerMillis() > 0 || syncDelay().isPositive() ? 40 : 1000;
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
