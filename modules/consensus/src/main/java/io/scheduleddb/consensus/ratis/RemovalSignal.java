package io.scheduleddb.consensus.ratis;

import java.util.concurrent.atomic.AtomicBoolean;

/// Tracks whether this node was removed from the cluster. After a removal, Ratis closes this node's
/// Raft group. That isn't a failure: the process stays up to report the removal. Thread-safe.
public final class RemovalSignal {
  private final Runnable onRemoved;
  private final AtomicBoolean happened = new AtomicBoolean();
  private volatile boolean reportedByRatis;

  /// @param onRemoved called once, when the removal is confirmed
  public RemovalSignal(Runnable onRemoved) {
    this.onRemoved = onRemoved;
  }

  /// Records that Ratis is closing the group because this node isn't a member, according to either
  /// a leader or this node's own configuration.
  void reportedByRatis() {
    reportedByRatis = true;
  }

  boolean isReportedByRatis() {
    return reportedByRatis;
  }

  /// Confirms the removal.
  void happened() {
    if (happened.compareAndSet(false, true)) {
      onRemoved.run();
    }
  }

  boolean hasHappened() {
    return happened.get();
  }
}
