package io.scheduleddb.web.connection;

import java.time.Duration;

/// Tracks progress in one direction of a connection. Only time spent waiting for the client counts.
/// The connection's thread records transfers, and any thread may call [#isStalled].
final class TransferPace {
  /// The number of bytes that must be transferred within the timeout. At 30 s that is about 550
  /// bytes per second, which a slow link exceeds but a deliberately trickling client doesn't.
  static final int PIECE = 16 << 10;

  private static final long NOT_WAITING = Long.MIN_VALUE;

  private final long timeoutNanos;
  private long leftNanos;
  private int bytes;

  /// The time at which the current wait counts as a stall.
  private volatile long deadline = NOT_WAITING;

  TransferPace(Duration timeout) {
    timeoutNanos = timeout.toNanos();
    leftNanos = timeoutNanos;
  }

  /// Restarts the timeout, as for a new request or response.
  void restart() {
    leftNanos = timeoutNanos;
    bytes = 0;
  }

  /// Records that a wait for the client has started.
  ///
  /// @param now a [System#nanoTime] value, like all times in this class
  void waits(long now) {
    deadline = now + leftNanos;
  }

  /// Records that the wait has ended and `count` bytes were transferred.
  void moved(int count, long now) {
    leftNanos = deadline - now;
    deadline = NOT_WAITING;
    bytes += count;
    if (bytes >= PIECE) {
      restart();
    }
  }

  boolean isStalled(long now) {
    long until = deadline;
    return until != NOT_WAITING && until - now < 0;
  }
}
