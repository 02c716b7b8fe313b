package io.scheduleddb.api.job;

import io.scheduleddb.api.Invariant;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/// Defines how failed attempts are retried. The backoff after attempt n is `initialBackoff *
/// multiplier^(n-1)`, capped at `maxBackoff`.
///
/// @param maxAttempts the total number of attempts, 1 to 100
/// @param jitter whether the delay is chosen at random between zero and the backoff ("full
///   jitter"), so that calls that failed together aren't retried together
/// @param maxAge the maximum time from the scheduled time to the start of a retry; null for no
///   limit
/// @param giveUpAfter the maximum time from the first failure until a retry is due; null for no
///   limit
/// @param on the failures to retry
/// @param untilNext requests [#stopsAtNextExecution] for a policy that isn't the default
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
    boolean untilNext,
    boolean afterShutdown) {

  public static final int MOST_ATTEMPTS = 100;
  public static final Duration LONGEST_BACKOFF = Duration.ofDays(30);

  /// Most of 99 delays are at the limit, and jitter halves them on average.
  public static final int LONGEST_BACKOFFS_PER_AGE = 25;

  /// The defaults for a client that sets only some retry fields: five attempts, a backoff that
  /// doubles from 1 s up to 5 min, and full jitter. A receiver outage of 20 s exhausts these
  /// attempts.
  public static final RetryPolicy SHORT =
      new RetryPolicy(5, Duration.ofSeconds(1), 2.0, Duration.ofMinutes(5), true, null);

  /// The policy for jobs that set no retry fields: 14 attempts over up to three days, with a
  /// backoff of 1 s, 3 s, 9 s and so on, up to one day. See [#stopsAtNextExecution].
  public static final RetryPolicy DEFAULT =
      new RetryPolicy(14, Duration.ofSeconds(1), 3.0, Duration.ofDays(1), true, null);

  /// Creates a policy that retries the default failures.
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
        false,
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
        untilNext,
        afterShutdown);
  }

  /// Returns a copy for which [#stopsAtNextExecution] holds.
  public RetryPolicy untilNextExecution() {
    return new RetryPolicy(
        maxAttempts,
        initialBackoff,
        multiplier,
        maxBackoff,
        jitter,
        maxAge,
        giveUpAfter,
        on,
        !isDefault(),
        afterShutdown);
  }

  /// Returns whether a recurring job stops retrying when its next execution is due. Jitter then
  /// shortens each backoff by at most half, so that the attempts last until that time.
  public boolean stopsAtNextExecution() {
    return untilNext || isDefault();
  }

  /// Returns the policy for when there is little time: this one, limited to the attempts and the
  /// multiplier of [#SHORT].
  public RetryPolicy shortened() {
    Duration longest = Collections.max(List.of(initialBackoff, SHORT.maxBackoff));
    return new RetryPolicy(
        Math.min(maxAttempts, SHORT.maxAttempts),
        initialBackoff,
        Math.min(multiplier, SHORT.multiplier),
        Collections.min(List.of(maxBackoff, longest)),
        jitter,
        maxAge,
        giveUpAfter,
        RetryOn.DEFAULT,
        false,
        false);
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

  /// Returns the shortest delay that jitter can leave of a backoff. [#stopsAtNextExecution] keeps
  /// half, so that a few short delays can't use up the attempts while the receiver is still down.
  public Duration shortestBackoff(int attempt) {
    long millis = backoff(attempt).toMillis();
    return Duration.ofMillis(!jitter ? millis : stopsAtNextExecution() ? millis / 2 : 0);
  }

  /// Returns the timing for a time limit alone: the default backoffs, with enough attempts to last
  /// that long under any jitter. It has no more than that, because a redelivery ignores `max_age`.
  ///
  /// @param maxBackoff is raised if the attempts would otherwise run out
  public static RetryPolicy lasting(Duration age, Duration maxBackoff, boolean untilNext) {
    Duration needed = Duration.ofMinutes(age.dividedBy(LONGEST_BACKOFFS_PER_AGE).toMinutes() + 1);
    Duration longest =
        Collections.min(List.of(Collections.max(List.of(needed, maxBackoff)), LONGEST_BACKOFF));
    IntFunction<RetryPolicy> withAttempts =
        attempts ->
            new RetryPolicy(
                attempts,
                DEFAULT.initialBackoff,
                DEFAULT.multiplier,
                longest,
                true,
                age,
                null,
                RetryOn.DEFAULT,
                untilNext,
                false);
    RetryPolicy unlimited = withAttempts.apply(MOST_ATTEMPTS);
    int attempts = 1;
    for (Duration left = age; left.isPositive() && attempts < MOST_ATTEMPTS; attempts++) {
      left = left.minus(unlimited.shortestBackoff(attempts));
    }
    return withAttempts.apply(Math.max(attempts, DEFAULT.maxAttempts));
  }

  /// Returns the time for which the attempts should last, or null if only their number is limited.
  public @Nullable Duration timeLimit() {
    return giveUpAfter != null ? giveUpAfter : maxAge;
  }

  /// Returns whether this is a result of [#lasting], for the default or the short policy. With
  /// `giveUpAfter`, such a policy has [#MOST_ATTEMPTS].
  public boolean isLasting() {
    Duration limit = timeLimit();
    return limit != null
        && (isLike(lasting(limit, DEFAULT.maxBackoff, untilNext))
            || isLike(lasting(limit, SHORT.maxBackoff, untilNext)));
  }

  private boolean isLike(RetryPolicy lasting) {
    return hasBackoffsOf(lasting)
        && maxAttempts == (giveUpAfter == null ? lasting.maxAttempts : MOST_ATTEMPTS);
  }

  /// Returns whether `other` has the same backoffs.
  public boolean hasBackoffsOf(RetryPolicy other) {
    return multiplier == other.multiplier
        && jitter == other.jitter
        && initialBackoff.equals(other.initialBackoff)
        && maxBackoff.equals(other.maxBackoff);
  }

  /// Returns whether `other` has the same attempts and backoffs.
  public boolean hasTimingOf(RetryPolicy other) {
    return maxAttempts == other.maxAttempts && hasBackoffsOf(other);
  }

  private boolean hasTimingBelowLimitOf(RetryPolicy other) {
    return maxAttempts == other.maxAttempts
        && multiplier == other.multiplier
        && jitter == other.jitter
        && initialBackoff.equals(other.initialBackoff);
  }

  /// Returns whether the user has chosen at most the time limits and `maxBackoff`.
  public boolean isBasedOnDefault() {
    return (stopsAtNextExecution() && hasTimingBelowLimitOf(DEFAULT))
        || (multiplier == DEFAULT.multiplier && isLasting());
  }

  /// Returns whether the number and timing of attempts are those of [#DEFAULT].
  public boolean isDefault() {
    return timeLimit() == null && hasTimingOf(DEFAULT);
  }
}
