package io.scheduleddb.api.store;

import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.step.Passes;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/// The [ExecutionNote]s, which hold an execution's steps, its records of children, its output and
/// its payload. They are purged with its attempts, and count toward the namespace's history.
public interface NoteStore {
  interface Reader {
    /// Returns the text of a note, or null if the execution lacks it.
    @Nullable String text(long job, Instant due, ExecutionNote<?> note);

    /// Returns the value of a note, or null if the execution lacks it.
    default <T> @Nullable T note(long job, Instant due, ExecutionNote<T> note) {
      String text = text(job, due, note);
      return text == null ? null : note.type().decoder().apply(text);
    }

    default Passes passes(long job, Instant due) {
      return Objects.requireNonNullElse(note(job, due, Passes.NOTE), Passes.NONE);
    }

    /// Returns the first `limit` notes whose keys are strictly between two others, by key.
    SequencedMap<String, String> range(
        long job, Instant due, String after, String before, int limit);

    /// Returns the payload with which an execution was triggered, or null.
    default @Nullable String payload(long job, Instant due) {
      return note(job, due, ExecutionNote.PAYLOAD);
    }
  }

  interface Writer extends Reader {
    /// Stores a note, or removes it if `text` is null.
    void putText(long job, Instant due, ExecutionNote<?> note, @Nullable String text);

    /// Stores a note, or removes it if `value` is null.
    default <T> void putNote(long job, Instant due, ExecutionNote<T> note, @Nullable T value) {
      putText(job, due, note, value == null ? null : note.type().encoder().apply(value));
    }

    /// Returns the scheduled times of a job's executions that have [ExecutionNote#CHECKPOINT], in
    /// order.
    List<Instant> resumable(long job);
  }
}
