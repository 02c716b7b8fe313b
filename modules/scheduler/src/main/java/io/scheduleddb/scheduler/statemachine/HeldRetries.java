package io.scheduleddb.scheduler.statemachine;

import static io.scheduleddb.api.delivery.ExecutionState.Untimed.LEASED;
import static io.scheduleddb.api.delivery.ExecutionState.Untimed.QUEUED;

import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.delivery.ExecutionState.Timed;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.scheduler.policy.PauseRules;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.statemachine.core.ExecutionPhase;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What a pause does to the executions that have started, unless it has `hold_retries: false`.
///
/// Each gets the note [ExecutionNote#RETRIES_HELD_AFTER] until the job is resumed. A retry that is
/// waiting is held at once, and that of a running attempt when the attempt fails. A retry whose
/// call may be in flight keeps its start time. If that call is never recorded, the dispatcher
/// passes it to [PausedExecutions#stop].
///
/// Nothing here needs a `LogFeature`, because only format 21 and later set the note.
final class HeldRetries {

  private HeldRetries() {}

  /// Holds the retries of a job, after [PausedExecutions#suspend] has set its other executions
  /// aside.
  static void begin(Job job, @Nullable List<Instant> inFlight, ApplyContext context) {
    for (SlotEntry entry : context.open(job.number()).timedOr(QUEUED, LEASED).stream().toList()) {
      context.putNote(entry, ExecutionNote.RETRIES_HELD_AFTER, 0);
      context.putNote(entry, ExecutionNote.RETRY_WAS_HELD, true);
      if (ExecutionPhase.of(job, entry, inFlight, context) instanceof ExecutionPhase.InBackoff) {
        PausedExecutions.hold(job, entry, context);
      } else if (entry.state() instanceof Timed) {
        context.changed(entry);
      }
    }
  }

  /// Holds the retry that a failed attempt has just stored, if the job's pause applies to it.
  static void retryStored(Job job, Instant due, ApplyContext context) {
    SlotEntry retry = job.status() == JobStatus.PAUSED ? context.entry(job, due) : null;
    if (retry != null && PauseRules.holdsRetry(job, retry, context.notes())) {
      PausedExecutions.hold(job, retry, context);
      PausedExecutions.startWaiting(job, context);
    }
  }

  /// Exempts one attempt from the pause, for "retry now". The caller gives it a start time.
  static void allow(Job job, SlotEntry retry, ApplyContext context) {
    if (PauseRules.holdsRetry(job, retry, context.notes())) {
      context.putNote(retry, ExecutionNote.RETRIES_HELD_AFTER, retry.attempt());
      context.putNote(retry, ExecutionNote.NOT_BEFORE, null);
    }
  }

  /// Removes the notes after [PausedExecutions#resume], so that they don't apply to a later pause.
  static void end(Job job, ApplyContext context) {
    for (SlotEntry entry : context.open(job.number()).timedOr(QUEUED, LEASED).stream().toList()) {
      if (context.note(entry, ExecutionNote.RETRIES_HELD_AFTER) != null) {
        context.putNote(entry, ExecutionNote.RETRIES_HELD_AFTER, null);
      }
    }
  }
}
