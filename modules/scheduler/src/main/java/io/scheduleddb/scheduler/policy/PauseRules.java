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
    return job.status() == JobStatus.PAUSED
        && entry.isFirst()
        && notes.note(entry.job(), entry.due(), ExecutionNote.PAUSED) != null;
  }
}
