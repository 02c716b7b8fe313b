package io.scheduleddb.storage.sqlite;

import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A fair, non-reentrant lock with shared and exclusive modes. An exclusive request waits only for
/// earlier requests, however many arrive later. A shared hold may be released by another thread.
public final class SharedLock {
  private static final int ALL = 1 << 20;

  private final Semaphore free = new Semaphore(ALL, true);

  public void enter() {
    free.acquireUninterruptibly();
  }

  public void leave() {
    free.release();
  }

  public <T extends @Nullable Object> T pass(Supplier<T> work) {
    enter();
    try {
      return work.get();
    } finally {
      leave();
    }
  }

  public void alone(Runnable work) {
    free.acquireUninterruptibly(ALL);
    try {
      work.run();
    } finally {
      free.release(ALL);
    }
  }

  /// Runs `work` with the exclusive lock if no thread holds the lock or is waiting for it.
  /// Otherwise does nothing.
  public void aloneIfIdle(Runnable work) {
    if (!free.hasQueuedThreads() && free.tryAcquire(ALL)) {
      try {
        work.run();
      } finally {
        free.release(ALL);
      }
    }
  }
}
