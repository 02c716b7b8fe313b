package io.scheduleddb.scheduler.step;

import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.dependency.DependentRun;
import io.scheduleddb.api.store.NoteStore;
import java.util.HexFormat;
import java.util.List;

/// The open children that take the outcome of a job, because it held their unique key. Each has a
/// [HolderLink] back to it.
///
/// @param holder the number of that job
public record Followers(long holder) {
  private static final String PREFIX = ExecutionNote.FOLLOWER_PREFIX;

  public void add(NoteStore.Writer store, long child) {
    store.putNote(holder, DependentRun.ONCE, note(child), "");
  }

  public void remove(NoteStore.Writer store, long child) {
    store.putNote(holder, DependentRun.ONCE, note(child), null);
  }

  /// Returns the lowest job numbers in the list.
  public List<Long> first(NoteStore.Reader store, int limit) {
    return store.range(holder, DependentRun.ONCE, PREFIX, PREFIX + '~', limit).keySet().stream()
        .map(key -> HexFormat.fromHexDigitsToLong(key.substring(PREFIX.length())))
        .toList();
  }

  public boolean exist(NoteStore.Reader store) {
    return !first(store, 1).isEmpty();
  }

  private static ExecutionNote<String> note(long child) {
    return ExecutionNote.text(PREFIX + HexFormat.of().toHexDigits(child));
  }
}
