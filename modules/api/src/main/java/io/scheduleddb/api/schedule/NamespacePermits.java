package io.scheduleddb.api.schedule;

import io.scheduleddb.api.NamespaceName;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/// A fair semaphore per namespace, which takes memory only while it is in use. Thread-safe.
public final class NamespacePermits {
  private final int permits;
  private final ConcurrentHashMap<NamespaceName, Entry> entries = new ConcurrentHashMap<>();

  /// @param users the threads that hold a permit or wait for one
  private record Entry(Semaphore semaphore, int users) {
    Entry plus(int more) {
      return new Entry(semaphore, users + more);
    }
  }

  /// @param permits the number of permits of each namespace
  public NamespacePermits(int permits) {
    this.permits = permits;
  }

  /// Waits for a permit.
  public void acquire(NamespaceName namespace) {
    join(namespace).semaphore.acquireUninterruptibly();
  }

  /// Waits for a permit; returns false after `timeout`, or if `maxWaiting` threads already wait.
  public boolean tryAcquire(NamespaceName namespace, int maxWaiting, Duration timeout) {
    Entry entry = join(namespace);
    try {
      if (entry.users <= permits + maxWaiting
          && entry.semaphore.tryAcquire(timeout.toNanos(), TimeUnit.NANOSECONDS)) {
        return true;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    leave(namespace);
    return false;
  }

  /// Frees a permit.
  public void free(NamespaceName namespace) {
    Objects.requireNonNull(entries.get(namespace)).semaphore.release();
    leave(namespace);
  }

  private Entry join(NamespaceName namespace) {
    return entries.compute(
        namespace,
        (_, entry) -> entry == null ? new Entry(new Semaphore(permits, true), 1) : entry.plus(1));
  }

  private void leave(NamespaceName namespace) {
    entries.computeIfPresent(namespace, (_, entry) -> entry.users == 1 ? null : entry.plus(-1));
  }
}
