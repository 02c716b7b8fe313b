package io.scheduleddb.storage.sqlite;

import io.scheduleddb.api.FailStop;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A fixed pool of reader sessions. The most recently returned session is used first, because its
/// cache is warm.
public final class ReaderPool implements AutoCloseable {
  private final int size;
  private final FailStop failStop;
  private final Semaphore free;
  private final Deque<Session> idle = new ArrayDeque<>();
  private volatile boolean closed;

  /// @param failStop notified of a disk failure or corruption. The caller of a read can't recover
  ///   from such an error, so without this every later request would fail too
  public ReaderPool(int size, Supplier<Session> opening, FailStop failStop) {
    this.size = size;
    this.failStop = failStop;
    free = new Semaphore(size);
    for (int i = 0; i < size; i++) {
      idle.push(opening.get());
    }
  }

  /// Runs `query` in a read transaction.
  public <T extends @Nullable Object> T read(Function<Session, T> query) {
    return withSession(session -> {
      try {
        return query.apply(session);
      } finally {
        session.rollback();
      }
    });
  }

  /// Runs `query`, which must be a single statement. This is cheaper than [#read], which uses an
  /// explicit transaction.
  public <T extends @Nullable Object> T ask(Function<Session, T> query) {
    return withSession(session -> session.<T>alone(query));
  }

  /// Runs `use` with a session that has no transaction open.
  public <T extends @Nullable Object> T withSession(Function<Session, T> use) {
    free.acquireUninterruptibly();
    try {
      Session session = take();
      session.enter();
      try {
        return use.apply(session);
      } catch (SqliteStorageException e) {
        if (e.isMediaFailure()) {
          failStop.fail("the database can't be read", e);
        }
        throw e;
      } finally {
        session.leave();
        returnToPool(session);
      }
    } finally {
      free.release();
    }
  }

  private synchronized Session take() {
    requireOpen();
    return idle.pop();
  }

  /// Throws if the store is closed, as a read would.
  public void requireOpen() {
    if (closed) {
      throw new IllegalStateException("the store is closed");
    }
  }

  private synchronized void returnToPool(Session session) {
    idle.push(session);
  }

  /// Waits for running reads. Later reads fail.
  @Override
  public void close() {
    free.acquireUninterruptibly(size);
    try {
      synchronized (this) {
        closed = true;
        idle.forEach(Session::close);
        idle.clear();
      }
    } finally {
      free.release(size);
    }
  }
}
