package io.scheduleddb.consensus.quorum;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;

/// Tracks whether this node has caught up with the leader since it started. Thread-safe.
final class StartupLag {
  /// The number of entries that even a cold node applies in a fraction of a second.
  private static final int MAX_ENTRIES = 64;

  private final LongSupplier appliedIndex;
  private final LongFunction<CompletableFuture<Long>> reached;
  private final AtomicBoolean waiting = new AtomicBoolean();
  private volatile boolean caughtUp;

  /// @param reached completes when the log is applied up to an index, or fails after a timeout
  StartupLag(LongSupplier appliedIndex, LongFunction<CompletableFuture<Long>> reached) {
    this.appliedIndex = appliedIndex;
    this.reached = reached;
  }

  /// Returns whether this node has reached a read index in time.
  boolean hasCaughtUp() {
    return caughtUp;
  }

  /// Returns whether this node is far behind `readIndex` and has never caught up.
  boolean isFarBehind(long readIndex) {
    if (caughtUp) {
      return false;
    }
    // Wait in the background, because the lag of a busy node may never fall below the limit. There
    // is only one waiter, because the applier scans all waiters after each transaction.
    if (waiting.compareAndSet(false, true)) {
      var _ =
          reached
              .apply(readIndex)
              .thenRun(() -> caughtUp = true)
              .whenComplete((_, _) -> waiting.set(false));
    }
    return readIndex - appliedIndex.getAsLong() > MAX_ENTRIES;
  }
}
