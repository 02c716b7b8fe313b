package io.scheduleddb.scheduler.coordination;

import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Queue;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// An attempt in flight.
///
/// @param host the key for the per-host limit
/// @param bytes the size of the payload
/// @param fence the value of the `Scheduled-Fence` header
/// @param epoch the epoch in which it started; a result that arrives in a later epoch is discarded
/// @param waited how long it waited in its queue
/// @param queue the settings of its queue, or null
/// @param needsClaim whether it starts only after the log has recorded a claim for it
public record InFlightAttempt(
    SlotEntry entry,
    Job job,
    String host,
    int bytes,
    long fence,
    long epoch,
    Duration waited,
    @Nullable Queue queue,
    boolean needsClaim) {
  /// Returns whether the dispatcher must learn when the request is written. Such a call is never
  /// delegated.
  public boolean reportsSending() {
    return rate() != null || keyRate() != null || needsClaim;
  }

  /// Returns the rate limit of its queue, if the exact time at which the request is sent matters
  /// for it.
  public Queue.@Nullable Rate rate() {
    return queue == null || RateLimiter.hasBurst(queue.rate()) ? null : queue.rate();
  }

  /// Like [#rate], for its concurrency key.
  public Queue.@Nullable Rate keyRate() {
    String key = job.spec().placement().key();
    Queue.Rate rate = queue == null || key == null ? null : queue.rateOf(key);
    return RateLimiter.hasBurst(rate) ? null : rate;
  }
}
