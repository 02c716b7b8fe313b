package io.scheduleddb.scheduler.statemachine;

import static io.scheduleddb.api.delivery.ExecutionState.Untimed.HELD;
import static io.scheduleddb.api.delivery.ExecutionState.Untimed.QUEUED;

import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.statemachine.core.ExecutionPhase;
import io.scheduleddb.scheduler.statemachine.core.ExecutionPhase.Calling;
import io.scheduleddb.scheduler.statemachine.core.ExecutionPhase.InBackoff;
import io.scheduleddb.scheduler.statemachine.core.ExecutionPhase.Leased;
import io.scheduleddb.scheduler.statemachine.core.ExecutionPhase.PossiblyCalled;
import io.scheduleddb.scheduler.statemachine.core.ExecutionPhase.PossiblyCalling;
import io.scheduleddb.scheduler.statemachine.core.ExecutionPhase.Released;
import io.scheduleddb.scheduler.statemachine.core.ExecutionPhase.Scheduled;
import io.scheduleddb.scheduler.statemachine.core.ExecutionPhase.Suspended;
import io.scheduleddb.scheduler.statemachine.core.ExecutionPhase.Waiting;
import io.scheduleddb.scheduler.statemachine.core.OneTimeOverlapTransitions;
import io.scheduleddb.scheduler.statemachine.core.ReadContext;
import java.time.Instant;

/// Decides when a debounced job is due after another request.
///
/// A round lasts from the request that creates a pending execution until that execution starts.
/// Later requests of the round postpone the execution, up to `max_delay`. Once it is due, it is no
/// longer postponed, and requests only update what it will send. The decision is made here and not
/// by the proposer, so that it holds for concurrent requests to different nodes.
final class DebounceTransitions {
  private DebounceTransitions() {}

  /// Returns `request` with the schedule that follows from the job's current round, or unchanged if
  /// it isn't debounced.
  static JobCommand.ReplaceJob inRound(
      JobCommand.ReplaceJob request, Job job, ReadContext context) {
    if (!(request.job().spec().schedule() instanceof Schedule.Once(Instant due, var debounce))
        || debounce == null
        // A request that changes only other fields repeats the stored schedule.
        || !debounce.since().equals(request.from())
        || request.job().spec().isDueAs(job.spec())) {
      return request;
    }
    if (job.spec().schedule() instanceof Schedule.Once current
        && isPending(job, current.due(), request, context)) {
      if (current.due().isAfter(request.from())) {
        return request.with(postponed(job, current, due, debounce, context));
      }
      if (!canBeMissed(job, current.due(), request, context)) {
        return request.with(current);
      }
    }
    if (job.spec().schedule() instanceof Schedule.Once current
        && isUncertain(job, current.due(), request, context)) {
      // Another leader may send the old payload, so the new one needs another `webhook-id`.
      Schedule.Once postponed = postponed(job, current, due, debounce, context);
      if (!postponed.due().equals(current.due())) {
        return request.with(postponed);
      }
    }
    return request.with(new Schedule.Once(context.freeDue(job, due), debounce));
  }

  /// Returns whether the job's scheduled execution isn't due, but another leader may call it.
  private static boolean isUncertain(
      Job job, Instant due, JobCommand.ReplaceJob request, ReadContext context) {
    SlotEntry entry = due.equals(job.nextDue()) ? context.entry(job, due) : null;
    return entry != null
        && due.isAfter(request.from())
        && entry.cause().origin() == SlotEntry.Origin.SCHEDULED
        && UncertainCalls.isStoppable(
            entry, ExecutionPhase.of(job, entry, request.inFlight(), context), context);
  }

  /// Returns whether a request, as returned by [#inRound], begins another round than the job's.
  static boolean endsRound(Job job, JobCommand.ReplaceJob request) {
    return request.job().spec().schedule() instanceof Schedule.Once(_, var next)
        && job.spec().schedule() instanceof Schedule.Once(_, var current)
        && next != null
        && current != null
        && !next.since().equals(current.since());
  }

