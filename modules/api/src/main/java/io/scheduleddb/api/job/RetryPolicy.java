package io.scheduleddb.api.job;

import io.scheduleddb.api.DurationText;
import io.scheduleddb.api.Invariant;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Defines how failed attempts are retried. The backoff after attempt n is `initialBackoff *
/// multiplier^(n-1)`, capped at `maxBackoff`.
///
/// @param maxAttempts the total number of attempts, 1 to 100
/// @param jitter whether the delay is chosen at random between zero and the backoff ("full
///   jitter"), so that calls that failed together aren't retried together
/// @param maxAge the maximum time from the scheduled time to the start of a retry; null for no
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
    RetryOn on,
    boolean untilNext,
    boolean afterShutdown) {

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
        RetryOn.DEFAULT,
        false,
        false);
  }

  public RetryPolicy {
    Invariant.check(maxAttempts >= 1 && maxAttempts <= 100, "max_attempts", maxAttempts);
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
        maxAge);
  }

  /// Returns the backoff after an attempt, before jitter.
  public Duration backoff(int attempt) {
    double millis = (double) initialBackoff.toMillis() * Math.pow(multiplier, attempt - 1);
    return Duration.ofMillis((long) Math.min(millis, (double) maxBackoff.toMillis()));
  }

  /// Returns the sum of all backoffs, before jitter and regardless of `maxAge`.
  public Duration totalBackoff() {
    Duration total = Duration.ZERO;
    for (int attempt = 1; attempt < maxAttempts; attempt++) {
      total = total.plus(backoff(attempt));
    }
    return total;
  }

  /// Returns the policy in words, such as `5 attempts over 15 seconds`. The dashboard has a copy of
  /// this rule in `retry-text.js`.
  ///
  /// @param hasNextExecution whether the job has further scheduled times that can end its retries
  public String summary(boolean hasNextExecution) {
    if (maxAttempts == 1 || on.causes().isEmpty()) {
      return "1 attempt, without retries";
    }
    Duration total = totalBackoff();
    String attempts =
        maxAge != null && maxAge.compareTo(total) < 0
            ? "up to " + maxAttempts + " attempts within " + DurationText.approximate(maxAge)
            : maxAttempts + " attempts over " + DurationText.approximate(total);
    return attempts
        + (hasNextExecution && stopsAtNextExecution() ? ", or until the next scheduled time" : "")
        + (on.causes().contains(RetryOn.USUAL)
            ? ""
            : ", only on " + String.join(" or ", on.causes()));
  }

  /// Returns [#summary(boolean)] for a job with this delivery guarantee.
  public String summary(boolean hasNextExecution, Policies.Guarantee delivery) {
    boolean isLimited =
        delivery == Policies.Guarantee.AT_MOST_ONCE && maxAttempts > 1 && !on.causes().isEmpty();
    return summary(hasNextExecution) + (isLimited ? ", but only while nothing has been sent" : "");
  }

  /// Returns whether this is [#DEFAULT], apart from `maxAge` and `maxBackoff`.
  public boolean isBasedOnDefault() {
    return stopsAtNextExecution()
        && maxAttempts == DEFAULT.maxAttempts
        && multiplier == DEFAULT.multiplier
        && jitter == DEFAULT.jitter
        && initialBackoff.equals(DEFAULT.initialBackoff);
  }

  /// Returns whether the number and timing of attempts are those of [#DEFAULT].
  public boolean isDefault() {
    // This runs before every call, so compare the fields instead of allocating a copy.
    return maxAttempts == DEFAULT.maxAttempts
        && multiplier == DEFAULT.multiplier
        && jitter == DEFAULT.jitter
        && maxAge == null
        && initialBackoff.equals(DEFAULT.initialBackoff)
        && maxBackoff.equals(DEFAULT.maxBackoff);
  }
}
