package io.scheduleddb.scheduler.policy;

import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.job.ErrorType;
import io.scheduleddb.api.job.RetryPolicy;
import java.time.Duration;
import java.time.Instant;
import java.util.function.LongUnaryOperator;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Computes the delay after a failed attempt.
public final class Backoff {
  /// The longest delay that a receiver can request with `Retry-After`, unless the job's
  /// `max_backoff` is longer.
  static final Duration MAX_RETRY_AFTER = Duration.ofHours(1);

  /// The largest factor by which [#shortened] reduces a delay. Without a limit, retries would come
  /// faster and faster as the deadline approaches.
  private static final int MAX_SHORTENING_FACTOR = 16;

  /// Chooses a number from zero to its argument.
  private final LongUnaryOperator random;

  public Backoff(RandomGenerator random) {
    this((long max) -> random.nextLong(max + 1));
  }

  Backoff(LongUnaryOperator random) {
    this.random = random;
  }

  /// Returns when the next attempt starts after `failures` failures, or null if no attempts remain.
  @Nullable Instant next(RetryPolicy policy, int failures, Attempt.Result result) {
    // max_attempts = 1 means no retry, even after a 429 with Retry-After.
    return failures >= policy.maxAttempts()
            || (policy.maxAttempts() == 1 && !ThrottledReceivers.isReported(result))
        ? null
        : result.endedAt().plus(after(policy, Math.max(failures, 1), result));
  }

  /// Returns the delay after the given attempt, extended to the receiver's `Retry-After`.
  Duration after(RetryPolicy policy, int attempt, Attempt.Result result) {
    long millis = jittered(policy, attempt);
    Duration requestedDelay = result.retryAfter();
    if (requestedDelay == null) {
      return Duration.ofMillis(millis);
    }
    // A lease holder is the user's own code, and the API has already limited its delay.
    long max =
        result.errorType() == ErrorType.WORK_FAILED
            ? Long.MAX_VALUE
            : Math.max(MAX_RETRY_AFTER.toMillis(), policy.maxBackoff().toMillis());
    return Duration.ofMillis(Math.max(millis, Math.min(requestedDelay.toMillis(), max)));
  }

  private long jittered(RetryPolicy policy, int attempt) {
    long min = policy.shortestBackoff(attempt).toMillis();
    return policy.jitter()
        ? min + random.applyAsLong(policy.backoff(attempt).toMillis() - min)
        : min;
  }

  /// Returns a time for one more attempt when the regular `delay` would end after `latest`. With
  /// jitter, it is within the last quarter of the period from `now` to `latest`. Returns null if
  /// that period is too small a fraction of `delay`.
  @Nullable Instant shortened(RetryPolicy policy, Duration delay, Instant now, Instant latest) {
    long left = Duration.between(now, latest).toMillis();
    return left * MAX_SHORTENING_FACTOR < delay.toMillis()
        ? null
        : latest.minusMillis(policy.jitter() ? random.applyAsLong(left / 4) : 0);
  }
}
