package io.scheduleddb.scheduler.coordination;

import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import java.time.Duration;

/// An attempt in flight.
///
/// @param host the key for the per-host limit
/// @param bytes the size of the payload
/// @param fence the value of the `Scheduled-Fence` header
/// @param recordedFence the fence to store in the ledger, which differs from `fence` only before
///   log format 18
/// @param epoch the epoch in which it started; a result that arrives in a later epoch is discarded
/// @param waited how long it waited in its queue
/// @param paced whether its queue has a rate limit. If so, the rate limiter needs to know the exact
///   time at which the request is sent
public record InFlightAttempt(
    SlotEntry entry,
    Job job,
    String host,
    int bytes,
    long fence,
    long recordedFence,
    long epoch,
    Duration waited,
    boolean paced) {

  /// Returns a copy without the payload, for use after the call has ended.
  public InFlightAttempt over() {
    return new InFlightAttempt(
        entry, job.bare(), host, bytes, fence, recordedFence, epoch, waited, paced);
  }
}