  /// Cancels the retries that a request with `max_delay` supersedes. They would delay its execution
  /// beyond that limit, and then deliver its payload a second time. A retry that has kept its own
  /// payload finishes its steps instead.
  ///
  /// @param job the job after the request
  static void supersedeRetries(Job job, JobCommand.ReplaceJob request, ApplyContext context) {
    if (!(request.job().spec().schedule()
            instanceof Schedule.Once(_, Schedule.Debounce(var since, var maxDelay)))
        || maxDelay == null
        || !since.equals(request.from())
        || context.writer().nextRetry(job.number()) == null
        || !context.has(LogFeature.EXECUTION_PHASES)) {
      return;
    }
    for (SlotEntry entry :
        context.open(job.number()).timedOr(QUEUED, HELD).stream()
            .filter(each ->
                each.cause().origin() == SlotEntry.Origin.SCHEDULED
                    && !each.due().equals(job.nextDue()))
            .toList()) {
      boolean isRetry =
          switch (ExecutionPhase.of(job, entry, request.inFlight(), context)) {
            case InBackoff _ -> true;
            case Released _ -> !entry.isFirst();
            case Scheduled _,
                Waiting _,
                PossiblyCalling _,
                PossiblyCalled _,
                Calling _,
                Leased _,
                Suspended _ ->
                false;
          };
      if (isRetry && context.note(entry, ExecutionNote.KEPT_PAYLOAD) == null) {
        context.executions().drop(entry, Outcome.CANCELLED, "superseded by a later request");
      }
    }
    OneTimeOverlapTransitions.startNext(job, context);
  }

  /// Returns whether a debounced request must leave an entry alone, because its round has ended. A
  /// failover can end a round before its execution is due, and `max_delay` still applies to it.
  static boolean isOfEarlierRound(Job job, SlotEntry entry, JobCommand.ReplaceJob request) {
    return request.job().spec().schedule() instanceof Schedule.Once once
        && once.debounce() != null
        && !entry.due().equals(job.nextDue());
  }

  /// Returns whether the job's scheduled execution has certainly not started.
  private static boolean isPending(
      Job job, Instant due, JobCommand.ReplaceJob request, ReadContext context) {
    if (job.status().isFinal() || !due.equals(job.nextDue())) {
      return false;
    }
    SlotEntry entry = context.entry(job, due);
    if (entry == null) {
      // In older formats, a pause also withdrew an execution that was released with a checkpoint.
      StoredLease released = context.store().leases().lease(job.number(), due);
      return job.status() == JobStatus.PAUSED
          && (released == null || released.progress().checkpoint() == null);
    }
    return entry.cause().origin() == SlotEntry.Origin.SCHEDULED
        && ExecutionPhase.of(job, entry, request.inFlight(), context).isUnstarted();
  }

  private static Schedule.Once postponed(
      Job job, Schedule.Once current, Instant due, Schedule.Debounce next, ReadContext context) {
    Instant since = current.debounce() == null ? next.since() : current.debounce().since();
    Instant limit = next.maxDelay() == null ? due : since.plus(next.maxDelay());
    // A shorter `max_delay` than before can put the limit in the past.
    Instant at = limit.isAfter(due) ? due : limit.isBefore(next.since()) ? next.since() : limit;
    return new Schedule.Once(
        at.equals(current.due()) ? at : context.freeDue(job, at),
        new Schedule.Debounce(since, next.maxDelay()));
  }

  /// Returns whether a misfire policy could still drop the due execution. A request must not join
  /// such an execution, because the request isn't late itself.
  private static boolean canBeMissed(
      Job job, Instant due, JobCommand.ReplaceJob request, ReadContext context) {
    Policies policies = request.job().spec().policies();
    SlotEntry entry = context.entry(job, due);
    boolean deferred = entry != null && entry.cause().equals(SlotEntry.Cause.DEFERRED);
    return policies.misfireMaxAge() != null
        || (policies.misfire() == Policies.Misfire.SKIP && !deferred)
        || job.missedAt(due) == Policies.Misfire.SKIP;
  }
}
