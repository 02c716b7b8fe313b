package io.scheduleddb.consensus.replication;

import io.scheduleddb.api.log.HistoryCommand;
import io.scheduleddb.api.log.Replicator;
import java.time.Duration;

/// Periodically starts a [ReplicaCheck] on the leader. Not thread-safe.
public final class ReplicaCheckTimer {
  private final Duration period;
  private final Replicator replicator;
  private long next;

  public ReplicaCheckTimer(Duration period, Replicator replicator) {
    this.period = period;
    this.replicator = replicator;
    this.next = System.nanoTime() + period.toNanos();
  }

  public void look() {
    if (System.nanoTime() - next >= 0) {
      next = System.nanoTime() + period.toNanos();
      if (replicator.view().leads()) {
        // Ignore the reply: the member poll collects the digests. If the command isn't logged, the
        // check runs in the next period.
        var _ = replicator.submit(new HistoryCommand.CheckContent());
      }
    }
  }
}
