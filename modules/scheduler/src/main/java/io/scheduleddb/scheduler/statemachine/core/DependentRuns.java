package io.scheduleddb.scheduler.statemachine.core;

import io.scheduleddb.api.dependency.DependentRun;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.schedule.Schedule;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Looks up a job's place in its graph, and its [DependentRun]s.
public final class DependentRuns {
  private DependentRuns() {}

  /// Ends the wait of a one-time job, because a trigger runs it instead.
  public static void triggered(Job job, ApplyContext context) {
    DependentRun run = onlyRun(job, context);
    if (run != null) {
      context.dependencies().remove(run);
    }
  }

  /// Returns whether a one-time job is waiting for its predecessors.
  public static boolean isWaiting(Job job, ReadContext context) {
    DependentRun run = onlyRun(job, context);
    return run != null && run.state() == DependentRun.State.WAITING;
  }

  /// Returns whether an execution was skipped because of the job's predecessors.
  public static boolean wasSkipped(Job job, Instant due, ReadContext context) {
    DependentRun run =
        isDependent(job)
            ? context.dependencies().run(job.number(), DependentRun.of(job, due))
            : null;
    return run != null
        && due.equals(run.skippedAt())
        && context.store().outcome(job.number(), due) == Outcome.SKIPPED;
  }

  private static @Nullable DependentRun onlyRun(Job job, ReadContext context) {
    return isDependent(job) && !job.spec().schedule().recurring()
        ? context.dependencies().run(job.number(), DependentRun.ONCE)
        : null;
  }

  public static List<DependentRun> openRuns(Job job, ApplyContext context) {
    return isDependent(job)
        ? context.dependencies().openRuns(job.number(), Integer.MAX_VALUE)
        : List.of();
  }

  public static long root(Job job, ApplyContext context) {
    return Objects.requireNonNull(context.dependencies().node(job.number())).root();
  }

  public static boolean hasDependents(Job job, ApplyContext context) {
    return !context.dependencies().dependents(job.number(), 0, 1).isEmpty();
  }

  public static boolean isDependent(Job job) {
    return job.spec().schedule() instanceof Schedule.After;
  }
}
