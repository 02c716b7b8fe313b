package io.scheduleddb.api.job;

import io.scheduleddb.api.Invariant;
import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.api.schedule.Exclusions;
import io.scheduleddb.api.schedule.JobExclusions;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.schedule.ScheduleEdit;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.SortedMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The complete definition of a job, with defaults filled in and relative times resolved. A stored
/// spec is only ever replaced as a whole, by `JobCommand.ReplaceJob`. Components that cache a [Job]
/// are then notified and reload it.
///
/// @param jitter the upper bound of the start delay, or null for no delay. Every execution of the
///   job has the same delay; see [#offset]
/// @param exclude the times excluded from the schedule; none for a one-time job
/// @param placement the job's queue, priority and concurrency key
/// @param notifications the job's notification rules
/// @param edit what the last change of the schedule has decided, or null
public record JobSpec(
    JobId id,
    Schedule schedule,
    Bounds bounds,
    Policies policies,
    Target target,
    RetryPolicy retry,
    JobMetadata metadata,
    @Nullable Duration jitter,
    JobExclusions exclude,
    QueuePlacement placement,
    JobNotifications notifications,
    @Nullable ScheduleEdit edit) {
  /// The latest start time. Later instants encode the states of waiting executions.
  public static final Instant LAST_START = Instant.parse("9999-12-31T23:59:59.997Z");

  private static final int MAX_SUMMARY_CHARS = 512;

  public JobSpec {
    Invariant.check(jitter == null || jitter.toMillis() >= 1, "jitter below 1 ms", id);
  }

  /// Creates a spec whose schedule hasn't been edited.
  public JobSpec(
      JobId id,
      Schedule schedule,
      Bounds bounds,
      Policies policies,
      Target target,
      RetryPolicy retry,
      JobMetadata metadata,
      @Nullable Duration jitter,
      JobExclusions exclude,
      QueuePlacement placement,
      JobNotifications notifications) {
    this(
        id,
        schedule,
        bounds,
        policies,
        target,
        retry,
        metadata,
        jitter,
        exclude,
        placement,
        notifications,
        null);
  }

  /// Creates a spec with no jitter, exclusions or queue.
  public JobSpec(
      JobId id,
      Schedule schedule,
      Bounds bounds,
      Policies policies,
      Target target,
      RetryPolicy retry,
      SortedMap<String, String> labels,
      @Nullable String description) {
    this(
        id,
        schedule,
        bounds,
        policies,
        target,
        retry,
        new JobMetadata(null, description, labels),
        null,
        JobExclusions.NOTHING,
        QueuePlacement.NONE,
        JobNotifications.NONE);
  }

  /// Returns the display name, if any.
  public @Nullable String name() {
    return metadata.name();
  }

  /// Returns the description, if any.
  public @Nullable String description() {
    return metadata.description();
  }

  public SortedMap<String, String> labels() {
    return metadata.labels();
  }

  /// Returns the jitter delay. It is the same for every execution, which preserves the intervals of
  /// the schedule.
  public Duration offset() {
    return jitter == null ? Duration.ZERO : JitterOffset.of(id, jitter);
  }

  /// Returns the planned start of the execution scheduled for `due`, at most [#LAST_START].
  public Instant startOf(Instant due) {
    Instant start = due.plus(offset());
    return start.isBefore(LAST_START) ? start : LAST_START;
  }

  /// Returns the time zone of the job's days. An exact interval has no zone, but the job's
  /// `exclude` may specify one.
  public String zone() {
    String zone = schedule.zone();
    Exclusions own = exclude.own();
    return zone != null ? zone : own != null ? own.zone() : "UTC";
  }

  /// Returns whether this spec and `other` ask for the same scheduled times. The [#edit] isn't part
  /// of a request, and doesn't count.
  public boolean isDueAs(JobSpec other) {
    return schedule.equals(other.schedule)
        && bounds.equals(other.bounds)
        && exclude.equals(other.exclude);
  }

  /// Returns a copy with the given edit. Without one, no times are left out.
  public JobSpec withEdit(@Nullable ScheduleEdit other) {
    return Objects.equals(edit, other) ? this : copy(it -> it.edit = other);
  }

  /// Returns the approximate size of the variable-length fields, in characters: a few hundred for
  /// most jobs, and at most about 600,000. Used to bound collections of jobs.
  public int length() {
    String payload = target.payload();
    String url = target.url();
    int length = url == null ? 0 : url.length();
    length += payload == null ? 0 : payload.length();
    length += metadata.length() + notifications.length();
    for (String predecessor : schedule.predecessors()) {
      length += predecessor.length();
    }
    for (Target.Header header : target.headers()) {
      length += header.name().length() + header.value().length();
    }
    OAuthClient oauth = target.proof().oauth();
    length += oauth == null ? 0 : oauth.length();
    Exclusions own = exclude.own();
    return length + (own == null ? 0 : own.length());
  }

  /// Returns a copy without the payload, headers and metadata. Those fields are needed only for
  /// calls and API responses, so the copy is still sufficient for computing scheduled times.
  public JobSpec bare() {
    return copy(it -> {
      it.target = target.bare();
      it.metadata = JobMetadata.NONE;
    });
  }

  /// Returns this spec if it is small, and otherwise a copy without the fields that can be large.
  public JobSpec summary() {
    if (length() <= MAX_SUMMARY_CHARS) {
      return this;
    }
    return copy(it -> {
      it.target = new Target.None(null, Duration.ofSeconds(1), Target.Proof.NONE);
      it.metadata = JobMetadata.NONE;
      it.exclude = new JobExclusions(exclude.calendars(), null, exclude.policy());
      it.notifications = JobNotifications.NONE;
    });
  }

  /// The mutable fields of a copy; see [#copy].
  public final class Changes {
    public JobId id = JobSpec.this.id;
    public Schedule schedule = JobSpec.this.schedule;
    public Bounds bounds = JobSpec.this.bounds;
    public Policies policies = JobSpec.this.policies;
    public Target target = JobSpec.this.target;
    public RetryPolicy retry = JobSpec.this.retry;
    public JobMetadata metadata = JobSpec.this.metadata;
    public @Nullable Duration jitter = JobSpec.this.jitter;
    public JobExclusions exclude = JobSpec.this.exclude;
    public QueuePlacement placement = JobSpec.this.placement;
    public JobNotifications notifications = JobSpec.this.notifications;
    public @Nullable ScheduleEdit edit = JobSpec.this.edit;

    private Changes() {}
  }

  /// Returns a copy with the fields that `change` assigns. All other fields keep their values.
  public JobSpec copy(Consumer<Changes> change) {
    Changes it = new Changes();
    change.accept(it);
    return new JobSpec(
        it.id,
        it.schedule,
        it.bounds,
        it.policies,
        it.target,
        it.retry,
        it.metadata,
        it.jitter,
        it.exclude,
        it.placement,
        it.notifications,
        it.edit);
  }
}
