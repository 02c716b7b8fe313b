package io.scheduleddb.scheduler.statemachine;

import static io.scheduleddb.api.delivery.ExecutionState.Untimed.LEASED;
import static io.scheduleddb.api.delivery.ExecutionState.Untimed.PARKED;

import io.scheduleddb.api.delivery.ExecutionState.Timed;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Policies.Guarantee;
import io.scheduleddb.api.job.StoredReason;
import io.scheduleddb.api.log.ExecutionCommand;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.store.OpenExecutions;
import io.scheduleddb.scheduler.policy.OneTimeOverlapRules;
import io.scheduleddb.scheduler.policy.OverlapRules;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.statemachine.core.ExecutionPhase;
import io.scheduleddb.scheduler.statemachine.core.ExecutionTransitions;
import io.scheduleddb.scheduler.statemachine.core.GrantTransitions;
import io.scheduleddb.scheduler.statemachine.core.Leases;
import io.scheduleddb.scheduler.statemachine.core.OneTimeOverlapTransitions;
import io.scheduleddb.scheduler.statemachine.core.ParkedExecutions;
import io.scheduleddb.scheduler.statemachine.core.QueueTickets;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/// Handles executions that become due while an earlier execution of their job is open. A waiting
/// execution is parked, and moves to the current time when the earlier one ends.
final class OverlapTransitions {
  private OverlapTransitions() {}

  static Reply defer(ExecutionCommand.DeferExecution defer, ApplyContext context) {
    SlotEntry entry = defer.entry();
    Job job = context.writer().job(entry.job());
    if (job == null
        || !GrantTransitions.isUnder(defer.fence(), entry, context)
        || !context.executions().remove(entry)) {
      return new Reply.Stale();
    }
    if (OneTimeOverlapTransitions.applyTo(job, context)) {
      OneTimeOverlapTransitions.defer(job, entry, context);
      return new Reply.Done();
    }
    if (job.spec().schedule().recurring()
        && entry.cause().origin() == SlotEntry.Origin.SCHEDULED
        && context.keepsWaitingTimes()) {
      WaitingTimes.defer(job, entry, defer, context);
      return new Reply.Done();
    }
    Job moved = ExecutionTransitions.advance(job, entry.due(), 0, defer.nextDue(), context);
    OpenExecutions earlier = context.open(entry.job()).regular().before(entry.due());
    if (earlier.isEmpty()
        || (context.has(LogFeature.ONE_TIME_OVERLAP) && !ParkedExecutions.queues(job))) {
      // The earlier execution has ended, or the policy has changed, so the dispatcher decides
      // again. The new entry is later than the old one, so that the two never have the same sort
      // key.
      Instant at = entry.at().plusMillis(1);
      context.executions().restore(moved, entry, entry.attempt(), new Timed(at));
    } else if (!earlier.in(PARKED).isEmpty()) {
      ExecutionTransitions.end(moved, entry, Outcome.SKIPPED, defer.reason(), context);
    } else {
      context.executions().restore(moved, entry, entry.attempt(), PARKED);
    }
    return new Reply.Done();
  }

  /// Ends the open executions that precede an entry, except those whose calls are being aborted.
  static Reply replace(ExecutionCommand.ReplaceExecutions replace, ApplyContext context) {
    SlotEntry entry = replace.entry();
    Job job = context.writer().job(entry.job());
    if (job == null
        || !GrantTransitions.isUnder(replace.fence(), entry, context)
        || !entry.equals(context.writer().entry(entry.job(), entry.due()))) {
      return new Reply.Stale();
    }
    boolean once = job.spec().policies().delivery() == Guarantee.AT_MOST_ONCE;
    for (SlotEntry open : replacedBy(entry, job, context)) {
      // Leave the job's newest execution alone. The job hasn't advanced past it, so ending it here
      // would leave the job without a next execution.
      boolean newest = open.due().equals(job.nextDue());
      boolean isSuperseded = !newest && isSuperseded(job, open, replace, context);
      if (!newest && !isSuperseded) {
        job = HealthTransitions.replacing(job, open, context);
      }
      if (isSuperseded) {
        QueueTickets.inherit(open, entry, context);
        context.executions().drop(open, Outcome.FAILED, StoredReason.RETRIES_ENDED.text());
      } else if (newest && context.isSuspended(open)) {
        context.executions().remove(open);
        ExecutionTransitions.end(job, open, Outcome.CANCELLED, replace.reason(), context);
        job = Objects.requireNonNull(context.writer().job(job.number()));
      } else if (open.state() == LEASED && !context.isSuspended(open)) {
        Leases.replace(open, context);
        StepOperations.cancelChildrenOf(job, open, context);
      } else if (!newest && !replace.inFlight().contains(open.due())) {
        boolean unknown = once && GrantTransitions.mayHaveStarted(open, context);
        QueueTickets.inherit(open, entry, context);
        context
            .executions()
            .drop(open, unknown ? Outcome.UNKNOWN : Outcome.CANCELLED, replace.reason());
      }
    }
    return new Reply.Done();
  }

  /// Returns whether an execution only waits for a retry, and its policy ends the retries at the
  /// scheduled time that replaces it.
  private static boolean isSuperseded(
      Job job, SlotEntry open, ExecutionCommand.ReplaceExecutions replace, ApplyContext context) {
    return OverlapRules.failsAtNextTime(open, job)
        && replace.entry().cause().origin() == SlotEntry.Origin.SCHEDULED
        && context.tracksHealth()
        && awaitsRetry(job, ExecutionPhase.of(job, open, replace.inFlight(), context));
  }

  /// A retry that a failover has made uncertain would be made again, unless it is at-most-once.
  private static boolean awaitsRetry(Job job, ExecutionPhase phase) {
    return phase instanceof ExecutionPhase.InBackoff
        || (phase instanceof ExecutionPhase.PossiblyCalling
            && job.spec().policies().delivery() == Guarantee.AT_LEAST_ONCE);
  }

  private static List<SlotEntry> replacedBy(SlotEntry entry, Job job, ApplyContext context) {
    OpenExecutions open = context.open(job.number());
    Stream<SlotEntry> replaced =
        OneTimeOverlapTransitions.applyTo(job, context)
            ? OneTimeOverlapRules.replaceable(job, entry, open)
            : open.regular().before(entry.due()).stream();
    return replaced.toList();
  }
}
