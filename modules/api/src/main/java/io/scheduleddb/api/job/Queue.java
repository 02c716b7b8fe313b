package io.scheduleddb.api.job;

import io.scheduleddb.api.Invariant;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// The settings of a queue. A queue without settings has no limits.
///
/// @param rate the rate limit, or null for none
/// @param concurrency the maximum number of calls in flight; 0 for no limit
/// @param keyConcurrency the maximum number of jobs with the same key that run concurrently. This
///   is a setting of the queue, so that jobs can't specify conflicting values. In a fair queue, it
///   can be 0 for no limit.
/// @param paused whether new calls are blocked until the queue is resumed
/// @param reason the user's reason for the latest pause, or null
/// @param signingSecret the name of the secret that signs its jobs' calls, or null
/// @param notifications the notification rules for its jobs
/// @param oauth the credentials for its jobs' access tokens, or null
/// @param keyRate the rate limit of each concurrency key, or null for none
/// @param keepCompleted how long its successful executions are kept; null for the cluster's
///   retention
public record Queue(
    String name,
    @Nullable Rate rate,
    int concurrency,
    int keyConcurrency,
    boolean paused,
    @Nullable String reason,
    @Nullable String signingSecret,
    JobNotifications notifications,
    @Nullable OAuthClient oauth,
    Order order,
    @Nullable Rate keyRate,
    @Nullable Duration keepCompleted) {
  /// The maximum value of `concurrency` and `keyConcurrency`.
  public static final int MAX_CONCURRENCY = 1_000;

  public Queue {
    Invariant.check(concurrency >= 0 && concurrency <= MAX_CONCURRENCY, "concurrency", concurrency);
    Invariant.check(
        keyConcurrency >= (order.fair() ? 0 : 1) && keyConcurrency <= MAX_CONCURRENCY,
        "key concurrency",
        keyConcurrency);
  }

  /// Creates a queue with only the settings of release 1.1.
  public Queue(
      String name,
      @Nullable Rate rate,
      int concurrency,
      int keyConcurrency,
      boolean paused,
      @Nullable String reason,
      @Nullable String signingSecret,
      JobNotifications notifications,
      @Nullable OAuthClient oauth) {
    this(
        name,
        rate,
        concurrency,
        keyConcurrency,
        paused,
        reason,
        signingSecret,
        notifications,
        oauth,
        Order.OLDEST,
        null,
        null);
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

  /// The order in which waiting executions start.
  ///
  /// @param fair whether concurrency keys take turns
  /// @param strictPriority whether a higher priority starts first, however long the others have
  ///   waited
  public record Order(boolean fair, boolean strictPriority) {
    public static final Order OLDEST = new Order(false, false);
  }

  /// A rate limit of `starts` calls per `period`.
  ///
  /// @param burst how many calls can start at once after an idle period; 0 spaces them evenly
  public record Rate(int starts, Duration period, int burst) {
    public Rate(int starts, Duration period) {
      this(starts, period, 0);
    }

    public Rate {
      Invariant.check(burst >= 0, "burst of a rate", burst);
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
    return limitsStarts() || reorders();
  }

  /// Returns whether even the execution at the front of the queue may have to wait.
  public boolean limitsStarts() {
    return paused || rate != null || concurrency > 0;
  }

  /// Returns whether each key has at most one execution among those that can start next.
  public boolean takesTurns() {
    return order.fair() || keyRate != null;
  }

  /// Returns whether executions start in any other than the default order.
  public boolean reorders() {
    return takesTurns() || order.strictPriority();
  }

  /// Returns whether the queue has a setting that release 1.1 lacks.
  public boolean isNewerThanRelease11() {
    return reorders() || keepCompleted != null || (rate != null && rate.burst() > 0);
  }

  /// Returns a copy with another rate limit.
  public Queue withRate(Rate other) {
    return new Queue(
        name,
        other,
        concurrency,
        keyConcurrency,
        paused,
        reason,
        signingSecret,
        notifications,
        oauth,
        order,
        keyRate,
        keepCompleted);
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
        oauth,
        order,
        keyRate,
        keepCompleted);
  }
}
