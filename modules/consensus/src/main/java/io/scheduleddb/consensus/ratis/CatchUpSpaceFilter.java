package io.scheduleddb.consensus.ratis;

import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.jspecify.annotations.Nullable;

/// Refuses a backlog of entries that this node has no room to apply.
///
/// A leader sends its backlog to a member without space when it needs that member for a majority.
/// If the backlog filled the disk, the member would exit, and fail at the same entries after each
/// restart. Only committed entries are refused, so a member that is caught up still takes
/// deletions. Thread-safe.
final class CatchUpSpaceFilter implements RefusingFilter {
  /// An entry takes room in the log, in SQLite's write-ahead log and in the store.
  private static final int COPIES = 3;

  private final LongSupplier freeBytes;
  private final LongSupplier applied;

  /// The sizes of the accepted requests that aren't applied yet, by their last index.
  private final NavigableMap<Long, Integer> unapplied = new TreeMap<>();

  private long unappliedBytes;

  /// @param applied supplies this node's applied index
  CatchUpSpaceFilter(LongSupplier freeBytes, LongSupplier applied) {
    this.freeBytes = freeBytes;
    this.applied = applied;
  }

  @Override
  public @Nullable String refusal(Object message) {
    return message instanceof AppendEntriesRequestProto append
            && append.getEntriesCount() > 0
            && append.getEntries(0).getIndex() <= append.getLeaderCommit()
            && !reserve(append.getEntriesList().getLast().getIndex(), append.getSerializedSize())
        ? "this node has too little disk space to catch up"
        : null;
  }

  private synchronized boolean reserve(long lastIndex, int bytes) {
    forget(unapplied.headMap(applied.getAsLong(), true));
    // The leader is repeating these.
    forget(unapplied.tailMap(lastIndex, true));
    if (freeBytes.getAsLong() < RatisSettings.FREE_BYTES + COPIES * (unappliedBytes + bytes)) {
      return false;
    }
    unapplied.put(lastIndex, bytes);
    unappliedBytes += bytes;
    return true;
  }

  private void forget(Map<Long, Integer> requests) {
    requests.values().forEach(bytes -> unappliedBytes -= bytes);
    requests.clear();
  }
}
