package io.scheduleddb.storage.sqlite;

import io.scheduleddb.api.FailStop;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/// Checkpoints the write-ahead log whenever it grows past a threshold.
///
/// A checkpoint writes each changed page to its position in the database and syncs twice, which
/// takes about 100 ms. A background thread does this so that commits don't wait. However, SQLite
/// restarts the log only when all of it has been checkpointed, which the background thread never
/// achieves while the writer commits continuously. Once only a few pages remain, the writer
/// therefore checkpoints them itself.
///
/// A checkpoint begins by syncing the log. Writing all of it at once would occupy the disk for tens
/// of milliseconds, and delay the syncs of the replicated log by as much. The background thread
/// therefore also syncs the log while it grows.
///
/// Overlapping reads can keep even a checkpointed log from restarting. If the log outgrows the room
/// that the disk has for it, the writer therefore waits for those reads, and empties it.
public final class WalCheckpointer implements AutoCloseable {
  /// The largest number of remaining pages that the writer checkpoints itself. Such a checkpoint
  /// takes a few milliseconds, mostly for the syncs.
  public static final int SHORT = 256;

  /// When the log reaches this multiple of the threshold, the writer waits for the checkpoint
  /// instead of letting it run in the background.
  public static final int BLOCKING_FACTOR = 4;

  /// The number of new pages after which the log is synced.
  private static final int SYNC_PAGES = 256;

  /// How long each commit waits while the log is over its limit. Longer reads slow the writer down.
  private static final Duration MAX_WAIT_FOR_READS = Duration.ofMillis(250);

  private final int pages;
  private final Runnable syncLog;
  private final Session session;
  private final FailStop failStop;
  private final Stopwatch checkpoints;
  private final ExecutorService thread =
      Executors.newSingleThreadExecutor(Thread.ofPlatform().name("log-mover").daemon().factory());

  /// The background checkpoint or sync. Accessed only by the writer's thread.
  private CompletableFuture<Void> background = CompletableFuture.completedFuture(null);

  /// The size of the log when it was last synced. Accessed only by the writer's thread.
  private long synced;

  private volatile long maxPages = Long.MAX_VALUE;

  /// @param pages the size of the log that triggers a checkpoint
  /// @param syncLog syncs the log's file
  /// @param session a dedicated session, which is closed with this object
  /// @param failStop notified if a background checkpoint fails
  /// @param checkpoints times each checkpoint, on either thread
  public WalCheckpointer(
      int pages, Runnable syncLog, Session session, FailStop failStop, Stopwatch checkpoints) {
    this.pages = pages;
    this.syncLog = syncLog;
    this.session = session;
    this.failStop = failStop;
    this.checkpoints = checkpoints;
  }

  /// Sets the size at which the writer empties the log before it continues. Thread-safe.
  public void limit(long maxBytes) {
    maxPages = maxBytes / 4096;
  }

  /// Starts a checkpoint if one is needed. Called on the writer's thread after each commit.
  public void committed(Session writer) {
    Session.Log log = writer.log();
    if (log.written() >= maxPages) {
      background.join();
      checkpoints.time(() -> writer.tryEmptyLog(MAX_WAIT_FOR_READS));
      return;
    }
    if (log.written() < pages) {
      syncIfGrown(log.written());
      return;
    }
    boolean tooLong = log.written() >= (long) BLOCKING_FACTOR * pages;
    if (log.left() == 0 || !(tooLong || background.isDone())) {
      return;
    }
    // `join` rethrows the failure of an earlier background checkpoint. This is intended, because a
    // failed sync must never be retried.
    background.join();
    if (tooLong || log.left() <= SHORT) {
      checkpoints.time(writer::checkpoint);
    } else {
      background = inBackground(this::move);
    }
  }

  private void syncIfGrown(long written) {
    if (written < synced) {
      synced = 0; // The log has restarted.
    }
    if (written - synced >= SYNC_PAGES && background.isDone()) {
      background.join();
      synced = written;
      background = inBackground(syncLog);
    }
  }

  private CompletableFuture<Void> inBackground(Runnable write) {
    return CompletableFuture.runAsync(
        () -> {
          try {
            write.run();
          } catch (SqliteStorageException e) {
            failStop.fail("the database can't be written", e);
            throw e;
          }
        },
        thread);
  }

  private void move() {
    session.enter();
    try {
      checkpoints.time(() -> session.checkpointUntilBelow(SHORT / 2));
    } finally {
      session.leave();
    }
  }

  /// Waits for a running checkpoint.
  @Override
  public void close() {
    thread.close();
    session.close();
  }
}
