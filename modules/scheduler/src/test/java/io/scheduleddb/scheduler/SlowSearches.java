package io.scheduleddb.scheduler;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.scheduler.config.SearchExecutor;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/// Makes background searches take simulated time, so that commands, calendar changes and failovers
/// can happen between a search and the decision that needs it.
final class SlowSearches implements SearchExecutor {
  private static final Duration DURATION = Duration.ofMillis(2);

  private final List<Runnable> started = new ArrayList<>();
  private Instant startedAt = Instant.EPOCH;
  private Instant now = Instant.EPOCH;

  @Override
  public void execute(NamespaceName namespace, Runnable search) {
    if (started.isEmpty()) {
      startedAt = now;
    }
    started.add(search);
  }

  /// Finishes the searches whose time is up, takes a step, and returns when to call again.
  Instant step(Scheduler.Running scheduler, Instant clock) {
    now = clock;
    if (now.isBefore(startedAt) || !now.isBefore(startedAt.plus(DURATION))) {
      List<Runnable> finished = List.copyOf(started);
      started.clear();
      finished.forEach(Runnable::run);
    }
    Instant wake = scheduler.step(now);
    Instant end = startedAt.plus(DURATION);
    return started.isEmpty() || wake.isBefore(end) ? wake : end;
  }
}
