package io.scheduleddb.scheduler.health;

import io.scheduleddb.api.job.Job;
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

  /// Like [#hasPassed], but false for a deadline before the job's last recovery. A backlog would
  /// otherwise be reported again after each success while it drains.
  boolean hasPassedSinceRecovery(Instant deadline, Job job) {
    Instant recoveredAt = job.healthRecord().recoveredAt();
    return hasPassed(deadline) && (recoveredAt == null || deadline.isAfter(recoveredAt));
  }

  void add(Instant deadline) {
    next = deadline.isAfter(now) && deadline.isBefore(next) ? deadline : next;
  }

  Instant next() {
    return next;
  }
}
