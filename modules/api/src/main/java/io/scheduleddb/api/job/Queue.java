package io.scheduleddb.api.job;

import io.scheduleddb.api.Invariant;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// The settings of a queue. A queue without settings has no limits.
///
/// @param rate the rate limit, or null for none
/// @param concurrency the maximum number of calls in flight; 0 for no limit
/// @param keyConcurrency the maximum number of jobs with the same key that run concurrently. This
///   is a setting of the queue, so that jobs can't specify conflicting values.
/// @param paused whether new calls are blocked until the queue is resumed
/// @param reason the user's reason for the latest pause, or null
/// @param signingSecret the name of the secret that signs its jobs' calls, or null
/// @param notifications the notification rules for its jobs
/// @param oauth the credentials for its jobs' access tokens, or null
public record Queue(
    String name,
    @Nullable Rate rate,
    int concurrency,
    int keyConcurrency,
    boolean paused,
    @Nullable String reason,
    @Nullable String signingSecret,
    JobNotifications notifications,
    @Nullable OAuthClient oauth) {
  /// The maximum value of `concurrency` and `keyConcurrency`.
  public static final int MAX_CONCURRENCY = 1_000;

  public Queue {
    Invariant.check(concurrency >= 0 && concurrency <= MAX_CONCURRENCY, "concurrency", concurrency);
    Invariant.check(
        keyConcurrency >= 1 && keyConcurrency <= MAX_CONCURRENCY,
        "key concurrency",
        keyConcurrency);
  }

  /// Creates a queue with no signing secret and no notification rules.
  public Queue(
      String name,
      @Nullable Rate rate,
      int concurrency,
      int keyConcurrency,
      boolean paused,
      @Nullable String reason) {
    this(
        name, rate, concurrency, keyConcurrency, paused, reason, null, JobNotifications.NONE, null);
  }

  /// A rate limit of `starts` calls per `period`, evenly spaced.
  public record Rate(int starts, Duration period) {
    public Rate {
      Invariant.check(starts >= 1, "starts of a rate", starts);
      Invariant.check(period.toMillis() >= 1, "period of a rate", period);
    }

    /// Returns the time between consecutive starts.
    public Duration gap() {
      return period.dividedBy(starts);
    }
  }

  /// Returns a queue with default settings.
  public static Queue unlimited(String name) {
    return new Queue(name, null, 0, 1, false, null);
  }

  /// Returns whether the queue can make an execution wait.
  public boolean isLimited() {
    return paused || rate != null || concurrency > 0;
  }

  /// Returns a paused or resumed copy.
  public Queue paused(boolean paused, @Nullable String reason) {
    return new Queue(
        name,
        rate,
        concurrency,
        keyConcurrency,
        paused,
        reason,
        signingSecret,
        notifications,
        oauth);
  }
}
