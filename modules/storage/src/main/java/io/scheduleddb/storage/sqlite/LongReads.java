package io.scheduleddb.storage.sqlite;

import io.scheduleddb.api.FailStop;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;

/// Tracks reads of the whole database, such as copies and digests. Each has its own session.
///
/// While a long read runs, later commits can't be checkpointed, so the write-ahead log grows. If
/// the writer had to checkpoint all those commits, its first commit after the read would stall. The
/// writer therefore skips checkpoints while [#running] is true, and the thread that ends the read
/// runs the checkpoint.
public final class LongReads {
  private final AtomicInteger running = new AtomicInteger();
  private final int logPages;
  private final FailStop failStop;
  private final Stopwatch checkpoints;

  /// @param checkpoints times each checkpoint
  public LongReads(int logPages, FailStop failStop, Stopwatch checkpoints) {
    this.logPages = logPages;
    this.failStop = failStop;
    this.checkpoints = checkpoints;
  }

  /// Returns whether a long read is running.
  public boolean running() {
    return running.get() > 0;
  }

  /// Returns the number of running long reads.
  public int count() {
    return running.get();
  }

  /// Begins a long read with a session from `opening`.
  public LongRead begin(Supplier<Session> opening) {
    running.incrementAndGet();
    try {
      return new LongRead(opening.get());
    } catch (RuntimeException | Error e) {
      running.decrementAndGet();
      throw e;
    }
  }

  /// A long read. It may be used by different threads, one at a time.
  public final class LongRead implements AutoCloseable {
    private final Session session;

    private LongRead(Session session) {
      this.session = session;
    }

    /// Runs `work` in the session, continuing any transaction that an earlier call left open.
    public <T> T use(Function<Session, T> work) {
      return session.use(work);
    }

    /// Ends the read and checkpoints the write-ahead log that accumulated during it.
    @Override
    public void close() {
      try (session) {
        session.enter();
        session.rollback();
        checkpoints.time(() -> session.checkpointUntilBelow(logPages));
      } catch (SqliteStorageException e) {
        // Stop the node instead of retrying. After a failed sync, a later successful sync doesn't
        // mean that the earlier data is on disk.
        if (e.isMediaFailure()) {
          failStop.fail("the database can't be written", e);
        }
        throw e;
      } finally {
        running.decrementAndGet();
      }
    }
  }
}
