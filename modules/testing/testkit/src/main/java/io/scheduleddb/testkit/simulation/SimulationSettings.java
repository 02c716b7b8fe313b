package io.scheduleddb.testkit.simulation;

import io.scheduleddb.api.store.JobStore;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.function.Function;

/// The configuration of a simulated cluster.
///
/// @param random the source of all randomness
/// @param start the start time
/// @param ahead the initial clock offsets, one per node
/// @param stores creates a node's store from its name
/// @param schedulers creates the schedulers under test
/// @param delegation whether followers make calls for the leader
public record SimulationSettings(
    Random random,
    Instant start,
    Duration slotGap,
    List<Duration> ahead,
    Function<String, JobStore> stores,
    SchedulerFactory schedulers,
    boolean delegation) {

  /// The fence window of the simulated log.
  public static final Duration FENCE = Duration.ofSeconds(2);

  /// The maximum clock skew in milliseconds. A node with more skew is not allowed to lead.
  public static final int CLOCK_OFF_MS = 500;

  public SimulationSettings {
    ahead = List.copyOf(ahead);
  }

  /// Returns a random clock offset, positive or negative.
  public static Duration drawClock(Random random) {
    return Duration.ofMillis(random.nextInt(2 * CLOCK_OFF_MS + 1) - CLOCK_OFF_MS);
  }

  /// Returns random limits that are low enough to be reached.
  SchedulerFactory.Limits drawLimits(String node) {
    return new SchedulerFactory.Limits(
        node,
        slotGap,
        2 + random.nextInt(8),
        1 + random.nextInt(3),
        random.nextInt(3) == 0 ? 1 + random.nextInt(6) : 50_000,
        1 + random.nextInt(500));
  }
}
