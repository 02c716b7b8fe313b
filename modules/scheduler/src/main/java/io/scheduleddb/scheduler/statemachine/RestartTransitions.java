package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.statemachine.core.FixedDelayTransitions;
import io.scheduleddb.scheduler.statemachine.core.Refusals;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// Restarts cancelled recurring jobs.
///
/// A cancellation records the job's next execution as cancelled, although it isn't due yet. If the
/// job is restarted before its start, the outcome is removed again, so that switching a schedule
/// off and on loses no run. The times that passed while it was off get no outcome.
final class RestartTransitions {
  private RestartTransitions() {}

  static Reply restart(JobCommand.RestartJob restart, ApplyContext context) {
    Job job = context.writer().job(restart.id());
    if (job == null) {
      return Refusals.notFound(restart.id());
    }
    Instant first = restart.firstDue();
    if (job.revision() != restart.revision() || (first != null && isTaken(job, first, context))) {
      return new Reply.Stale();
    }
    Reply refusal = refusal(job);
    if (refusal == null && job.isDeclarationMarker()) {
      refusal = NamespaceLimits.rejectionReason(job.id().namespace(), 1, context);
    }
    if (refusal != null) {
      return refusal;
    }
    // The end of an execution that is still running schedules the next one of a fixed delay.
    Instant next = FixedDelayTransitions.awaitsEnd(job, context) ? null : first;
    long executions = restart.executions() + (next == null ? 0 : 1);
    Job after =
        HealthTransitions.resumed(job, context)
            .replaced(job.spec(), next, executions, context.now())
            .as(JobStatus.PENDING)
            .because(restart.reason())
            .with(null);
    context.writer().update(job, after);
    if (next != null) {
      if (context.hasOutcome(after, next)) {
        var _ = RedeliveredSteps.reopen(after.number(), next, false, false, context);
      }
      context.executions().schedule(after, next);
    }
    return new Reply.Changed(DependencyTransitions.refreshStatus(after, context));
  }

  /// Returns why a job can't be restarted, or null if it can. Ignores quotas.
  static @Nullable Reply refusal(Job job) {
    String subject = "job \"" + job.id() + "\" is ";
    if (job.status() != JobStatus.CANCELLED) {
      return Refusals.refused(
          Problem.Kind.CONFLICT, subject + job.status().text() + ", not cancelled");
    }
    if (!job.spec().schedule().recurring()) {
      return Refusals.refused(
          Problem.Kind.CONFLICT,
          subject + "a cancelled one-time job; give it a new time, or delete and create it again");
    }
    return null;
  }

  /// Returns whether a schedule that begins at `first` could repeat an execution. That happens if
  /// the proposer's clock is behind.
  private static boolean isTaken(Job job, Instant first, ApplyContext context) {
    Instant recordedAt = context.writer().redeliveries().recordedAt(job.number(), first);
    boolean wasWithdrawn =
        context.writer().outcome(job.number(), first) == Outcome.CANCELLED
            && context.writer().lastAttempts(job.number(), first, 1).isEmpty();
    Instant start = wasWithdrawn ? job.spec().startOf(first) : first;
    return (recordedAt != null && !recordedAt.isBefore(start))
        || EarlyPurgeTransitions.mayHaveRun(job.id(), first, context)
        || !context.open(job.number()).after(first.minusMillis(1)).isEmpty();
  }
}
