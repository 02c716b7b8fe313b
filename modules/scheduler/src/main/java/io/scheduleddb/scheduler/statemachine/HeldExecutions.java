package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.statemachine.core.ExecutionPhase;
import io.scheduleddb.scheduler.statemachine.core.ExecutionTransitions;
import io.scheduleddb.scheduler.statemachine.core.OneTimeOverlapTransitions;
import java.time.Instant;

/// Keeps a request from running a job twice because a worker holds its execution.
///
/// A new time, a debounced request or a trigger takes the place of an execution that hasn't
/// started, and otherwise adds one. For a held lease, that isn't known yet. So the request adds an
/// execution, and the held one ends if its lease is released.
///
/// Nothing here needs a `LogFeature`, because only a lease of format 23 is marked as ahead.
final class HeldExecutions {
  private HeldExecutions() {}

  /// Called after a replacement, with the job as it was before and as it is now.
  static void replaced(Job before, Job after, JobCommand.ReplaceJob request, ApplyContext context) {
    Instant due = before.nextDue();
    Instant successor = after.nextDue();
    boolean isDebounced =
        after.spec().schedule() instanceof Schedule.Once(_, var debounce) && debounce != null;
    if (due != null
        && successor != null
        && !successor.equals(due)
        && (isDebounced || new KeptExecutions(before, request, context).postpones(due))) {
      supersede(before, successor, context);
    }
  }

  /// Called when a trigger adds an execution at `due`. One with its own payload or policy is other
  /// work.
  static void triggered(
      Job before, Instant due, ManualRunCommand.TriggerJob trigger, ApplyContext context) {
    if (before.status() != JobStatus.PAUSED
        && trigger.payload() == null
        && trigger.overlap() == null) {
      supersede(before, due, context);
    }
  }

  private static void supersede(Job job, Instant successor, ApplyContext context) {
    SlotEntry entry = context.entry(job, job.nextDue());
    StoredLease lease =
        entry == null ? null : context.writer().leases().lease(entry.job(), entry.due());
    if (entry != null
        && entry.cause().origin() == SlotEntry.Origin.SCHEDULED
        && lease != null
        && lease.mayBeHeld()) {
      context.putNote(entry, ExecutionNote.SUCCESSOR, successor);
    }
  }

  /// Ends a released execution if another has taken its place, and returns whether it did.
  static boolean endIfSuperseded(
      Job job, SlotEntry entry, StoredLease lease, ApplyContext context) {
    Instant successor = lease.mayBeHeld() ? context.note(entry, ExecutionNote.SUCCESSOR) : null;
    if (successor == null
        || job.spec().schedule().recurring()
        || !ExecutionPhase.of(job, entry, null, context).isUnstarted()
        || EarlyEvents.exist(job, entry.due(), context)) {
      return false;
    }
    // A job whose successor has finished is waiting for this execution, to get its final status.
    Outcome outcome = context.writer().outcome(job.number(), successor);
    if (job.nextDue() == null && outcome == null) {
      return false;
    }
    context.executions().drop(entry, Outcome.CANCELLED, "superseded by a later request");
    if (job.nextDue() == null && outcome != null) {
      ExecutionTransitions.endOnce(job, successor, outcome, null, context);
    }
    OneTimeOverlapTransitions.startNext(job, context);
    return true;
  }
}
