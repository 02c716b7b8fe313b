package io.scheduleddb.web.connection;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/// Lets clients close their keep-alive connections before the server stops. If the server closed an
/// idle connection just as the client sent a request on it, that request would fail with a
/// connection reset. A retry could fail in the same way if it used another pooled connection to
/// this node. After [#begin], every response has `Connection: close`, so a busy client gives up its
/// connections one by one without losing a request. The connections of a quiet client are simply
/// closed. Thread-safe.
public final class ConnectionDrain {
  /// The drain ends when no keep-alive connection has been used for this long.
  static final Duration QUIET_PERIOD = Duration.ofSeconds(1);

  /// The longest drain, measured from [#begin].
  static final Duration MAX_DURATION = Duration.ofSeconds(3);

  private final LongSupplier nanoTime;
  private final Set<Object> keptAlive = ConcurrentHashMap.newKeySet();
  private volatile long lastUseNanos;
  private volatile long deadlineNanos;
  private volatile boolean draining;

  /// @param nanoTime a monotonic clock
  public ConnectionDrain(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /// Returns whether `connection` may stay open after the response that is about to be sent.
  boolean keepAlive(Object connection) {
    // The connection is added to `keptAlive` before `draining` is read, so that the drain can't
    // miss a connection that stays open.
    boolean reused = !keptAlive.add(connection);
    if (reused || !draining) {
      lastUseNanos = nanoTime.getAsLong();
    }
    return !draining;
  }

  void closed(Object connection) {
    if (keptAlive.remove(connection) && draining) {
      synchronized (this) {
        notifyAll();
      }
    }
  }

  /// Makes every following response the last one on its connection.
  public void begin() {
    deadlineNanos = nanoTime.getAsLong() + MAX_DURATION.toNanos();
    draining = true;
  }

  /// Returns how much longer the drain lasts unless a connection is used or closed.
  Duration remaining() {
    if (!draining || keptAlive.isEmpty()) {
      return Duration.ZERO;
    }
    long now = nanoTime.getAsLong();
    long untilQuiet = lastUseNanos + QUIET_PERIOD.toNanos() - now;
    return Duration.ofNanos(Math.max(0, Math.min(untilQuiet, deadlineNanos - now)));
  }

  /// Waits until the drain has ended. Returns immediately if it never began.
  public synchronized void await() {
    try {
      for (Duration left = remaining(); left.isPositive(); left = remaining()) {
        TimeUnit.NANOSECONDS.timedWait(this, left.toNanos());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
