package io.scheduleddb.testkit.store;

import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.store.NoteStore;
import io.scheduleddb.testkit.store.DependencyTables.Content;
import io.scheduleddb.testkit.store.DependencyTables.Input;
import java.time.Instant;
import java.util.List;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/// The notes of one transaction.
record MemoryNotes(DependencyTables rows, MemoryWriter writer) implements NoteStore.Writer {
  @Override
  public @Nullable String text(long job, Instant due, ExecutionNote<?> note) {
    return rows.text(job, due, note);
  }

  @Override
  public SequencedMap<String, String> range(
      long job, Instant due, String after, String before, int limit) {
    return rows.range(job, due, after, before, limit);
  }

  @Override
  public void putText(long job, Instant due, ExecutionNote<?> note, @Nullable String text) {
    writer.set(
        rows.inputs, Input.of(job, due, note.key()), text == null ? null : new Content(null, text));
  }

  @Override
  public List<Instant> resumable(long job) {
    return rows.inputs(job, Instant.MIN, Instant.MAX).keySet().stream()
        .filter(input -> input.name().equals(ExecutionNote.CHECKPOINT.key()))
        .map(input -> input.execution().due())
        .toList();
  }
}
