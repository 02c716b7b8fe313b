package io.scheduleddb.consensus.leadership;

import java.util.concurrent.atomic.AtomicLong;

/// The commit index that the leader last reported. A follower can't use Ratis' commit index to see
/// whether it is lagging, because Ratis caps that index at the end of the follower's own log.
/// Thread-safe.
public final class KnownCommitIndex {
  private final AtomicLong newest = new AtomicLong(-1);
  private volatile boolean reported;

  public void observe(long index) {
    newest.accumulateAndGet(index, Math::max);
    reported = true;
  }

  /// Returns whether any leader, including this node, has reported an index since startup.
  public boolean isReported() {
    return reported;
  }

  /// Returns the index, or -1 if none is known.
  public long index() {
    return newest.get();
  }
}
