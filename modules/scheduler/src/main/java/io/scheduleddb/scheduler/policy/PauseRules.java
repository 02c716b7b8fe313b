package io.scheduleddb.scheduler.policy;

import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.store.NoteStore;

/// Decides what a pause means for an execution that has kept its start time.
public final class PauseRules {
  private PauseRules() {}

  /// Returns whether its call must not start, although an earlier call of the attempt may have.
  public static boolean stops(Job job, SlotEntry entry, NoteStore.Reader notes) {
    return holdsRetry(job, entry, notes)
        || (job.status() == JobStatus.PAUSED
            && entry.isFirst()
            && notes.note(entry.job(), entry.due(), ExecutionNote.PAUSED) != null);
  }

  /// Returns whether an entry is a retry that must not start before its job is resumed.
  public static boolean holdsRetry(Job job, SlotEntry entry, NoteStore.Reader notes) {
    if (job.status() != JobStatus.PAUSED || entry.isFirst()) {
      return false;
    }
    Integer allowed = notes.note(entry.job(), entry.due(), ExecutionNote.RETRIES_HELD_AFTER);
    return allowed != null && entry.attempt() > allowed;
  }

  /// Returns whether a pause may have let an execution overtake another, or be overtaken.
  static boolean mayBeOutOfOrder(SlotEntry entry, NoteStore.Reader notes) {
    return notes.note(entry.job(), entry.due(), ExecutionNote.IGNORES_PAUSE) != null
        || notes.note(entry.job(), entry.due(), ExecutionNote.RETRY_WAS_HELD) != null;
  }
}
