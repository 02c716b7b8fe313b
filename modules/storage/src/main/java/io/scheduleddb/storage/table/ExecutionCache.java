package io.scheduleddb.storage.table;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Caches rows that the writer has recently stored for open executions, such as slot entries. A
/// transition often reads a row that it or the previous log entry has written.
///
/// It holds at most one row per job, which is always equal to the stored row. Every change to the
/// table must update the cache, and a rollback clears it. Confined to the writer's session.
public final class ExecutionCache<T> {
  /// A power of two. Consecutive job numbers never evict each other.
  private static final int CAPACITY = 1_024;

  private final List<@Nullable Cached<T>> rows =
      new ArrayList<>(Collections.nCopies(CAPACITY, null));

  private record Cached<T>(long job, Instant due, T row) {}

  /// Returns the row of an execution, or null if it isn't cached.
  public @Nullable T get(long job, Instant due) {
    Cached<T> cached = rows.get(index(job));
    return cached != null && cached.job == job && cached.due.equals(due) ? cached.row : null;
  }

  /// Caches a row, which must be equal to what reading it back would return.
  public void put(long job, Instant due, T row) {
    rows.set(index(job), new Cached<>(job, due, row));
  }

  /// Evicts the job's row, whichever execution it belongs to.
  public void forget(long job) {
    rows.set(index(job), null);
  }

  public void forgetAll() {
    Collections.fill(rows, null);
  }

  private static int index(long job) {
    return (int) job & (CAPACITY - 1);
  }
}
