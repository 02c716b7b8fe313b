package io.scheduleddb.api.delivery;

import java.time.Instant;

/// The next attempt of an execution whose earlier attempts have failed.
///
/// @param nextAttemptAt when the backoff ends; in the past if the attempt is in flight or is being
///   delayed
/// @param attemptsMade the number of failed attempts, counted from the last redelivery if there was
///   one
/// @param attemptsLimit the job's `max_attempts`, or `attemptsMade + 1` if that is higher. The
///   attempts can exceed `max_attempts` because a 429 response with `Retry-After` doesn't count
///   toward that limit
/// @param isHeld whether the attempt also waits for its job to be resumed
public record PendingRetry(
    Instant nextAttemptAt, int attemptsMade, int attemptsLimit, boolean isHeld) {}
