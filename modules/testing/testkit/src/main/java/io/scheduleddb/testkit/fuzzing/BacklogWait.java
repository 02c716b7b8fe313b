package io.scheduleddb.testkit.fuzzing;

import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Delays the final checks of a history while its backlog shrinks. At the lowest catch-up rate, one
/// call per second, that can outlast the quiet period. A job that is stuck or falls further behind
/// ends the wait, and the final checks report it.
final class BacklogWait {
  private static final int MAX_STEPS = 60;
  private static final Duration STEP = Duration.ofSeconds(10);

  private BacklogWait() {}

  /// Advances the simulated time until the backlog is delivered or stops shrinking.
  ///
  /// @param lateness returns the total lateness of the jobs that are still catching up
  static void await(Supplier<Duration> lateness, Consumer<Duration> advance) {
    Duration backlog = lateness.get();
    for (int steps = 0; steps < MAX_STEPS && backlog.isPositive(); steps++) {
      advance.accept(STEP);
      Duration before = backlog;
      backlog = lateness.get();
      if (backlog.compareTo(before) >= 0) {
        return;
      }
    }
  }
}
