package io.scheduleddb.api.log;

import io.scheduleddb.api.Invariant;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import org.jspecify.annotations.Nullable;

/// A client's condition for changing a job (`If-Match`, `If-None-Match`). It is checked when the
/// change is applied, so the check and the change are atomic.
public sealed interface Precondition {
  /// No condition.
  record None() implements Precondition {}

  /// The job must not exist.
  record Absent() implements Precondition {}

  /// The job must exist.
  record Present() implements Precondition {}

  /// The job must exist with this revision.
  record Revision(long revision) implements Precondition {}

  /// The job must have this [Job#number], which rules out a later job with the same ID, and must
  /// meet `condition`. Services add this precondition to a command that they computed from a stored
  /// job, because the job can be deleted and created again before the command reaches the log.
  record SameJob(long number, Precondition condition) implements Precondition {
    public SameJob {
      Invariant.check(!(condition instanceof SameJob), "precondition pinned twice", number);
    }

    private boolean isOf(@Nullable Job job) {
      return job != null && job.number() == number;
    }
  }

  /// Returns this precondition, restricted to `job` unless it is already restricted to a job.
  default Precondition pinnedTo(Job job) {
    return this instanceof SameJob ? this : new SameJob(job.number(), this);
  }

  /// Returns the error to report if `job` doesn't meet this precondition, or null if it does.
  ///
  /// @param job null if the id isn't in use
  default @Nullable Problem violation(JobId id, @Nullable Job job) {
    String rejectionReason = rejectionReason(id, job);
    if (rejectionReason == null) {
      return null;
    }
    boolean deleted = this instanceof SameJob same && !same.isOf(job);
    return Problem.of(
        deleted ? Problem.Kind.NOT_FOUND : Problem.Kind.PRECONDITION_FAILED, rejectionReason);
  }

  /// Returns a precondition that always holds.
  static Precondition none() {
    return new None();
  }

  /// Returns why `job` doesn't meet this precondition, or null if it does. `job` is null if the ID
  /// isn't in use.
  default @Nullable String rejectionReason(JobId id, @Nullable Job job) {
    return switch (this) {
      case None _ -> null;
      case SameJob same ->
          same.isOf(job)
              ? same.condition.rejectionReason(id, job)
              : "job \"" + id + "\" was deleted while the request was in progress";
      case Absent _ ->
          job == null ? null : "job \"" + id + "\" exists, with revision " + job.revision();
      case Present _ -> job == null ? "there is no job \"" + id + "\"" : null;
      case Revision(long wanted) when job == null ->
          "there is no job \"" + id + "\"; expected one with revision " + wanted;
      case Revision(long wanted) ->
          job.revision() == wanted
              ? null
              : "job \"" + id + "\" has revision " + job.revision() + ", not " + wanted;
    };
  }
}
