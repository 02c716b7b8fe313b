package io.scheduleddb.server.credentials;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.LongSupplier;

/// A bounded set whose elements expire unless they are added again. Thread-safe.
final class RecentSet<T> {
  private final int capacity;
  private final long lifetimeNanos;
  private final LongSupplier nanoTime;

  /// The time at which each element was last added, oldest first.
  private final LinkedHashMap<T, Long> added = new LinkedHashMap<>();

  RecentSet(int capacity, Duration lifetime, LongSupplier nanoTime) {
    this.capacity = capacity;
    this.lifetimeNanos = lifetime.toNanos();
    this.nanoTime = nanoTime;
  }

  synchronized void add(T element) {
    added.putLast(element, nanoTime.getAsLong());
    if (added.size() > capacity) {
      added.pollFirstEntry();
    }
  }

  synchronized boolean contains(T element) {
    Long at = added.get(element);
    return at != null && nanoTime.getAsLong() - at < lifetimeNanos;
  }

  synchronized List<T> elements() {
    return added.keySet().stream().filter(this::contains).toList();
  }
}
