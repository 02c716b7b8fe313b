package io.scheduleddb.scheduler.step;

import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.dependency.DependentRun;
import io.scheduleddb.api.step.ParentLink;
import io.scheduleddb.api.step.StepOperation;
import io.scheduleddb.api.store.NoteStore;
import java.time.Instant;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A cancellation of descendants that hasn't reached all of them yet. Until it has, a note of the
/// ancestor's job keeps them from starting, and keeps the job's history from being purged.
///
/// @param job the number of the ancestor's job
/// @param group the group that has timed out, or null for all descendants
public record PendingCancellation(long job, Instant due, @Nullable String group) {

  /// Returns the cancellation that will reach the job with this link, or null if there is none.
  public static @Nullable PendingCancellation of(ParentLink link, NoteStore.Reader notes) {
    return link.lineage().stream()
        .flatMap(each ->
            Stream.of(
                new PendingCancellation(each.job(), each.due(), null),
                new PendingCancellation(each.job(), each.due(), each.group())))
        .filter(each -> each.covers(link, notes))
        .findFirst()
        .orElse(null);
  }

  public static PendingCancellation of(StepOperation operation) {
    return new PendingCancellation(
        operation.key().job(), operation.key().due(), operation.scope().group());
  }

  /// Returns whether any execution of a job has a pending cancellation.
  public static boolean exists(long job, NoteStore.Reader notes) {
    String prefix = ExecutionNote.CANCELLATION_PREFIX;
    return !notes.range(job, DependentRun.ONCE, prefix, prefix + '~', 1).isEmpty();
  }

  /// @param index the log index at which it begins. A job that is opened later isn't affected
  public void begin(long index, NoteStore.Writer notes) {
    notes.putNote(job, DependentRun.ONCE, note(), Long.toString(index));
  }

  public void finish(NoteStore.Writer notes) {
    notes.putNote(job, DependentRun.ONCE, note(), null);
  }

  private boolean covers(ParentLink link, NoteStore.Reader notes) {
    String index = notes.note(job, DependentRun.ONCE, note());
    return index != null && link.openedAt() <= Long.parseLong(index);
  }

  private ExecutionNote<String> note() {
    return ExecutionNote.text(
        ExecutionNote.CANCELLATION_PREFIX
            + due.toEpochMilli()
            + (group == null ? "" : ":" + group));
  }
}
