package io.scheduleddb.scheduler.dispatch;

import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.store.QueueStore;
import io.scheduleddb.api.store.QueueStore.Standing;
import io.scheduleddb.scheduler.coordination.InFlightAttempt;
import io.scheduleddb.scheduler.coordination.RateLimiter;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// Decides whether a job's queue and concurrency key allow a call to start.
final class QueueGate {
  private final QueueStore.Reader queues;
  private final RateLimiter rates = new RateLimiter();

  QueueGate(QueueStore.Reader queues) {
    this.queues = queues;
  }

  /// Returns the state of an occurrence in its queue, or null if its job has no queue or
  /// concurrency key to wait for.
  @Nullable Standing standing(SlotEntry entry, Job job) {
    QueuePlacement placement = job.spec().placement();
    return placement.waits() ? queues.standing(placement, job.number(), entry.due()) : null;
  }

  /// Returns whether it is the occurrence's turn.
  static boolean isAdmitted(Standing standing, Job job, Instant now) {
    if (standing.isHeld(now)) {
      return false;
    }
    QueuePlacement placement = job.spec().placement();
    QueueTicket ticket = standing.ticket();
    boolean isFree = placement.key() == null && !standing.queue().isLimited();
    return isFree
        || (ticket != null
            && ticket.stage() == QueueTicket.Stage.UP
            && ticket.isIn(placement)
            && !standing.queue().paused()
            && !standing.crowded());
  }

  /// Returns whether the queue has a rate limit.
  static boolean isPaced(@Nullable Standing standing) {
    return standing != null && standing.queue().rate() != null;
  }

  /// Returns the earliest start time for a call that has reached its turn in the queue. Starts are
  /// spaced so that the receiver sees no more calls than the rate limit allows.
  Instant start(@Nullable Standing standing, SlotEntry entry, Instant now) {
    return standing == null || standing.queue().rate() == null
        ? now
        : rates.start(standing.queue().name(), standing.queue().rate(), entry, now);
  }

  /// Counts the start of a call against the rate limit.
  void started(InFlightAttempt flight, Instant now) {
    if (flight.paced()) {
      rates.started(flight.job().spec().placement().name(), flight.entry(), now);
    }
  }

  /// Notes that the request of a call was written at `at`.
  void sent(InFlightAttempt flight, Instant at) {
    rates.sent(flight.entry(), at);
  }

  void settled(SlotEntry entry) {
    rates.settled(entry);
  }

  /// Notes that a call of this epoch has ended or was not made.
  void ended(SlotEntry entry) {
    rates.ended(entry);
  }

  /// Resets the rate limits for a new epoch.
  void clear() {
    rates.clear();
  }
}
