package io.scheduleddb.scheduler.dispatch;

import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.store.QueueStore.Standing;
import io.scheduleddb.scheduler.coordination.InFlightAttempt;
import io.scheduleddb.scheduler.coordination.RateLimiter;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// Decides whether a job's queue and concurrency key allow a call to start.
final class QueueGate implements CallLimit {
  private final RateLimiter rates = new RateLimiter();
  private final RateLimiter keyRates = new RateLimiter();

  /// The epoch of the calls that `rates` tracks.
  private long epoch;

  /// Returns whether it is the execution's turn.
  static boolean isNextInQueue(Standing standing, Job job, Instant now) {
    if (standing.isHeld(now) || standing.isKeyHeld(now)) {
      return false;
    }
    QueuePlacement placement = job.spec().placement();
    QueueTicket ticket = standing.ticket();
    boolean isFree = placement.key() == null && !standing.queue().isLimited();
    return isFree
        || (ticket != null
            && ticket.stage() == QueueTicket.Stage.ADMITTED
            && ticket.isIn(placement)
            && !standing.queue().paused()
            && !standing.crowded());
  }

  /// Spaces the starts so that the receiver sees no more calls than the rate limit allows.
  @Override
  public Admission admit(InFlightAttempt flight, Instant now) {
    Queue.Rate rate = flight.rate();
    Instant start =
        rate == null
            ? now
            : rates.start(flight.job().spec().placement().name(), rate, flight.entry(), now);
    if (!start.isAfter(now) && flight.keyRate() != null) {
      start = keyRates.start(keyScope(flight), flight.keyRate(), flight.entry(), now);
    }
    return start.isAfter(now) ? new Admission.NotBefore(start) : Admission.ADMITTED;
  }

  @Override
  public void started(InFlightAttempt flight, Instant now) {
    if (flight.rate() != null) {
      epoch = flight.epoch();
      rates.started(flight.job().spec().placement().name(), flight.entry(), now);
    }
    if (flight.keyRate() != null) {
      epoch = flight.epoch();
      keyRates.started(keyScope(flight), flight.entry(), now);
    }
  }

  private static String keyScope(InFlightAttempt flight) {
    QueuePlacement placement = flight.job().spec().placement();
    return placement.name() + " " + placement.key();
  }

  @Override
  public @Nullable String free(InFlightAttempt flight) {
    if (flight.queue() != null && flight.epoch() == epoch) {
      rates.ended(flight.entry());
      keyRates.ended(flight.entry());
    }
    return null;
  }

  /// Notes that the request of a call was written at `at`.
  void sent(InFlightAttempt flight, Instant at) {
    rates.sent(flight.entry(), at);
    keyRates.sent(flight.entry(), at);
  }

  void settled(SlotEntry entry) {
    rates.settled(entry);
    keyRates.settled(entry);
  }

  /// Resets the rate limits for a new epoch.
  void clear() {
    rates.clear();
    keyRates.clear();
  }
}
