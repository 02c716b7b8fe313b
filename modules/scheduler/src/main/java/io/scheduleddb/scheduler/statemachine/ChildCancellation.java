package io.scheduleddb.scheduler.statemachine;

import static io.scheduleddb.api.delivery.ExecutionState.Untimed.QUEUED;

import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.step.ParentLink;
import io.scheduleddb.api.step.StepLimits;
import io.scheduleddb.api.step.StoredStep;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.statemachine.core.ExecutionTransitions;
import io.scheduleddb.scheduler.step.PendingCancellation;
import io.scheduleddb.scheduler.step.StepRecords;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Cancels the descendants of an execution that was cancelled, or of a group that timed out.
///
/// [StepOperations#cancelChildren] begins the cancellation, and [StepOperationTransitions] passes
/// each child and each of the [OpenDescendants] to this class. An open child that ends as cancelled
/// also begins the cancellation of its own children ([StepTransitions#ended]), which covers those
/// that it has created since, or under release 1.2.
final class ChildCancellation {
  private static final String PARENT_CANCELLED = "its parent was cancelled";
  private static final String GROUP_TIMED_OUT = "its group timed out";
  private static final String GROUP_IS_STUCK =
      "its group was stuck: no worker took any of its jobs for "
          + StepLimits.DEFAULT_GROUP_TIMEOUT.toHours()
          + " hours";
  private static final String KEY_IS_STUCK =
      GROUP_IS_STUCK + ", and it was still waiting for its concurrency key";

  private ChildCancellation() {}

  /// Cancels a child or, if it has finished, its descendants.
  ///
  /// @param inFlight as in [ExecutionPhase#of]
  static void cancel(
      Job child,
      ParentLink link,
      Instant due,
      PendingCancellation cancellation,
      @Nullable List<Instant> inFlight,
      ApplyContext context) {
    StepRecords own = context.steps(child.number(), due);
    if (!child.status().isFinal()) {
      boolean timedOut = cancellation.group() != null && link.job() == cancellation.job();
      SlotEntry entry = context.entry(child, due);
      if (timedOut
          && entry != null
          && entry.state() == QUEUED
          && hasDefaultTimeout(link, context)) {
        // No user requested this loss, so it is a failure: it is listed, and sends
        // notifications.
        StepOperations.cancelChildrenOf(child, entry, context);
        QueueTicket ticket = context.ticket(entry);
        boolean lacksKey =
            ticket != null
                && ticket.stage() == QueueTicket.Stage.KEY
                && ticket.placement().key() != null;
        context.executions().remove(entry);
        ExecutionTransitions.end(
            child, entry, Outcome.TIMEOUT, lacksKey ? KEY_IS_STUCK : GROUP_IS_STUCK, context);
        return;
      }
      String reason = timedOut ? GROUP_TIMED_OUT : PARENT_CANCELLED;
      context.putNote(child.number(), due, ExecutionNote.ABANDONED, true);
      var _ = JobTransitions.cancel(child, reason, inFlight, List.of(), context);
    } else if (own != null && StepOperations.mayHaveDescendants(own, context)) {
      StepOperations.cancelChildren(child, own, null, context);
    }
  }

  private static boolean hasDefaultTimeout(ParentLink link, ApplyContext context) {
    StepRecords parent = context.steps(link.job(), link.due());
    StoredStep group = parent == null ? null : parent.step(link.group());
    return group != null && group.group().activeAt() != null;
  }
}
