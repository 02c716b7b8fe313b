package io.scheduleddb.api.schema;

import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobMetadata;
import io.scheduleddb.api.job.JobNotifications;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.LeaseTerms;
import io.scheduleddb.api.job.OAuthClient;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.job.RetryOn;
import io.scheduleddb.api.job.RetryPolicy;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.job.Uniqueness;
import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.api.schedule.Exclusions;
import io.scheduleddb.api.schedule.JobExclusions;
import io.scheduleddb.api.schedule.Schedule;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The values of a job's fields, with null for unset fields. Not thread-safe: one thread sets the
/// values, and afterward they are only read.
public final class JobValues {
  private final @Nullable Object[] values;

  /// Creates an instance with no fields set.
  public JobValues() {
    this(new Object[JobSchema.fields().size()]);
  }

  private JobValues(@Nullable Object[] values) {
    this.values = values;
  }

  public JobValues copy() {
    return new JobValues(values.clone());
  }

  /// The cast is safe because [#set] only accepts values of the field's type.
  @SuppressWarnings("unchecked")
  public <T> @Nullable T get(JobField<T> field) {
    return (T) values[field.index];
  }

  public <T> T get(JobField<T> field, T otherwise) {
    T value = get(field);
    return value != null ? value : otherwise;
  }

  public <T> JobValues set(JobField<T> field, @Nullable T value) {
    values[field.index] = value;
    return this;
  }

  /// Sets a field to its default if it is unset.
  public <T> void complete(JobField<T> field, Supplier<T> defaultValue) {
    if (get(field) == null) {
      set(field, defaultValue.get());
    }
  }

  /// Builds the spec from these values, which must include all required fields. The caller supplies
  /// the schedule, because building it needs time zone data.
  public JobSpec spec(Schedule schedule) {

    return new JobSpec(
        new JobId(required(JobSchema.ID)),
        schedule,
        bounds(),
        new Policies(
            required(JobSchema.MISFIRE_POLICY),
            required(JobSchema.OVERLAP_POLICY),
            required(JobSchema.DELIVERY),
            get(JobSchema.MISFIRE_MAX_AGE),
            get(JobSchema.PAUSE_AFTER_FAILURES, 0L).intValue(),
            get(JobSchema.TRIGGERED_RUNS, Policies.TriggeredRuns.WAIT),
            get(JobSchema.WORKER_ABSENCE, Policies.WorkerAbsence.WAIT),
            unique(),
            get(JobSchema.HOLD_KEY)),
        target(),
        retry(),
        new JobMetadata(
            get(JobSchema.NAME),
            get(JobSchema.DESCRIPTION),
            new TreeMap<>(get(JobSchema.LABELS, Map.of()))),
        get(JobSchema.JITTER),
        exclude(),
        line(),
        JobNotifications.of(get(JobSchema.ON_FAILURE), get(JobSchema.ON_SUCCESS)));
  }

  /// Returns the bounds of a recurring job.
  public Bounds bounds() {
    Instant start = get(JobSchema.START_DATE);
    Instant last = get(JobSchema.LAST_DATE);
    long max = get(JobSchema.MAX_OCCURRENCES, 0L);
    return start == null && last == null && max == 0 ? Bounds.NONE : new Bounds(start, last, max);
  }

  /// Returns the job's queue, priority and concurrency key.
  public QueuePlacement line() {
    String queue = get(JobSchema.QUEUE);
    String key = get(JobSchema.CONCURRENCY_KEY);
    int priority = get(JobSchema.PRIORITY, (long) QueuePlacement.USUAL_PRIORITY).intValue();
    return queue == null && key == null && priority == QueuePlacement.USUAL_PRIORITY
        ? QueuePlacement.NONE
        : new QueuePlacement(queue, priority, key);
  }

  /// Returns the times that are excluded from the schedule.
  public JobExclusions exclude() {
    List<String> calendars = get(JobSchema.EXCLUDE_CALENDARS, List.of());
    Exclusions own = get(JobSchema.EXCLUDE);
    JobExclusions.Policy policy = get(JobSchema.EXCLUDE_POLICY, JobExclusions.Policy.SKIP);
    return calendars.isEmpty() && own == null && policy == JobExclusions.Policy.SKIP
        ? JobExclusions.NOTHING
        : new JobExclusions(calendars, own, policy);
  }

