package io.scheduleddb.scheduler.health;

import java.time.Instant;

/// Collects the earliest time at which a check would find something new, for a test clock to stop
/// at.
final class Deadlines {
  private final Instant now;
  private Instant next = Instant.MAX;

  Deadlines(Instant now) {
    this.now = now;
  }

  /// Returns whether a deadline has passed, and otherwise adds it.
  boolean hasPassed(Instant deadline) {
    add(deadline);
    return !deadline.isAfter(now);
  }

  void add(Instant deadline) {
    next = deadline.isAfter(now) && deadline.isBefore(next) ? deadline : next;
  }

  Instant next() {
    return next;
  }
}
