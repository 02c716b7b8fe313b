package io.scheduleddb.api.delivery;

import java.time.Instant;

/// The next attempt of an execution whose earlier attempts have failed.
///
/// @param nextAttemptAt when its backoff ends; in the past while it is in flight or held back
/// @param attemptsMade the number of failed attempts, counted from the last redelivery if there was
///   one
/// @param attemptsLimit the job's `max_attempts`, or `attemptsMade` plus one if that is higher. It
///   can be, because a 429 response with `Retry-After` doesn't count toward `max_attempts`
public record PendingRetry(Instant nextAttemptAt, int attemptsMade, int attemptsLimit) {}
