package io.scheduleddb.scheduler.statemachine;

import static io.scheduleddb.api.delivery.ExecutionState.Untimed.LEASED;
import static io.scheduleddb.api.delivery.ExecutionState.Untimed.QUEUED;

import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.delivery.ExecutionState;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobStatus;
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
        context.putNote(entry, ExecutionNote.HELD_SINCE, context.now());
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

  /// Releases the executions of a job that has been resumed. Those with many open waits are left to
  /// a [StepOperations#update], which limits the work of each log entry.
  static void release(Job job, ApplyContext context) {
    if (!(job.spec().target() instanceof Target.Worker)) {
      return;
    }
    for (SlotEntry entry : context.entries(job)) {
      boolean isHeld = context.note(entry, ExecutionNote.HELD_SINCE) != null;
      StepRecords records = isHeld ? context.steps(entry.job(), entry.due()) : null;
      if (records == null) {
        if (isHeld) {
          context.putNote(entry, ExecutionNote.HELD_SINCE, null);
        }
      } else if (records.hasManyOpenWaits()) {
        StepOperations.update(job, records, context);
      } else {
        var _ = release(job, records, context);
        StepOperations.updateChildren(job, entry.due(), context);
      }
    }
  }

  /// Releases an execution that is still held although its job has been resumed, and returns
  /// whether there was one.
  static boolean release(Job job, StepRecords records, ApplyContext context) {
    Instant since = context.notes().note(records.job(), records.due(), ExecutionNote.HELD_SINCE);
    if (since == null || job.status() == JobStatus.PAUSED || job.status() == JobStatus.CANCELLED) {
      return false;
    }
    GroupTimeouts.resume(records, since, context);
    context.putNote(records.job(), records.due(), ExecutionNote.HELD_SINCE, null);
    Suspensions.update(records, false, context);
    return true;
  }
}