  private @Nullable Uniqueness unique() {
    String key = get(JobSchema.UNIQUE_KEY);
    return key == null
        ? null
        : new Uniqueness(
            key,
            get(JobSchema.UNIQUE_FOR),
            get(JobSchema.UNIQUE_RELEASE, Uniqueness.Release.FINISHED));
  }

  private Target target() {
    String handler = get(JobSchema.HANDLER);
    if (handler != null) {
      return new Target.Worker(
          handler, get(JobSchema.PAYLOAD), lease(LeaseTerms.DEFAULT_HEARTBEAT_TIMEOUT));
    }
    String url = get(JobSchema.WEBHOOK_URL);
    Duration timeout = required(JobSchema.TIMEOUT);
    if (url == null) {
      return new Target.None(get(JobSchema.PAYLOAD), timeout, proof());
    }
    String base64 = get(JobSchema.PAYLOAD_BASE64);
    return new Target.Http(
        url,
        required(JobSchema.WEBHOOK_METHOD),
        get(JobSchema.WEBHOOK_HEADERS, List.of()),
        base64 == null ? get(JobSchema.PAYLOAD) : base64,
        base64 == null ? required(JobSchema.WEBHOOK_BODY) : Target.Body.BASE64,
        timeout,
        proof(),
        get(JobSchema.COMPLETION) == Target.Completion.CALLBACK ? lease(null) : null);
  }

  private LeaseTerms lease(@Nullable Duration defaultHeartbeatTimeout) {
    Duration heartbeatTimeout = get(JobSchema.HEARTBEAT_TIMEOUT);
    return new LeaseTerms(
        get(JobSchema.WORK_TIMEOUT, LeaseTerms.DEFAULT_WORK_TIMEOUT),
        heartbeatTimeout == null ? defaultHeartbeatTimeout : heartbeatTimeout);
  }

  private Target.Proof proof() {
    String secret = get(JobSchema.SIGNING_SECRET);
    String audience = get(JobSchema.OIDC_AUDIENCE);
    OAuthClient oauth = get(JobSchema.OAUTH2);
    return secret == null && audience == null && oauth == null
        ? Target.Proof.NONE
        : new Target.Proof(secret, audience, oauth);
  }

  /// Returns the retry policy, whose fields must be complete.
  public RetryPolicy retry() {
    Long attempts = get(JobSchema.MAX_ATTEMPTS);
    if (attempts == null) {
      return RetryPolicy.FORMER_SHORT;
    }
    RetryPolicy policy =
        new RetryPolicy(
            attempts.intValue(),
            required(JobSchema.INITIAL_BACKOFF),
            required(JobSchema.MULTIPLIER),
            required(JobSchema.MAX_BACKOFF),
            required(JobSchema.RETRY_JITTER),
            get(JobSchema.MAX_AGE),
            get(JobSchema.GIVE_UP_AFTER),
            get(JobSchema.RETRY_ON, RetryOn.DEFAULT),
            false,
            get(JobSchema.AFTER_SHUTDOWN, false));
    return policy.stoppingAtNextExecution(get(JobSchema.UNTIL_NEXT_EXECUTION, policy.isDefault()));
  }

  private <T> T required(JobField<T> field) {
    T value = get(field);
    if (value == null) {
      throw new IllegalArgumentException("no " + field);
    }
    return value;
  }

  /// Returns the approximate size of the variable-length fields, in characters.
  int length() {
    int length = length(get(JobSchema.WEBHOOK_URL));
    length += length(get(JobSchema.PAYLOAD)) + length(get(JobSchema.PAYLOAD_BASE64));
    length += length(get(JobSchema.DESCRIPTION));
    for (Target.Header header : get(JobSchema.WEBHOOK_HEADERS, List.of())) {
      length += header.name().length() + header.value().length();
    }
    for (Map.Entry<String, String> label : get(JobSchema.LABELS, Map.of()).entrySet()) {
      length += label.getKey().length() + label.getValue().length();
    }
    Exclusions own = get(JobSchema.EXCLUDE);
    return length + (own == null ? 0 : 5 * own.size());
  }

  private static int length(@Nullable String text) {
    return text == null ? 0 : text.length();
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof JobValues same && Arrays.equals(values, same.values);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(values);
  }

  @Override
  public String toString() {
    StringBuilder text = new StringBuilder("{");
    for (JobField<?> field : JobSchema.fields()) {
      Object value = get(field);
      if (value != null) {
        text.append(text.length() == 1 ? "" : ", ").append(field).append('=').append(value);
      }
    }
    return text.append('}').toString();
  }
}
