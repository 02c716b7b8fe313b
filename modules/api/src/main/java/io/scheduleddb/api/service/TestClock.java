package io.scheduleddb.api.service;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// Port for the clock of a test node, which advances only on request. Errors are thrown as
/// `ProblemException`. Thread-safe.
public interface TestClock {
  /// Returns the current time.
  Instant now();

  /// Advances the clock, and returns when all executions that became due are delivered and
  /// recorded.
  Moved move(Move move);

  /// Sets the simulated duration of calls to URLs that begin with `url`. The duration is measured
  /// on this clock; the real receiver still responds immediately.
  void callsTake(String url, Duration duration);

  /// Deletes all data and sets the clock to `now`, or to its initial time if `now` is null.
  Instant reset(@Nullable Instant now);

  /// A request to advance the clock, either to an instant or by a duration.
  ///
  /// @param outage whether to simulate downtime by delivering nothing along the way
  /// @param mostCalls the number of calls after which the clock stops early
  record Move(@Nullable Instant to, @Nullable Duration by, boolean outage, long mostCalls) {}

  /// The time that the clock reached, and the number of calls made along the way.
  record Moved(Instant now, long calls) {}
}
