package io.scheduleddb.api.job;

import io.scheduleddb.api.TraceContext;
import io.scheduleddb.api.job.Policies.Misfire;
import java.time.Instant;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A stored job.
///
/// @param number a sequence number assigned at creation and never reused. Slot entries and the
///   history refer to it, so a job that reuses an old ID shares nothing with its predecessor.
/// @param nextDue the scheduled time of the newest execution that has a slot entry and hasn't
///   started, or null
/// @param executions the number of executions scheduled so far, including the pending one
/// @param revision 1 at creation; incremented by each change of `spec`, `status`, `nextDue` or
///   `reason`
/// @param reason why the job was cancelled, paused or resumed
/// @param trace the span of the request that created the job; null if it wasn't traced. It doesn't
///   affect the job's behavior, and may differ between replicas.
/// @param pause the current pause, or a past one that still affects the schedule; otherwise null
/// @param streak the recent outcomes of a recurring job
public record Job(
    long number,
    JobSpec spec,
    JobStatus status,
    @Nullable Instant nextDue,
    long executions,
    Instant createdAt,
    Instant updatedAt,
    long revision,
    @Nullable String reason,
    @Nullable TraceContext trace,
    @Nullable Pause pause,
    Streak streak,
    HealthRecord healthRecord,
    DeclarationState declaration) {

  /// Creates a job without a record of its health or declaration.
  public Job(
      long number,
      JobSpec spec,
      JobStatus status,
      @Nullable Instant nextDue,
      long executions,
      Instant createdAt,
      Instant updatedAt,
      long revision,
      @Nullable String reason,
      @Nullable TraceContext trace,
      @Nullable Pause pause,
      Streak streak) {
    this(
        number,
        spec,
        status,
        nextDue,
        executions,
        createdAt,
        updatedAt,
        revision,
        reason,
        trace,
        pause,
        streak,
        HealthRecord.NONE,
        DeclarationState.NONE);
  }

  public JobId id() {
    return spec.id();
  }

  /// Returns whether only the marker of an ended declaration is left of the job.
  public boolean isDeclarationMarker() {
    return declaration == DeclarationState.MARKER;
  }

  /// Returns a copy with the given state and the same revision.
  public Job withDeclaration(DeclarationState declaration) {
    return copy(it -> it.declaration = declaration);
  }

  /// Returns the next revision, with a new status and next scheduled time.
  public Job moved(JobStatus status, @Nullable Instant nextDue, Instant now) {
    return changed(spec, status, nextDue, executions, now);
  }

  /// Returns the next revision, with a new spec and execution count.
  public Job replaced(JobSpec spec, @Nullable Instant nextDue, long executions, Instant now) {
    return changed(spec, status, nextDue, executions, now);
  }

  /// Returns the next revision, with its next execution scheduled at `nextDue`.
  ///
  /// @param passed the number of earlier executions that got no slot entry. Pass -1 to leave the
  ///   execution count unchanged, when the new execution replaces one that doesn't count
  public Job scheduled(Instant nextDue, int passed, Instant now) {
    Job after = changed(spec, status, nextDue, executions + passed + 1, now);
    boolean leavesPause =
        status != JobStatus.PAUSED && pause != null && nextDue.isAfter(pause.until());
    return leavesPause ? after.with(null) : after;
  }

  /// Returns a copy with the revision incremented.
  private Job changed(
      JobSpec spec, JobStatus status, @Nullable Instant nextDue, long executions, Instant now) {
    return copy(it -> {
      it.spec = spec;
      it.status = status;
      it.nextDue = nextDue;
      it.executions = executions;
      it.updatedAt = now;
      it.revision++;
    });
  }

  /// Returns a copy with the given reason for its status.
  public Job because(@Nullable String reason) {
    return copy(it -> it.reason = reason);
  }

  /// Returns a copy with the given pause.
  public Job with(@Nullable Pause pause) {
    return copy(it -> it.pause = pause);
  }

  /// Returns a copy with the given streak. The revision stays the same, so that a finished
  /// execution doesn't invalidate a client's conditional update.
  public Job withStreak(Streak streak) {
    return copy(it -> it.streak = streak);
  }

  /// Returns a copy with the given record and, as in [#withStreak], the same revision.
  public Job withHealth(HealthRecord healthRecord) {
    return copy(it -> it.healthRecord = healthRecord);
  }

  /// Returns the outcome of the last execution that was neither skipped nor cancelled, or null if
  /// there is no such execution or its outcome isn't known. For a one-time job, the outcome is
  /// derived from the job's status.
  public @Nullable Outcome lastOutcome() {
    return spec.schedule().recurring() ? streak.last() : status.outcome();
  }

  /// Returns a copy with a different `nextDue` and the same revision. Used to reposition a paused
  /// job in its schedule.
  public Job standing(Instant nextDue) {
    return copy(it -> it.nextDue = nextDue);
  }

  /// Returns the policy for the scheduled times within the job's pause. A recurring job skips them
  /// if it was created paused, or was paused before release 2.0.
  public Misfire pausePolicy() {
    if (pause != null && pause.followsJob()) {
      return spec.policies().misfire();
    }
    Misfire chosen = pause == null ? null : pause.misfire();
    return chosen != null ? chosen : spec.schedule().recurring() ? Misfire.SKIP : Misfire.FIRE_ALL;
  }

  /// Returns the pause that the job has once it is resumed.
  ///
  /// @param until the last scheduled time that the pause covers
  /// @param misfire the policy of the resume, or null
  public Pause endedPause(Instant until, @Nullable Misfire misfire) {
    return misfire == null && pause != null && pause.followsJob()
        ? pause.until(until)
        : new Pause(until, misfire != null ? misfire : pausePolicy());
  }

  /// Returns whether `due` fell within a pause that has ended.
  public boolean wasPausedAt(Instant due) {
    return pause != null
        && status != JobStatus.PAUSED
        && pause.ends()
        && !due.isAfter(pause.until());
  }

  /// Returns the pause's own misfire policy if `due` fell within a pause that has ended. Otherwise
  /// returns null.
  public @Nullable Misfire missedAt(Instant due) {
    return pause == null || status == JobStatus.PAUSED || due.isAfter(pause.until())
        ? null
        : pause.misfire();
  }

  /// Returns a copy with the given spec and the same revision.
  public Job withSpec(JobSpec spec) {
    return copy(it -> it.spec = spec);
  }

  /// Returns a copy without the payload, headers and metadata. Those fields are needed only for
  /// calls and API responses.
  public Job bare() {
    return withSpec(spec.bare());
  }

  /// Returns a copy with a different status and the same revision, either as part of a larger
  /// change or as readers see the job while an attempt is in flight.
  public Job as(JobStatus status) {
    return copy(it -> it.status = status);
  }

  /// The mutable fields of a copy; see [#copy].
  private final class Changes {
    JobSpec spec = Job.this.spec;
    JobStatus status = Job.this.status;
    @Nullable Instant nextDue = Job.this.nextDue;
    long executions = Job.this.executions;
    Instant updatedAt = Job.this.updatedAt;
    long revision = Job.this.revision;
    @Nullable String reason = Job.this.reason;
    @Nullable Pause pause = Job.this.pause;
    Streak streak = Job.this.streak;
    HealthRecord healthRecord = Job.this.healthRecord;
    DeclarationState declaration = Job.this.declaration;
  }

  /// Returns a copy with the fields that `change` assigns. All other fields keep their values,
  /// except that a marker that runs again is no longer one.
  private Job copy(Consumer<Changes> change) {
    Changes it = new Changes();
    change.accept(it);
    boolean isRevived = it.declaration == DeclarationState.MARKER && !it.status.isFinal();
    return new Job(
        number,
        it.spec,
        it.status,
        it.nextDue,
        it.executions,
        createdAt,
        it.updatedAt,
        it.revision,
        it.reason,
        trace,
        it.pause,
        it.streak,
        it.healthRecord,
        isRevived ? DeclarationState.DECLARED : it.declaration);
  }
}
