package org.apache.ratis.server.raftlog.segmented;

import java.io.IOException;
import java.lang.reflect.Method;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.internal.PrivateFields;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.RaftLogIndex;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLog.Task;

/// Reaches the thread that writes and syncs the log. This class is part of Scheduled-DB, and is in
/// Ratis' package because Ratis has no API for that. Callers must keep others from appending.
public final class LogWorkerAccess {
  private LogWorkerAccess() {}

  /// Does nothing. The worker syncs its entries before it runs a task that isn't another entry.
  private static final class Barrier extends Task {
    @Override
    void execute() {}

    /// The worker ignores a failure of the log for a task that ends before the last written entry.
    @Override
    long getEndIndex() {
      return Long.MAX_VALUE;
    }
  }

  /// Returns a future that completes on the worker's thread when all changes so far are on disk. It
  /// fails if the log has failed, and never completes if the log closes first.
  public static CompletableFuture<?> synced(RaftLog log) throws IOException {
    Task barrier = new Barrier();
    try {
      Method add = SegmentedRaftLogWorker.class.getDeclaredMethod("addIOTask", Task.class);
      add.setAccessible(true);
      add.invoke(worker(log), barrier);
    } catch (ReflectiveOperationException e) {
      throw new IOException("cannot queue a task for the log's worker", e);
    }
    return barrier.getFuture();
  }

  /// Tells the worker that the log is written and synced up to `index`. It must have no entries or
  /// truncations left to write.
  public static void continueAfter(RaftLog log, long index) {
    Object worker = worker(log);
    // The worker's queue publishes this field, together with the next task.
    PrivateFields.set(worker, "lastWrittenIndex", index);
    ((RaftLogIndex) PrivateFields.get(worker, "flushIndex")).updateToMax(index, _ -> {});
  }

  private static Object worker(RaftLog log) {
    return PrivateFields.get(log, "fileLogWorker");
  }
}
