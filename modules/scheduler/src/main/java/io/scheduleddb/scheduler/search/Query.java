package io.scheduleddb.scheduler.search;

import java.time.Duration;
import java.time.Instant;

/// A question about a schedule that was too expensive for the dispatcher's thread.
sealed interface Query {
  /// What excludes an instant?
  record Exclusion(Instant at) implements Query {}

  /// Which due instant follows `after`?
  record Next(Instant after) implements Query {}

  /// Which due instants follow `after`, up to the first one after `until`?
  record Series(Instant after, Instant until) implements Query {}

  /// Returns this query as it will be asked after `delay`: a series usually ends at the present.
  default Query delayedBy(Duration delay) {
    return this instanceof Series(Instant after, Instant until)
        ? new Series(after, until.plus(delay))
        : this;
  }
}
