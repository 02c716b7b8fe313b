package io.scheduleddb.scheduler.search;

import java.time.Duration;
import java.time.Instant;

/// A question about a schedule that was too expensive for the dispatcher's thread.
sealed interface Query {
  /// Asks what excludes the instant `at`.
  record Exclusion(Instant at) implements Query {}

  /// Asks for the first due instant after `after`.
  record Next(Instant after) implements Query {}

  /// Asks for all due instants after `after`, up to and including the first one after `until`.
  record Series(Instant after, Instant until) implements Query {}

  /// Returns the query that the caller will need after `delay`. A series usually ends at the
  /// current time, so its end moves forward.
  default Query delayedBy(Duration delay) {
    return this instanceof Series(Instant after, Instant until)
        ? new Series(after, until.plus(delay))
        : this;
  }
}
