package io.scheduleddb.client;

import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A job as stored on the server. {@link #json()} provides the fields that have no accessor. */
public final class Job extends ApiObject {
  private final boolean wasCreated;

  /** Creates a job from the JSON that the API returns. Use this to test code that accepts jobs. */
  public Job(JsonObject json) {
    this(json, 200);
  }

  Job(JsonObject json, long httpStatus) {
    super(json);
    wasCreated = httpStatus == 201;
  }

  /**
   * Returns whether the call of {@link Jobs#create} that returned this job has created it. If not,
   * a job with the same ID, idempotency key or unique key existed.
   */
  public boolean wasCreated() {
    return wasCreated;
  }

  /** Returns whether {@link Jobs#create} returned this job because it holds the unique key. */
  public boolean isDuplicate() {
    return Boolean.TRUE.equals(json().value("duplicate"));
  }

  /** Returns the job's unique key, if any. */
  public Optional<String> uniqueKey() {
    return json().string("unique_key");
  }

  /** Returns the job's ID, which is unique within its namespace. */
  public String id() {
    return requiredString("id");
  }

  /** Returns the job's namespace. */
  public String namespace() {
    return json().string("namespace").orElse(ScheduledDbClient.DEFAULT);
  }

  /** Returns the display name, if any. */
  public Optional<String> name() {
    return json().string("name");
  }

  /** Returns the job's status. */
  public JobStatus status() {
    return EnumNames.constant(JobStatus.class, requiredString("status"), JobStatus.UNRECOGNIZED);
  }

  /** Returns whether the job has a cron expression, an interval or a recurrence rule. */
  public boolean isRecurring() {
    return requiredString("type").equals("recurring");
  }

  /** Returns the next scheduled time, or empty if the job has none. */
  public Optional<Instant> nextDue() {
    return json().instant("next_due");
  }

  /**
   * Returns up to five upcoming scheduled times. They are present only for a recurring job that was
   * just created or replaced.
   */
  public List<Instant> next() {
    return json().objects("next").stream()
        .map(each -> each.instant("scheduled_at").orElseThrow())
        .toList();
  }

  /** Returns the outcome of the most recent execution that was neither skipped nor cancelled. */
  public Optional<Outcome> lastOutcome() {
    return json()
        .string("last_outcome")
        .map(word -> EnumNames.constant(Outcome.class, word, Outcome.UNRECOGNIZED));
  }

  /** Returns the job's health. It is empty for a one-time or finished job. */
  public Optional<JobHealth> health() {
    return json().object("health").map(JobHealth::new);
  }

  /** Returns the number of consecutive executions that have failed. */
  public int consecutiveFailures() {
    return json().integer("consecutive_failures").map(Math::toIntExact).orElse(0);
  }

  /** Returns whether an execution of the job has a failed attempt and will be retried. */
  public boolean isRetrying() {
    return nextAttemptAt().isPresent();
  }

  /** Returns when the next retry is due, or empty if the job isn't retrying. */
  public Optional<Instant> nextAttemptAt() {
    return json().instant("next_attempt_at");
  }

  /** Returns the number of failed attempts so far, or empty if the job isn't retrying. */
  public Optional<Integer> attemptsMade() {
    return json().integer("attempts_made").map(Math::toIntExact);
  }

  /** Returns the maximum number of attempts, or empty if the job isn't retrying. */
  public Optional<Integer> attemptsLimit() {
    return json().integer("attempts_limit").map(Math::toIntExact);
  }

  /** Returns the URL that the job calls, or empty if it makes no call. */
  public Optional<String> webhookUrl() {
    return json().string("webhook_url");
  }

  /**
   * Returns the payload: a map, a list, a string, a number, a boolean, or null. Numbers are {@link
   * Long}, {@link java.math.BigInteger} or {@link java.math.BigDecimal}.
   */
  public @Nullable Object payload() {
    return json().value("payload");
  }

  /**
   * Returns the payload as an instance of {@code type}, or null if there is none.
   *
   * @throws IllegalArgumentException if the codec cannot convert the payload
   */
  public <T> @Nullable T payload(Class<T> type, PayloadCodec codec) {
    return Payloads.decode(payload(), type, codec);
  }

  /** Returns the body that is sent byte for byte, or empty if the job has no such payload. */
  public Optional<byte[]> payloadBytes() {
    return json().string("payload_base64").map(Base64.getDecoder()::decode);
  }

  /** Returns the job's labels. */
  public Map<String, String> labels() {
    Map<String, String> labels = new LinkedHashMap<>();
    json()
        .object("labels")
        .ifPresent(all -> all.asMap().forEach((key, value) -> labels.put(key, "" + value)));
    return labels;
  }

  /** Returns the name of the job's queue, if any. */
  public Optional<String> queue() {
    return json().string("queue");
  }

  /** Returns the timeout for each attempt. */
  public Optional<Duration> timeout() {
    return json().duration("timeout");
  }

  /**
   * Returns the revision, which increases with each change to the job.
   *
   * @see RequestOption#ifRevision
   */
  public long revision() {
    return requiredInteger("revision");
  }

  /** Returns when the job was created. */
  public Instant createdAt() {
    return requiredInstant("created_at");
  }

  /** Returns when the job last changed. */
  public Instant updatedAt() {
    return requiredInstant("updated_at");
  }

  /** Returns when a paused job resumes automatically, if it does. */
  public Optional<Instant> pausedUntil() {
    return json().instant("paused_until");
  }

  /** Returns the reason given when the job was paused or cancelled. */
  public Optional<String> reason() {
    return json().string("reason");
  }

  /** Returns the name of the handler with which a worker runs the job, if any. */
  public Optional<String> handler() {
    return json().string("handler");
  }

  /** Returns whether a 202 response opens a lease, which the receiver ends with a report. */
  public boolean completesByCallback() {
    return json().string("completion").orElse("").equals("callback");
  }

  /** Returns the longest time that one lease lasts, or empty if the job uses no leases. */
  public Optional<Duration> workTimeout() {
    return json().duration("work_timeout");
  }

  /** Returns the time without a heartbeat after which a lease expires, if there is one. */
  public Optional<Duration> heartbeatTimeout() {
    return json().duration("heartbeat_timeout");
  }

  /** Returns the IDs of the jobs that this job depends on. */
  public List<String> after() {
    return json().strings("after");
  }

  /** Returns whether the job runs only when it is triggered. */
  public boolean isManual() {
    return json().bool("manual").orElse(false);
  }

  /**
   * Returns the time between the end of one execution and the start of the next, if it is fixed.
   */
  public Optional<Duration> fixedDelay() {
    return json().duration("fixed_delay");
  }
}
