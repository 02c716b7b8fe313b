package io.scheduleddb.api.job;

import io.scheduleddb.api.Invariant;
import java.time.Duration;
import java.util.function.Consumer;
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
/// @param keyBackoff whether an execution keeps its share of `keyConcurrency` between attempts
/// @param keyOverrides the keys that have their own limits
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
    @Nullable Duration keepCompleted,
    KeyBackoff keyBackoff,
    KeyOverrides keyOverrides) {
  /// The maximum value of `concurrency` and `keyConcurrency`.
  public static final int MAX_CONCURRENCY = 1_000;

  public Queue {
    Invariant.check(concurrency >= 0 && concurrency <= MAX_CONCURRENCY, "concurrency", concurrency);
    Invariant.check(
        keyConcurrency >= (order.fair() ? 0 : 1) && keyConcurrency <= MAX_CONCURRENCY,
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
        name,
        rate,
        concurrency,
        keyConcurrency,
        paused,
        reason,
        null,
        JobNotifications.NONE,
        null,
        Order.OLDEST,
        null,
        null,
        KeyBackoff.BY_LIMIT,
        KeyOverrides.NONE);
  }

  /// What an execution does with its share of a limited concurrency key while it is in a backoff.
  public enum KeyBackoff {
    /// It keeps a key with a limit of one, and frees its share of any other.
    BY_LIMIT,
    /// It keeps the share, so that later executions can't overtake it.
    HOLD,
    /// It frees the share. Keys then promise no order.
    RELEASE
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

  /// Returns the maximum number of concurrent executions with a key; 0 for no limit. Every rule
  /// about a key depends on this, and not on [#keyConcurrency].
  public int concurrencyOf(@Nullable String key) {
    KeyOverrides.Limits own = keyOverrides.of(key);
    return own == null || own.concurrency() == 0 ? keyConcurrency : own.concurrency();
  }

  /// Returns the rate limit of a key, or null if it has none.
  public @Nullable Rate rateOf(@Nullable String key) {
    KeyOverrides.Limits own = keyOverrides.of(key);
    return own == null || own.rate() == null ? keyRate : own.rate();
  }

  /// Returns whether an execution in a backoff frees a key, unless its job has `hold_key: true`.
  public boolean releasesKey(@Nullable String key) {
    return switch (keyBackoff) {
      case BY_LIMIT -> concurrencyOf(key) > 1;
      case HOLD -> false;
      case RELEASE -> true;
    };
  }

  /// Returns whether the executions with a key run in order, so that a failing one blocks others.
  public boolean ordersKey(@Nullable String key) {
    return concurrencyOf(key) > 0 && !releasesKey(key);
  }

  /// Returns whether a key is held until the outcome, unless a job has `hold_key: false`.
  public boolean isExclusive(@Nullable String key) {
    return concurrencyOf(key) == 1 && !releasesKey(key);
  }

  /// Returns whether an execution with a key keeps its share between attempts.
  ///
  /// @param holdsKey whether its job has `hold_key: true`
  public boolean keepsKeyInBackoff(String key, boolean holdsKey) {
    return holdsKey ? concurrencyOf(key) > 0 : ordersKey(key);
  }

  /// Returns whether the queue can make an execution wait.
  public boolean isLimited() {
    return limitsStarts() || reorders();
  }

  /// Returns whether even the execution at the front of the queue may have to wait.
  public boolean limitsStarts() {
    return paused || rate != null || concurrency > 0;
  }

  /// Returns whether a key has at most one execution among those that can start next. Only such a
  /// key can be held without its queue.
  public boolean takesTurns(@Nullable String key) {
    return order.fair() || rateOf(key) != null;
  }

  /// Returns whether executions start in any other than the default order.
  public boolean reorders() {
    return order.fair() || keyRate != null || order.strictPriority();
  }

  /// Returns a paused or resumed copy.
  public Queue paused(boolean paused, @Nullable String reason) {
    return copy(it -> {
      it.paused = paused;
      it.reason = reason;
    });
  }

  /// The mutable fields of a copy; see [#copy].
  public final class Changes {
    public @Nullable Rate rate = Queue.this.rate;
    public int concurrency = Queue.this.concurrency;
    public int keyConcurrency = Queue.this.keyConcurrency;
    public boolean paused = Queue.this.paused;
    public @Nullable String reason = Queue.this.reason;
    public @Nullable String signingSecret = Queue.this.signingSecret;
    public JobNotifications notifications = Queue.this.notifications;
    public @Nullable OAuthClient oauth = Queue.this.oauth;
    public Order order = Queue.this.order;
    public @Nullable Rate keyRate = Queue.this.keyRate;
    public @Nullable Duration keepCompleted = Queue.this.keepCompleted;
    public KeyBackoff keyBackoff = Queue.this.keyBackoff;
    public KeyOverrides keyOverrides = Queue.this.keyOverrides;

    private Changes() {}
  }

  /// Returns a copy with the fields that `change` assigns. All other fields keep their values.
  public Queue copy(Consumer<Changes> change) {
    Changes it = new Changes();
    change.accept(it);
    return new Queue(
        name,
        it.rate,
        it.concurrency,
        it.keyConcurrency,
        it.paused,
        it.reason,
        it.signingSecret,
        it.notifications,
        it.oauth,
        it.order,
        it.keyRate,
        it.keepCompleted,
        it.keyBackoff,
        it.keyOverrides);
  }
}
