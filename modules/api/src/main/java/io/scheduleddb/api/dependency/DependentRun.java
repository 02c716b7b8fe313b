package io.scheduleddb.api.dependency;

import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Outcome;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// What a dependent job knows about one run of its predecessors. It exists until the job's
/// execution for that run has ended, or for as long as that execution stays skipped.
///
/// @param due the run's scheduled time, or [#ONCE]
/// @param graph the root that identifies the run, together with `due`
/// @param depth see [GraphNode]
/// @param version the [GraphNode#version] for which `tally` was counted
/// @param skippedAt the scheduled time of the job's execution if that is or was skipped, or is
///   being repeated, or null
public record DependentRun(
    long job,
    Instant due,
    State state,
    long graph,
    int depth,
    long version,
    @Nullable Instant skippedAt,
    Tally tally) {

  /// Identifies the only run of one-time jobs, which don't share a scheduled time.
  public static final Instant ONCE = Instant.EPOCH;

  public enum State {
    /// The outcomes so far don't decide whether the job runs.
    WAITING,
    /// The execution of a recurring job is open.
    UNBLOCKED,
    /// The execution was skipped, and is reopened if an outcome changes.
    SKIPPED
  }

  /// Counts the predecessors that have ended.
  public record Tally(int ended, int completed, int failed) {
    public static final Tally NONE = new Tally(0, 0, 0);

    /// Returns the tally after a predecessor's outcome has changed from `before` to `after`.
    public Tally with(@Nullable Outcome before, Outcome after) {
      return new Tally(
          ended + (before == null ? 1 : 0),
          completed + completed(after) - completed(before),
          failed + failed(after) - failed(before));
    }

    private static int completed(@Nullable Outcome outcome) {
      return outcome == Outcome.COMPLETED ? 1 : 0;
    }

    private static int failed(@Nullable Outcome outcome) {
      return outcome != null && isFailure(outcome) ? 1 : 0;
    }

    /// Returns whether an outcome starts a failure job.
    public static boolean isFailure(Outcome outcome) {
      return outcome == Outcome.FAILED || outcome == Outcome.TIMEOUT || outcome == Outcome.UNKNOWN;
    }
  }

  /// Returns the value of `due` for the run that a job's execution belongs to.
  public static Instant of(Job job, Instant execution) {
    return job.spec().schedule().recurring() ? execution : ONCE;
  }

  public DependentRun counted(long forVersion, Tally counted) {
    return new DependentRun(job, due, state, graph, depth, forVersion, skippedAt, counted);
  }

  /// Returns a copy that waits as part of a run of `inGraph`.
  public DependentRun waiting(long inGraph, int atDepth) {
    return new DependentRun(job, due, State.WAITING, inGraph, atDepth, version, skippedAt, tally);
  }

  public DependentRun unblocked() {
    return new DependentRun(job, due, State.UNBLOCKED, graph, depth, version, skippedAt, tally);
  }

  public DependentRun skipped(Instant execution) {
    return new DependentRun(job, due, State.SKIPPED, graph, depth, version, execution, tally);
  }
}
