package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.ExecutionState.Timed;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.delivery.SlotEntry.Cause;
import io.scheduleddb.api.delivery.SlotEntry.Origin;
import io.scheduleddb.api.dependency.DependentRun;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.api.store.DependencyStore;
import io.scheduleddb.scheduler.policy.MisfireRules;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.statemachine.core.ExecutionPhase;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/// Decides whether a recurring dependent's execution waits for the earlier ones. The overlap policy
/// drops executions on the assumption that the next one makes up for them. That isn't true for
/// triggered runs, or while a graph catches up.
final class RunBacklog {
  private static final Duration TOLERANCE = Duration.ofSeconds(1);

  private RunBacklog() {}

  /// Returns the cause of an execution that is being unblocked.
  ///
  /// @param signaled the origin of the predecessor's execution
  static Cause unblocked(Job job, DependentRun run, Origin signaled, ApplyContext context) {
    Policies policies = job.spec().policies();
    if (!job.spec().schedule().recurring()
        || policies.overlap() == Overlap.ALLOW
        || !context.has(LogFeature.GRAPH_RUNS)) {
      return Cause.SCHEDULE;
    }
    boolean waits =
        (policies.queuesTriggeredRuns()
                && (signaled == Origin.TRIGGERED || mayBeTriggered(run, context)))
            || (policies.misfire() == Misfire.FIRE_ALL && isCatchingUp(job, run, context));
    context.dependencies().setMark(job.number(), DependencyStore.Mark.LAST_UNBLOCK, context.now());
    if (waits) {
      endLongBackoff(job, context);
    }
    return waits ? Cause.DEFERRED : Cause.SCHEDULE;
  }

  /// Starts the job's pending retry now. The default policy could otherwise keep the new execution
  /// waiting for a day. A delay that was requested is kept.
  private static void endLongBackoff(Job job, ApplyContext context) {
    SlotEntry retry = context.writer().nextRetry(job.number());
    if (retry == null
        || !job.spec().retry().stopsAtNextExecution()
        || !(retry.state() instanceof Timed(Instant at))
        || !at.isAfter(context.now().plus(MisfireRules.GRACE))
        || !(ExecutionPhase.of(job, retry, null, context) instanceof ExecutionPhase.InBackoff)) {
      return;
    }
    List<Attempt> attempts = context.writer().lastAttempts(job.number(), retry.due(), 1);
    if (attempts.isEmpty() || attempts.getLast().result().retryAfter() == null) {
      context.executions().start(job, retry);
    }
  }

  /// Returns whether a trigger has started the run, or has overtaken it.
  private static boolean mayBeTriggered(DependentRun run, ApplyContext context) {
    Instant last = context.dependencies().mark(run.graph(), DependencyStore.Mark.LAST_TRIGGER);
    return last != null && !run.due().isAfter(last);
  }

  /// Returns whether the run was due before the previous one reached the job. Without an explicit
  /// overlap policy, a run that began as a misfire counts too.
  private static boolean isCatchingUp(Job job, DependentRun run, ApplyContext context) {
    Instant previous = context.dependencies().mark(job.number(), DependencyStore.Mark.LAST_UNBLOCK);
    Duration tolerance =
        job.spec().policies().overlap() == Overlap.REPLACE ? MisfireRules.GRACE : TOLERANCE;
    if (previous != null && previous.isAfter(run.due().plus(tolerance))) {
      return true;
    }
    if (!job.spec().policies().queuesTriggeredRuns()) {
      return false;
    }
    Job root = context.writer().job(run.graph());
    List<Attempt> attempts = context.writer().attempts(run.graph(), run.due());
    return root != null
        && root.spec().schedule().hasInstants()
        && !attempts.isEmpty()
        && MisfireRules.isBacklog(
            Duration.between(
                root.spec().startOf(run.due()), attempts.getFirst().result().startedAt()));
  }
}
