package io.scheduleddb.api.store;

import io.scheduleddb.api.delivery.SlotEntry;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The operations of a [JobStore] writer on redeliveries and backfills
/// ([SlotEntry.Origin#isRedeliveryOrBackfill]). The cost of a query depends on the size of its
/// result, not on the total number of entries.
public interface RedeliveryStore {

  /// How many of a job's latest executions [#hasCompletedSince] examines.
  int RECENT_EXECUTIONS = 100;

  /// Returns whether the job has a completed execution that was scheduled or recorded later than
  /// the finished one at `due`.
  boolean hasCompletedSince(long job, Instant due);

  /// Returns when the outcome of an execution was recorded, or null if it has none.
  @Nullable Instant recordedAt(long job, Instant due);

  /// Removes the outcome of an execution, if any. Returns the number of its last attempt, or 0 if
  /// there was none.
  int reopen(long job, Instant due);

  /// Counts a job's entries, up to `limit`.
  int count(long job, int limit);

  /// Returns a job's entries that aren't parked.
  List<SlotEntry> started(long job);

  /// Returns a job's oldest parked entry, or null.
  @Nullable SlotEntry waiting(long job);
}
