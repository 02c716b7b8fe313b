package io.scheduleddb.api.job;

import io.scheduleddb.api.Invariant;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Defines how failed attempts are retried. The backoff after attempt n is `initialBackoff *
/// multiplier^(n-1)`, capped at `maxBackoff`.
///
/// @param maxAttempts the total number of attempts, 1 to 100
/// @param jitter whether each backoff is randomly shortened by up to half, so that calls that
///   failed together aren't retried together
/// @param maxAge the maximum time from the scheduled time to the start of a retry; null for no
///   limit
/// @param giveUpAfter the maximum time from the first failure until a retry is due; null for no
///   limit
/// @param on the failures to retry
/// @param stopsAtNextExecution whether a recurring job stops retrying when its next execution is
///   due
/// @param afterShutdown whether a worker's shutdown repeats even the only attempt
public record RetryPolicy(
    int maxAttempts,
    Duration initialBackoff,
    double multiplier,
    Duration maxBackoff,
    boolean jitter,
    @Nullable Duration maxAge,
    @Nullable Duration giveUpAfter,
    RetryOn on,
    boolean stopsAtNextExecution,
    boolean afterShutdown) {

  public static final int MOST_ATTEMPTS = 100;
  public static final Duration LONGEST_BACKOFF = Duration.ofDays(30);

  /// The attempts that a recurring job gets even if its next execution leaves little time.
  public static final int QUICK_ATTEMPTS = 5;

  private static final Duration LONGEST_QUICK_BACKOFF = Duration.ofMinutes(5);

  /// The default policy: 14 attempts over up to three days, with a backoff of 1 s, 3 s, 9 s and so
  /// on, up to one day. The encoding of a job depends on it; see [#isDefault].
  public static final RetryPolicy DEFAULT =
      new RetryPolicy(
          14,
          Duration.ofSeconds(1),
          3.0,
          Duration.ofDays(1),
          true,
          null,
          null,
          RetryOn.DEFAULT,
          true,
          false);

  /// The policy of a stored job that has none. Before 2.0, it was also the default for jobs with a
  /// concurrency key or a fixed delay.
  public static final RetryPolicy FORMER_SHORT =
      new RetryPolicy(5, Duration.ofSeconds(1), 2.0, Duration.ofMinutes(5), true, null);

  /// Creates a policy that retries the default failures, and stops at the next execution only if it
  /// has the default timing.
  public RetryPolicy(
      int maxAttempts,
      Duration initialBackoff,
      double multiplier,
      Duration maxBackoff,
      boolean jitter,
      @Nullable Duration maxAge) {
    this(
        maxAttempts,
        initialBackoff,
        multiplier,
        maxBackoff,
        jitter,
        maxAge,
        null,
        RetryOn.DEFAULT,
        maxAge == null
            && DEFAULT.hasTiming(maxAttempts, initialBackoff, multiplier, maxBackoff, jitter),
        false);
  }

  public RetryPolicy {
    Invariant.check(maxAttempts >= 1 && maxAttempts <= MOST_ATTEMPTS, "max_attempts", maxAttempts);
    Invariant.check(multiplier >= 1 && multiplier <= 100, "multiplier", multiplier);
    Invariant.check(!initialBackoff.isNegative(), "initial_backoff negative", initialBackoff);
    Invariant.check(!maxBackoff.isNegative(), "max_backoff negative", maxBackoff);
  }

  /// Returns a copy that retries different failures.
  public RetryPolicy with(RetryOn on) {
    return new RetryPolicy(
        maxAttempts,
        initialBackoff,
        multiplier,
        maxBackoff,
        jitter,
        maxAge,
        giveUpAfter,
        on,
        stopsAtNextExecution,
        afterShutdown);
  }

  /// Returns a copy with another value of [#stopsAtNextExecution].
  public RetryPolicy stoppingAtNextExecution(boolean stops) {
    return new RetryPolicy(
        maxAttempts,
        initialBackoff,
        multiplier,
        maxBackoff,
        jitter,
        maxAge,
        giveUpAfter,
        on,
        stops,
        afterShutdown);
  }

  /// Returns this policy, limited to its [#QUICK_ATTEMPTS].
  public RetryPolicy shortened() {
    Duration longest = Collections.max(List.of(initialBackoff, LONGEST_QUICK_BACKOFF));
    return new RetryPolicy(
        Math.min(maxAttempts, QUICK_ATTEMPTS),
        initialBackoff,
        multiplier,
        Collections.min(List.of(maxBackoff, longest)),
        jitter,
        maxAge,
        giveUpAfter,
        on,
        stopsAtNextExecution,
        afterShutdown);
  }

  /// Returns the backoff after an attempt, before jitter.
  public Duration backoff(int attempt) {
    double millis = (double) initialBackoff.toMillis() * Math.pow(multiplier, attempt - 1);
    return Duration.ofMillis((long) Math.min(millis, (double) maxBackoff.toMillis()));
  }

  /// Returns the sum of all backoffs, before jitter and regardless of any time limit.
  public Duration totalBackoff() {
    Duration total = Duration.ZERO;
    for (int attempt = 1; attempt < maxAttempts; attempt++) {
      total = total.plus(backoff(attempt));
    }
    return total;
  }

  /// Returns the shortest delay that jitter can leave of a backoff. It keeps half, so that a few
  /// short delays can't use up the attempts while the receiver is still down.
  public Duration shortestBackoff(int attempt) {
    long millis = backoff(attempt).toMillis();
    return Duration.ofMillis(jitter ? millis / 2 : millis);
  }

  /// Returns the time for which the attempts should last, or null if only their number is limited.
  public @Nullable Duration timeLimit() {
    return giveUpAfter != null ? giveUpAfter : maxAge;
  }

  /// Returns whether the backoffs start and grow like those of [#DEFAULT]. The user then hasn't
  /// asked for a minimum delay, so they can be shortened to fit a deadline.
  public boolean hasDefaultBackoffs() {
    return multiplier == DEFAULT.multiplier && initialBackoff.equals(DEFAULT.initialBackoff);
  }

  /// Returns whether the attempts and backoffs are those of `other`, and there is no time limit.
  public boolean isTimedAs(RetryPolicy other) {
    return timeLimit() == null
        && other.hasTiming(maxAttempts, initialBackoff, multiplier, maxBackoff, jitter);
  }

  private boolean hasTiming(
      int attempts, Duration initial, double factor, Duration max, boolean hasJitter) {
    return maxAttempts == attempts
        && initialBackoff.equals(initial)
        && multiplier == factor
        && maxBackoff.equals(max)
        && jitter == hasJitter;
  }

  /// Returns whether the timing is that of [#DEFAULT]. If a stored job omits
  /// [#stopsAtNextExecution], this is its value.
  public boolean isDefault() {
    return isTimedAs(DEFAULT);
  }
}
