package io.scheduleddb.link;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/// Fails requests that take too long. `CompletableFuture.orTimeout` wakes the timer thread twice
/// for each request, whereas this class schedules one check for the earliest deadline. Thread-safe.
final class RequestTimeouts implements AutoCloseable {
  /// The `System.nanoTime` at which each request in flight times out.
  private final IdentityHashMap<CompletableFuture<?>, Long> deadlines = new IdentityHashMap<>();

  private @Nullable Long nextCheck;
  private boolean closed;

  /// Fails `request` with a [TimeoutException] unless it completes within `timeout`.
  void add(CompletableFuture<?> request, Duration timeout) {
    if (register(request, System.nanoTime() + timeout.toNanos())) {
      var _ = request.whenComplete((_, _) -> remove(request));
    } else {
      abort(request);
    }
  }

  private synchronized boolean register(CompletableFuture<?> request, long deadline) {
    if (!closed) {
      deadlines.put(request, deadline);
      checkBy(deadline);
    }
    return !closed;
  }

  private synchronized void remove(CompletableFuture<?> request) {
    deadlines.remove(request);
  }

  private void checkBy(long deadline) {
    if (nextCheck == null || deadline - nextCheck < 0) {
      nextCheck = deadline;
      long delay = deadline - System.nanoTime();
      CompletableFuture.delayedExecutor(delay, TimeUnit.NANOSECONDS, Runnable::run)
          .execute(() -> expired(deadline).forEach(RequestTimeouts::timeOut));
    }
  }

  /// Returns the requests that have timed out, and schedules the next check.
  private synchronized List<CompletableFuture<?>> expired(long check) {
    if (nextCheck == null || nextCheck != check) {
      return List.of();
    }
    nextCheck = null;
    long now = System.nanoTime();
    List<CompletableFuture<?>> expired = new ArrayList<>();
    long shortest = Long.MAX_VALUE;
    for (var request : deadlines.entrySet()) {
      long remaining = request.getValue() - now;
      if (remaining <= 0) {
        expired.add(request.getKey());
      } else {
        shortest = Math.min(shortest, remaining);
      }
    }
    if (shortest != Long.MAX_VALUE) {
      checkBy(now + shortest);
    }
    return List.copyOf(expired);
  }

  private static void timeOut(CompletableFuture<?> request) {
    request.completeExceptionally(new TimeoutException());
  }

  private static void abort(CompletableFuture<?> request) {
    request.completeExceptionally(new IOException("the link is closed"));
  }

  /// Fails all current and future requests.
  @Override
  public void close() {
    List<CompletableFuture<?>> requests;
    synchronized (this) {
      closed = true;
      requests = List.copyOf(deadlines.keySet());
    }
    requests.forEach(RequestTimeouts::abort);
  }
}
