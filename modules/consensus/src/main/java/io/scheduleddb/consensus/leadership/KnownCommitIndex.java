package io.scheduleddb.consensus.leadership;

import java.util.concurrent.atomic.AtomicLong;

/// The commit index that the leader last reported. Ratis caps a follower's commit index at the end
/// of its own log, so by that index a lagging follower would appear to have caught up. Thread-safe.
public final class KnownCommitIndex {
  private final AtomicLong newest = new AtomicLong(-1);
  private volatile boolean reported;

  public void saw(long index) {
    newest.accumulateAndGet(index, Math::max);
    reported = true;
  }

  /// Returns whether any leader, including this node, has reported an index since startup.
  public boolean isTold() {
    return reported;
  }

  /// Returns the index, or -1 if none is known.
  public long index() {
    return newest.get();
  }
}
