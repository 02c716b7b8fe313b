package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import java.time.Instant;

/// Redelivers the unsuccessful children of a group. [StepOperations#redeliverChildren] begins the
/// redelivery, and [StepOperationTransitions] passes each child to this class.
final class ChildRedelivery {
  private ChildRedelivery() {}

  /// Redelivers a child that didn't complete. A child that a user has cancelled stays cancelled.
  static void redeliver(Job child, Instant due, ApplyContext context) {
    Outcome outcome = context.writer().outcome(child.number(), due);
    if (outcome != null
        && outcome != Outcome.COMPLETED
        && (child.status() != JobStatus.CANCELLED
            || context.notes().note(child.number(), due, ExecutionNote.ABANDONED) != null)) {
      RedeliveryTransitions.redeliverChild(child, due, context);
    }
  }
}
