package io.scheduleddb.storage;

import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.store.NoteStore;
import io.scheduleddb.storage.table.ExecutionInputTable;
import java.time.Instant;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/// Reads notes through the reader pool. Each call is one statement.
record NoteReader(SqliteJobStore store) implements NoteStore.Reader {
  @Override
  public @Nullable String text(long job, Instant due, ExecutionNote<?> note) {
    return store.<@Nullable String>ask(
        session -> ExecutionInputTable.note(session, job, due, note));
  }

  @Override
  public SequencedMap<String, String> range(
      long job, Instant due, String after, String before, int limit) {
    return store.ask(session -> ExecutionInputTable.range(session, job, due, after, before, limit));
  }
}
