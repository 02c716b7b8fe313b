package io.scheduleddb.web.resource;

import io.scheduleddb.api.JsonBuffer;
import io.scheduleddb.api.job.JobNotifications;
import io.scheduleddb.api.job.KeyOverrides;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.web.json.InvalidFieldException;
import io.scheduleddb.web.json.JsonInput;
import io.scheduleddb.web.json.Scalars;
import java.time.Duration;
import java.util.List;

/// The single definition of every queue setting in the API. Requests, patches and responses use it,
/// and `scripts/generate` generates the matching parts of the OpenAPI file from it. Responses list
/// the fields in this order.
public final class QueueSchema {
  static final String KEY_CONCURRENCY = "key_concurrency";
  static final String KEY_CONCURRENCY_RANGE =
      "must be a whole number from 1 to "
          + Queue.MAX_CONCURRENCY
          + ", or 0 (no limit) with order: fair";

  public static final List<QueueField<?>> FIELDS =
      List.of(
          new QueueField<>("rate", QueueField.RATE, Queue::rate, (it, rate) -> it.rate = rate, ""),
          new QueueField<Integer>(
              "concurrency",
              QueueField.integer(1, Queue.MAX_CONCURRENCY),
              queue -> queue.concurrency() > 0 ? queue.concurrency() : null,
              (it, limit) -> it.concurrency = limit,
              "The maximum number of concurrent calls. Unlimited if omitted"),
          new QueueField<>(
              KEY_CONCURRENCY,
              QueueField.integer(0, Queue.MAX_CONCURRENCY, QueueSchema::keyConcurrency),
              Queue::keyConcurrency,
              (it, limit) -> it.keyConcurrency = limit,
              "The maximum number of concurrent jobs with the same `concurrency_key`. The default is 1. In a fair queue, it is 0, which means no limit"),
          new QueueField<>(
              "key_rate", QueueField.RATE, Queue::keyRate, (it, rate) -> it.keyRate = rate, ""),
          new QueueField<Boolean>(
              "key_backoff",
              QueueField.choice("hold", "release"),
              queue ->
                  queue.keyBackoff() == Queue.KeyBackoff.BY_LIMIT
                      ? null
                      : queue.keyBackoff() == Queue.KeyBackoff.RELEASE,
              (it, releases) ->
                  it.keyBackoff = releases ? Queue.KeyBackoff.RELEASE : Queue.KeyBackoff.HOLD,
              "Whether a job that waits to retry keeps its share of `key_concurrency`. If omitted, a key with a limit of one is held, and any other is released"),
          new QueueField<KeyOverrides>(
              "key_overrides",
              QueueField.KEY_OVERRIDES,
              queue -> queue.keyOverrides().isEmpty() ? null : queue.keyOverrides(),
              (it, overrides) -> it.keyOverrides = overrides,
              "The limits of up to 100 concurrency keys, by key"),
          new QueueField<Boolean>(
              "order",
              QueueField.choice("oldest", "fair"),
              queue -> queue.order().fair() ? true : null,
              (it, fair) -> it.order = new Queue.Order(fair, it.order.strictPriority()),
              "`fair` serves concurrency keys in turn. `oldest` if omitted"),
          new QueueField<Boolean>(
              "strict_priority",
              QueueField.BOOLEAN,
              queue -> queue.order().strictPriority() ? true : null,
              (it, strict) -> it.order = new Queue.Order(it.order.fair(), strict),
              "Whether a higher priority starts first, however long other jobs have waited"),
          new QueueField<>(
              "keep_completed",
              QueueField.duration(Duration.ofMinutes(1), Duration.ofDays(3_650)),
              Queue::keepCompleted,
              (it, period) -> it.keepCompleted = period,
              "How long successful jobs are kept, from 1 minute to the retention of the cluster"),
          new QueueField<>(
              "oauth2", QueueField.OAUTH, Queue::oauth, (it, client) -> it.oauth = client, ""),
          new QueueField<>(
              "signing_secret",
              QueueField.NAME,
              Queue::signingSecret,
              (it, name) -> it.signingSecret = name,
              "The name of the secret that signs the calls of jobs that don't set their own"),
          new QueueField<>(
              "on_failure",
              QueueField.notification(true),
              queue -> queue.notifications().onFailure(),
              (it, rule) ->
                  it.notifications = JobNotifications.of(rule, it.notifications.onSuccess()),
              ""),
          new QueueField<>(
              "on_success",
              QueueField.notification(false),
              queue -> queue.notifications().onSuccess(),
              (it, rule) ->
                  it.notifications = JobNotifications.of(it.notifications.onFailure(), rule),
              ""));

  private QueueSchema() {}

  /// Writes the settings of a queue as members of an object, without its name and pause.
  public static JsonBuffer write(Queue queue, JsonBuffer out) {
    FIELDS.forEach(field -> field.write(queue, out));
    return out;
  }

  private static int keyConcurrency(JsonInput in) {
    try {
      return (int) Scalars.integer(in, 0, Queue.MAX_CONCURRENCY);
    } catch (InvalidFieldException _) {
      throw new InvalidFieldException(KEY_CONCURRENCY_RANGE);
    }
  }
}
