package io.scheduleddb.storage.sqlite;

import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A fair, non-reentrant lock with shared and exclusive modes. A request for the exclusive lock
/// waits only for earlier requests, so later ones can't starve it. A shared lock may be released by
/// a thread other than the one that acquired it.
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
