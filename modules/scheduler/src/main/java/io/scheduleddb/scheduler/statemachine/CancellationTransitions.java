package io.scheduleddb.scheduler.statemachine;

import static io.scheduleddb.api.delivery.ExecutionState.Untimed.LEASED;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.scheduler.coordination.Inbox;

/// Cancels a single execution. The job keeps its schedule; a one-time job ends with its last
/// execution.
final class CancellationTransitions {
  private CancellationTransitions() {}

  static Reply cancel(ManualRunCommand.CancelExecution cancel, ApplyContext context) {
    Job job = context.writer().job(cancel.id());
    if (job == null) {
      return Refusals.notFound(cancel.id());
    }
    SlotEntry entry = context.entry(job, cancel.due());
    if (entry == null) {
      Outcome outcome = context.writer().outcome(job.number(), cancel.due());
      return outcome == null
          ? refused(Problem.Kind.NOT_FOUND, cancel, "doesn't exist")
          : refused(Problem.Kind.CONFLICT, cancel, "has already finished as " + outcome.text());
    }
    if (entry.state() == LEASED) {
      Leases.cancel(entry, cancel.reason(), context);
      return new Reply.Done();
    }
    if (cancel.inFlight().contains(entry.due())) {
      context.effects().add(new Inbox.Message.AbortCall(entry, cancel.reason()));
      return new Reply.Done();
    }
    if (isUpcoming(job, entry, context)) {
      return refused(
          Problem.Kind.CONFLICT, cancel, "hasn't started; pause, change or cancel the job instead");
    }
    if (GrantTransitions.mayHaveStarted(entry, context)) {
      return refused(
          Problem.Kind.UNAVAILABLE,
          cancel,
          "may have been started by the previous leader; nothing was changed");
    }
    context.executions().remove(entry);
    ExecutionTransitions.end(job, entry, Outcome.CANCELLED, cancel.reason(), context);
    return new Reply.Done();
  }

  /// Returns whether the execution isn't due, or its recurring job hasn't advanced past it. Ending
  /// the latter would leave the job without a next execution.
  private static boolean isUpcoming(Job job, SlotEntry entry, ApplyContext context) {
    return (entry.isFirst()
            && entry.cause().origin() == SlotEntry.Origin.SCHEDULED
            && entry.due().isAfter(context.now()))
        || (job.spec().schedule().recurring() && entry.due().equals(job.nextDue()));
  }

  private static Reply refused(
      Problem.Kind kind, ManualRunCommand.CancelExecution cancel, String why) {
    return Refusals.refused(
        kind, "the execution of job \"%s\" at %s %s".formatted(cancel.id(), cancel.due(), why));
  }
}
