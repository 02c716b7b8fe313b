package io.scheduleddb.testkit.store;

import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.store.NoteStore;
import java.time.Instant;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/// Reads the committed notes.
record MemoryNoteReader(MemoryJobStore store) implements NoteStore.Reader {
  @Override
  public @Nullable String text(long job, Instant due, ExecutionNote<?> note) {
    return store.<@Nullable String>committed(tables -> tables.dependencies.text(job, due, note));
  }

  @Override
  public SequencedMap<String, String> range(
      long job, Instant due, String after, String before, int limit) {
    return store.committed(tables -> tables.dependencies.range(job, due, after, before, limit));
  }
}
