package io.scheduleddb.scheduler.statemachine;

import static io.scheduleddb.api.delivery.ExecutionState.Untimed.LEASED;
import static io.scheduleddb.api.delivery.ExecutionState.Untimed.QUEUED;

import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.delivery.ExecutionState;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.step.StepRecords;
import java.time.Instant;
import java.util.Objects;

/// What an explicit pause and its end do to the executions of a worker job that have started.
///
/// Such an execution gets the note [ExecutionNote#HELD_SINCE]. It can finish its lease and its
/// retries, but once it is suspended it doesn't wake ([Suspensions#wake]), its [GroupTimeouts]
/// stand still, and its children don't start ([ParentRules]).
final class PausedWaits {
  private PausedWaits() {}

  static void hold(Job job, ApplyContext context) {
    if (!(job.spec().target() instanceof Target.Worker)
        || !context.has(LogFeature.RESUMABLE_RULES)) {
      return;
    }
    for (SlotEntry entry : context.entries(job)) {
      boolean hasStarted =
          entry.state() == LEASED
              || !entry.isFirst()
              || StepRecords.stateOf(context.notes(), entry).hasProgress();
      if (hasStarted && context.note(entry, ExecutionNote.HELD_SINCE) == null) {
        context.putNote(entry, ExecutionNote.HELD_SINCE, context.now().toString());
        StepOperations.updateChildren(job, entry.due(), context);
        if (context.isSuspended(entry)
            && (entry.state() == QUEUED || entry.state() instanceof ExecutionState.Timed)) {
          // It has been woken, but no worker has taken it yet.
          context.executions().move(job, entry, LEASED);
          Suspensions.wake(job, Objects.requireNonNull(context.entry(job, entry.due())), context);
        }
      }
    }
  }

  static void release(Job job, ApplyContext context) {
    if (!(job.spec().target() instanceof Target.Worker)) {
      return;
    }
    for (SlotEntry entry : context.entries(job)) {
      String since = context.note(entry, ExecutionNote.HELD_SINCE);
      StepRecords records = since == null ? null : context.steps(entry.job(), entry.due());
      if (since != null && records != null) {
        GroupTimeouts.resume(records, Instant.parse(since), context);
      }
      if (since != null) {
        context.putNote(entry, ExecutionNote.HELD_SINCE, null);
      }
      if (records != null) {
        Suspensions.update(records, false, context);
        StepOperations.updateChildren(job, entry.due(), context);
      }
    }
  }
}
