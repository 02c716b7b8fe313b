package io.scheduleddb.scheduler.policy;

import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.step.ParentLink;
import io.scheduleddb.api.store.NoteStore;
import io.scheduleddb.scheduler.step.PendingCancellation;
import io.scheduleddb.scheduler.step.StepRecords;
import java.time.Instant;

/// Decides what the state of its ancestors means for a child. Operations on the children of an
/// execution take many log entries, so whatever starts or redelivers a child asks here first.
public final class ParentRules {

  private ParentRules() {}

  /// Returns whether a job is a child that must not start, because of a cancellation or a pause.
  public static boolean isBlocked(Job job, SlotEntry entry, NoteStore.Reader notes) {
    ParentLink link = StepRecords.parentOf(notes, job);
    return link != null
        && (PendingCancellation.of(link, notes) != null || isHeld(link, entry, notes));
  }

  /// Returns whether the pause of its parent holds a child that isn't running.
  public static boolean isHeld(ParentLink link, SlotEntry child, NoteStore.Reader notes) {
    return notes.note(link.job(), link.due(), ExecutionNote.HELD_SINCE) != null
        && child.isFirst()
        && !StepRecords.stateOf(notes, child).hasProgress();
  }

  /// Returns whether a job is a child whose work a restart of one of its ancestors does again.
  public static boolean isReplaced(Job job, Instant due, NoteStore.Reader notes) {
    ParentLink link = StepRecords.parentOf(notes, job);
    return link != null
        && (isMarked(job.number(), due, notes)
            || link.lineage().stream()
                .anyMatch(
                    each -> hasRestarted(each, notes) || isMarked(each.job(), each.due(), notes)));
  }

  private static boolean hasRestarted(ParentLink.Ancestor ancestor, NoteStore.Reader notes) {
    StepRecords records = StepRecords.of(notes, ancestor.job(), ancestor.due());
    return records != null && records.state().generation != ancestor.generation();
  }

  private static boolean isMarked(long job, Instant due, NoteStore.Reader notes) {
    return notes.note(job, due, ExecutionNote.REPLACED) != null;
  }
}
