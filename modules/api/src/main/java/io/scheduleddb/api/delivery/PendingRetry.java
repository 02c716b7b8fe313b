package io.scheduleddb.api.delivery;

import java.time.Instant;

/// The next attempt of an execution whose earlier attempts have failed.
///
/// @param nextAttemptAt when its backoff ends; in the past while it is in flight or held back
/// @param attemptsMade the failed attempts, since the last redelivery if there was one
/// @param attemptsLimit the job's `max_attempts`, but always more than `attemptsMade`: responses
///   with status 429 and `Retry-After` don't count against that limit
public record PendingRetry(Instant nextAttemptAt, int attemptsMade, int attemptsLimit) {}
