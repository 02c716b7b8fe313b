package io.scheduleddb.api.store;

import io.scheduleddb.api.access.ApiKey;
import io.scheduleddb.api.codec.ApiKeyCodec;
import io.scheduleddb.api.codec.KeyOverridesCodec;
import io.scheduleddb.api.codec.SecretCodec;
import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.NotificationRule;
import io.scheduleddb.api.job.OAuthClient;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.schedule.Calendar;
import io.scheduleddb.api.schedule.Exclusions;
import io.scheduleddb.api.schema.JobSpecCodec;
import io.scheduleddb.api.secret.Secret;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/// The logical size of stored data, in bytes: its encoded content plus a fixed amount for its row
/// and index entries.
///
/// Sizes depend only on the content, never on pages or files, so every replica computes the same
/// [Usage] and makes the same quota decisions. Stores persist the totals, so changing how a size is
/// computed requires a new log format and a schema migration that recomputes the totals.
public final class StoredSize {
  /// The fixed size of a job.
  public static final int JOB = 200;

  /// The fixed size of an outcome.
  public static final int OUTCOME = 50;

  /// The fixed size of an attempt.
  public static final int ATTEMPT = 70;

  /// The fixed size of a predecessor's result or a trigger's payload.
  public static final int INPUT = 40;

  /// The fixed size of a calendar, secret, queue or API key.
  public static final int RESOURCE = 100;

  private StoredSize() {}

  public static long of(JobSpec spec) {
    return JOB + (long) JobSpecCodec.bytes(spec).length;
  }

  public static long of(Attempt attempt) {
    return ATTEMPT + utf8(attempt.result().excerpt()) + utf8(attempt.result().errorMessage());
  }

  public static long of(Calendar calendar) {
    return ofCalendar(calendar.name(), calendar.exclusions(), calendar.description());
  }

  public static long of(Secret secret) {
    return RESOURCE + (long) SecretCodec.toBytes(secret).length;
  }

  /// Returns the size of a queue. The pause and its reason aren't counted, so that a quota never
  /// prevents pausing a queue.
  public static long of(Queue queue) {
    byte[] overrides = KeyOverridesCodec.toBytes(queue.keyOverrides());
    return RESOURCE
        + (overrides == null ? 0L : overrides.length)
        + utf8(queue.name())
        + utf8(queue.signingSecret())
        + utf8(OAuthClient.textOrNull(queue.oauth()))
        + destination(queue.notifications().onFailure())
        + destination(queue.notifications().onSuccess());
  }

  public static long of(TurnStore.KeyLimit limit) {
    return INPUT + 2 * (utf8(limit.queue()) + utf8(limit.key()));
  }

  public static long of(ApiKey key) {
    return RESOURCE + (long) ApiKeyCodec.toBytes(key).length;
  }

  public static long ofCalendar(String name, Exclusions exclusions, @Nullable String description) {
    return RESOURCE + utf8(name) + utf8(exclusions.text()) + utf8(description);
  }

  public static long ofInput(String name, @Nullable String content) {
    return INPUT + utf8(name) + utf8(content);
  }

  public static long ofOutcome(@Nullable String reason) {
    return OUTCOME + utf8(reason);
  }

  private static long destination(@Nullable NotificationRule rule) {
    return rule == null || rule.destination() == null ? 0 : utf8(rule.destination().text());
  }

  private static long utf8(@Nullable String text) {
    return text == null ? 0 : text.getBytes(StandardCharsets.UTF_8).length;
  }
}
