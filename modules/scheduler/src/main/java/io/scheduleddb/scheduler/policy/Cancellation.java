package io.scheduleddb.scheduler.policy;

import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.store.NoteStore;
import org.jspecify.annotations.Nullable;

/// A request to cancel an execution that couldn't end at once, because its call may have been in
/// flight. The execution makes no further attempt, whatever happens to its job.
///
/// @param reason the user's reason, or null
public record Cancellation(@Nullable String reason) {
  /// Returns the cancellation of an open execution, or null.
  public static @Nullable Cancellation of(Job job, SlotEntry entry, NoteStore.Reader notes) {
    if (job.status() == JobStatus.CANCELLED) {
      return new Cancellation(job.reason());
    }
    String reason = notes.note(entry.job(), entry.due(), ExecutionNote.CANCELLED);
    return reason == null ? null : new Cancellation(reason.isEmpty() ? null : reason);
  }
}
