package io.scheduleddb.scheduler.coordination;

import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import java.time.Duration;

/// An attempt on its way.
///
/// @param host what counts against the limit per host
/// @param bytes the size of the payload
/// @param fence the value of the `Scheduled-Fence` header
/// @param recordedFence the value in the attempt's record; it differs only before log format 18
/// @param epoch the epoch in which it was started; what comes back in a later one is of no use
/// @param waited how long it stood in line
/// @param paced whether its queue has a rate, so that it matters when its request is written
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

  /// The same once its call is over: without what that carried.
  public InFlightAttempt over() {
    return new InFlightAttempt(
        entry, job.bare(), host, bytes, fence, recordedFence, epoch, waited, paced);
  }
}
