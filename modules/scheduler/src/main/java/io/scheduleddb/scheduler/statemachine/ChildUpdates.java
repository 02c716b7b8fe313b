package io.scheduleddb.scheduler.statemachine;

import static io.scheduleddb.api.delivery.ExecutionState.Untimed.HELD;
import static io.scheduleddb.api.delivery.ExecutionState.Untimed.QUEUED;

import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.step.ParentLink;
import io.scheduleddb.scheduler.policy.ParentRules;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.statemachine.queue.QueueTicketTransitions;
import java.time.Instant;

/// Brings the descendants of an execution into line with its pause, its key and its restarts.
///
/// [StepOperations#updateChildren] begins the update, and [StepOperationTransitions] passes each
/// child and each of the [OpenDescendants] to this class. The result depends only on the current
/// state, so a later update simply replaces one that hasn't finished.
final class ChildUpdates {

  private ChildUpdates() {}

  static void update(Job child, ParentLink link, Instant due, ApplyContext context) {
    if (context.notes().note(child.number(), due, ExecutionNote.REPLACED) == null
        && ParentRules.isReplaced(child, due, context.notes())) {
      // A failed child is kept for longer than an ancestor that completes after its restart.
      context.putNote(child.number(), due, ExecutionNote.REPLACED, true);
      StepOperations.updateChildren(child, due, context);
    }
    SlotEntry entry = context.entry(child, due);
    if (entry == null) {
      return;
    }
    // A child with a start time may have a call in flight, and is left to ChildStarts.
    if (entry.state() == QUEUED && !hold(child, link, entry, context)) {
      QueueTicketTransitions.findLender(entry, context);
    } else if (entry.state() == HELD
        && child.status() != JobStatus.PAUSED
        && !ParentRules.isHeld(link, entry, context.notes())) {
      PausedExecutions.resume(child, context);
    }
  }

  /// Takes a child that isn't running out of its queue if its parent's pause applies to it, and
  /// returns whether it did.
  static boolean hold(Job child, ParentLink link, SlotEntry entry, ApplyContext context) {
    boolean isHeld = ParentRules.isHeld(link, entry, context.notes());
    if (isHeld) {
      context.executions().move(child, entry, HELD);
    }
    return isHeld;
  }
}
