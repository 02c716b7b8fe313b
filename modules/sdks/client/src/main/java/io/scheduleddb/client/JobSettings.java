package io.scheduleddb.client;

import io.scheduleddb.client.json.JsonReader;
import io.scheduleddb.client.json.JsonWriter;
import java.lang.reflect.Type;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The job fields that a request can set. Methods are named after the API's fields: {@link
 * #webhookUrl} sets {@code webhook_url}. The manual's job field reference gives each field's
 * meaning and default. Use {@link #set} for fields that have no method in this release.
 *
 * <p>This class is mutable: each setter returns the same instance.
 *
 * @param <T> {@link NewJob} or {@link JobChange}
 */
public abstract class JobSettings<T extends JobSettings<T>> {
  private final Map<String, @Nullable Object> fields = new LinkedHashMap<>();

  /** Whether the payload was given as JSON, in which case no codec may change it. */
  private boolean isPayloadJson;

  /** The type that a task declares for the payload. */
  private @Nullable Type payloadType;

  JobSettings() {}

  abstract T self();

  /**
   * Sets any field.
   *
   * @param name the field's name in the API, such as {@code dst_gap}
   * @param value a map or {@link JsonObject}, a list, a string, a number, a boolean, or null
   */
  public T set(String name, @Nullable Object value) {
    fields.put(name, value instanceof JsonObject json ? json.asMap() : value);
    if (name.equals("payload")) {
      isPayloadJson = value instanceof JsonObject;
      payloadType = null;
    }
    return self();
  }

  /** Adds an entry to a field whose value is an object. */
  private T put(String name, String key, String value) {
    Map<String, @Nullable Object> all = new LinkedHashMap<>();
    if (fields.get(name) instanceof Map<?, ?> before) {
      before.forEach((each, existing) -> all.put(String.valueOf(each), existing));
    }
    all.put(key, value);
    return set(name, all);
  }

  Map<String, @Nullable Object> fields() {
    return fields;
  }

  /** Returns the fields, with the payload converted by a codec. */
  Map<String, @Nullable Object> fields(PayloadCodec codec) {
    Object payload = fields.get("payload");
    if (payload == null || isPayloadJson || (codec instanceof PlainCodec && payloadType == null)) {
      return fields;
    }
    Map<String, @Nullable Object> converted = new LinkedHashMap<>(fields);
    converted.put(
        "payload",
        payloadType == null
            ? Payloads.encode(payload, codec)
            : Payloads.encodeChecked(payload, payloadType, codec));
    return converted;
  }

  T payload(Object value, Type type) {
    payload(value);
    payloadType = type;
    return self();
  }

  static String text(ZoneId zone) {
    return zone.equals(ZoneOffset.UTC) ? "UTC" : zone.getId();
  }

  /** Sets the display name, which appears in lists and can be searched. */
  public T name(String name) {
    return set("name", name);
  }

  /** Sets a description of up to 1,024 characters. */
  public T description(String text) {
    return set("description", text);
  }

  /** Sets the URL to call. A job without a URL makes no call. */
  public T webhookUrl(String url) {
    return set("webhook_url", url);
  }

  /** Has a {@link Worker} of the job's {@link #queue} run the job, instead of calling a URL. */
  public T handler(String name) {
    return set("handler", name);
  }

  /** Makes a 202 response open a lease, which the receiver ends with a report. */
  public T completeByCallback() {
    return set("completion", "callback");
  }

  /** Sets the longest time that one lease lasts, up to 30 days. The default is one hour. */
  public T workTimeout(Duration timeout) {
    return set("work_timeout", timeout.toString());
  }

  /** Sets the time without a heartbeat after which a lease expires. */
  public T heartbeatTimeout(Duration timeout) {
    return set("heartbeat_timeout", timeout.toString());
  }

  /** Sets the outcomes of its predecessors with which a dependent job runs. */
  public T afterOutcome(AfterOutcome outcome) {
    return set("after_outcome", EnumNames.of(outcome));
  }

  /** Sets the HTTP method of the calls. The default is {@code POST}. */
  public T webhookMethod(String method) {
    return set("webhook_method", method);
  }

  /** Adds a header to the calls. */
  public T webhookHeader(String name, String value) {
    return put("webhook_headers", name, value);
  }

  /** Sends the payload as the whole body, without the envelope that identifies the job. */
  public T payloadOnly() {
    return set("webhook_body", "raw");
  }

  /**
   * Sets the payload that the receiver gets.
   *
   * @param value a map or {@link JsonObject}, a list, a string, a number, a boolean, or null; or
   *     any object that the client's {@link PayloadCodec} can convert
   */
  public T payload(@Nullable Object value) {
    return set("payload", value);
  }

  /**
   * Sets the payload from JSON text. Numbers keep their full precision.
   *
   * @throws IllegalArgumentException if the text is not valid JSON
   */
  public T payloadJson(String json) {
    payload(JsonReader.read(json));
    isPayloadJson = true;
    return self();
  }

  /**
   * Sets a request body that is sent byte for byte, instead of a JSON payload. Its content type is
   * {@code application/octet-stream} unless {@link #webhookHeader} sets another.
   *
   * @param body at most 262,144 bytes
   */
  public T payloadBytes(byte[] body) {
    return set("payload_base64", Base64.getEncoder().encodeToString(body));
  }

  /** Sets the name of the stored secret that signs the calls. */
  public T signingSecret(String name) {
    return set("signing_secret", name);
  }

  /** Sends an OAuth 2.0 access token with each call. The server fetches and renews it. */
  public T oauth2(OAuth2Credentials credentials) {
    return set("oauth2", credentials.fields());
  }

  /** Sends an OpenID Connect token for this audience with each call. */
  public T oidcAudience(String audience) {
    return set("oidc_audience", audience);
  }

  /** Sets the timeout for each attempt. The default is 30 seconds. */
  public T timeout(Duration timeout) {
    return set("timeout", timeout.toString());
  }

  /** Sets the retry policy. By default, failed calls are retried for up to three days. */
  public T retry(RetryPolicy policy) {
    return set("retry", policy.fields());
  }

  /** Sets the URL that is notified when the job fails and when it recovers. */
  public T onFailure(String url) {
    return set("on_failure", url);
  }

  /**
   * Sets the URL that is notified when the job fails repeatedly and when it recovers.
   *
   * @param after the number of consecutive failed executions that triggers the notification
   */
  public T onFailure(String url, int after) {
    return set("on_failure", Map.of("url", url, "after", after));
  }

  /** Sets the rule for notifications about failures and recoveries. */
  public T onFailure(NotificationRule rule) {
    return set("on_failure", rule.fields(true));
  }

  /** Sets the rule for notifications about completed executions. */
  public T onSuccess(NotificationRule rule) {
    return set("on_success", rule.fields(false));
  }

  /** Sets the URL that is notified whenever an execution completes. */
  public T onSuccess(String url) {
    return set("on_success", url);
  }

  /** Pauses a recurring job after this many consecutive failed executions. */
  public T pauseAfterFailures(int failures) {
    return set("pause_after_failures", failures);
  }

  /**
   * Selects at-most-once delivery: an attempt is retried only if no byte of its request was sent.
   */
  public T atMostOnce() {
    return set("delivery", "at_most_once");
  }

  /** Puts the job in a queue, whose limits then apply to it. */
  public T queue(String name) {
    return set("queue", name);
  }

  /** Sets the job's priority within its queue, from 0 to 9. The default is 5. */
  public T priority(int priority) {
    return set("priority", priority);
  }

  /** Sets the concurrency key. By default, jobs in one queue that share a key run one at a time. */
  public T concurrencyKey(String key) {
    return set("concurrency_key", key);
  }

  /**
   * Sets whether an execution keeps its {@link #concurrencyKey} while it sleeps or waits, and lends
   * it to its own descendants. By default, it keeps a key with a limit of one. With false, it
   * releases the key during waits. With true, it also keeps its share of a higher limit.
   */
  public T holdKey(boolean holds) {
    return set("hold_key", holds);
  }

  /**
   * Allows one unfinished job with this key in the namespace. Creating another returns the stored
   * job; see {@link Job#isDuplicate}. Only for one-time jobs without predecessors.
   */
  public T uniqueKey(String key) {
    return set("unique_key", key);
  }

  /** Keeps the {@link #uniqueKey} for at least this long after the job's creation. */
  public T uniqueFor(Duration window) {
    return set("unique_for", window.toString());
  }

  /** Sets when the job frees its {@link #uniqueKey}. */
  public T uniqueRelease(UniqueRelease release) {
    return set("unique_release", EnumNames.of(release));
  }

  /** Adds a label, which filters can match. */
  public T label(String key, String value) {
    return put("labels", key, value);
  }

  /** Sets the earliest time at which the job can be due. */
  public T startDate(Instant start) {
    return set("start_date", start.toString());
  }

  /** Sets the latest time at which the job can be due. */
  public T lastDate(Instant last) {
    return set("last_date", last.toString());
  }

  /** Limits the total number of scheduled executions. */
  public T maxOccurrences(long count) {
    return set("max_occurrences", count);
  }

  /** Excludes the dates and periods of these calendars from the schedule. */
  public T excludeCalendars(String... names) {
    return set("exclude_calendars", List.of(names));
  }

  /** Moves an excluded time to the next day that allows it, instead of skipping it. */
  public T moveExcludedToNextDay() {
    return set("exclude_policy", "next_day");
  }

  /**
   * Moves an excluded time to the same local time on the previous day that allows it, instead of
   * skipping it.
   */
  public T moveExcludedToPreviousDay() {
    return set("exclude_policy", "previous_day");
  }

  /** Sets how scheduled times that passed during an outage are handled. */
  public T misfirePolicy(MisfirePolicy policy) {
    return set("misfire_policy", EnumNames.of(policy));
  }

  /** Sets the maximum age of a misfire. Older misfires are recorded as missed, not delivered. */
  public T misfireMaxAge(Duration age) {
    return set("misfire_max_age", age.toString());
  }

  /** Sets what happens when the job is due while its previous execution is still open. */
  public T overlapPolicy(OverlapPolicy policy) {
    return set("overlap_policy", EnumNames.of(policy));
  }

  /** Spreads the calls of jobs that are due at the same time over this duration. */
  public T jitter(Duration span) {
    return set("jitter", span.toString());
  }

  /** Returns the settings as JSON. */
  @Override
  public String toString() {
    try {
      return JsonWriter.write(fields);
    } catch (IllegalArgumentException needsCodec) {
      Map<String, @Nullable Object> shown = new LinkedHashMap<>(fields);
      shown.computeIfPresent("payload", (name, payload) -> payload.toString());
      return JsonWriter.write(shown);
    }
  }

  final T schedule(Map<String, String> schedule) {
    schedule.forEach((name, value) -> set(name, Objects.requireNonNull(value)));
    return self();
  }
}
