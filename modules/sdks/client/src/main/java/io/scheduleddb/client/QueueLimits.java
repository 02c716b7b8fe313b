package io.scheduleddb.client;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The limits of a queue. A limit that is not set does not apply.
 *
 * <pre>{@code
 * client.queues().set("mail", new QueueLimits().rate(100, Duration.ofMinutes(1)).concurrency(10));
 * }</pre>
 *
 * <p>This class is mutable: each setter returns the same instance.
 */
public final class QueueLimits {
  private static final String KEY_OVERRIDES = "key_overrides";

  private final Map<String, @Nullable Object> fields = new LinkedHashMap<>();

  /** Creates settings without limits. */
  public QueueLimits() {}

  /** Limits the rate to {@code starts} calls in each period {@code per}, spread evenly. */
  public QueueLimits rate(int starts, Duration per) {
    return set("rate", Map.of("starts", starts, "per", per.toString()));
  }

  /** Like {@link #rate(int, Duration)}, but an idle queue can start {@code burst} jobs at once. */
  public QueueLimits rate(int starts, Duration per, int burst) {
    return set("rate", Map.of("starts", starts, "per", per.toString(), "burst", burst));
  }

  /** Limits each concurrency key to {@code starts} jobs in each period {@code per}. */
  public QueueLimits keyRate(int starts, Duration per) {
    return set("key_rate", Map.of("starts", starts, "per", per.toString()));
  }

  /** Like {@link #keyRate(int, Duration)}, but an idle key can start {@code burst} jobs at once. */
  public QueueLimits keyRate(int starts, Duration per, int burst) {
    return set("key_rate", Map.of("starts", starts, "per", per.toString(), "burst", burst));
  }

  /**
   * Serves concurrency keys in turn. A key then has no limit unless {@link #keyConcurrency(int)} is
   * set.
   */
  public QueueLimits fair() {
    return set("order", "fair");
  }

  /** Starts a higher priority first, however long the other jobs have waited. */
  public QueueLimits strictPriority() {
    return set("strict_priority", true);
  }

  /** Sets how long successful jobs are kept, from one minute to the cluster's retention. */
  public QueueLimits keepCompleted(Duration period) {
    return set("keep_completed", period.toString());
  }

  /** Sets the maximum number of concurrent calls. */
  public QueueLimits concurrency(int calls) {
    return set("concurrency", calls);
  }

  /**
   * Sets how many jobs with the same concurrency key may run concurrently. The default is 1, and no
   * limit in a {@link #fair} queue.
   */
  public QueueLimits keyConcurrency(int jobs) {
    return set("key_concurrency", jobs);
  }

  /**
   * Lets a key's other jobs run while one of them waits to retry, even if the key's limit is one.
   * Keys then promise no order. It needs a {@link #fair} queue.
   */
  public QueueLimits releaseKeyInBackoff() {
    return set("key_backoff", "release");
  }

  /**
   * Overrides {@link #keyConcurrency(int)} for one key. Up to 100 keys can have overrides.
   *
   * <pre>{@code
   * client.queues().update("crm", new QueueLimits().keyConcurrency("acme", 20));
   * }</pre>
   */
  public QueueLimits keyConcurrency(String key, int jobs) {
    return override(key, "concurrency", jobs);
  }

  /** Overrides {@link #keyRate(int, Duration)} for one key. */
  public QueueLimits keyRate(String key, int starts, Duration per) {
    return override(key, "rate", Map.of("starts", starts, "per", per.toString()));
  }

  /** Like {@link #keyRate(String, int, Duration)}, with a {@code burst}. */
  public QueueLimits keyRate(String key, int starts, Duration per, int burst) {
    return override(key, "rate", Map.of("starts", starts, "per", per.toString(), "burst", burst));
  }

  /** Removes a key's overrides in an {@link Queues#update update}, so the queue's limits apply. */
  public QueueLimits removeKeyOverride(String key) {
    return set(KEY_OVERRIDES, with(fields.get(KEY_OVERRIDES), key, null));
  }

  private QueueLimits override(String key, String limit, Object value) {
    Object all = fields.get(KEY_OVERRIDES);
    Object own = all instanceof Map<?, ?> byKey ? byKey.get(key) : null;
    return set(KEY_OVERRIDES, with(all, key, with(own, limit, value)));
  }

  /** Returns a copy of a JSON object, which may be null, with one member changed. */
  private static Map<Object, @Nullable Object> with(
      @Nullable Object object, String name, @Nullable Object value) {
    Map<Object, @Nullable Object> copy = new LinkedHashMap<>();
    if (object instanceof Map<?, ?> members) {
      members.forEach(copy::put);
    }
    copy.put(name, value);
    return copy;
  }

  /**
   * Sets the name of the secret that signs calls for jobs without a signing secret of their own.
   */
  public QueueLimits signingSecret(String name) {
    return set("signing_secret", name);
  }

  /** Sets the {@code on_failure} rule for the queue's jobs. A job's own rule takes precedence. */
  public QueueLimits onFailure(NotificationRule rule) {
    return set("on_failure", rule.fields(true));
  }

  /** Sets the {@code on_success} rule for the queue's jobs. A job's own rule takes precedence. */
  public QueueLimits onSuccess(NotificationRule rule) {
    return set("on_success", rule.fields(false));
  }

  /**
   * Sends an OAuth 2.0 access token with the calls of jobs that have no credentials of their own.
   *
   * @param origin the only scheme, host and port that get the token, such as {@code
   *     https://api.example.com}
   */
  public QueueLimits oauth2(String origin, OAuth2Credentials credentials) {
    return set("oauth2", credentials.with("origin", origin).fields());
  }

  /** Sets any other field of the queue. */
  public QueueLimits set(String name, @Nullable Object value) {
    fields.put(name, value);
    return this;
  }

  void apply(ApiRequest request) {
    request.body(fields);
  }
}
