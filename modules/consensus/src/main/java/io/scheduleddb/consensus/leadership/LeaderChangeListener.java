package io.scheduleddb.consensus.leadership;

import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.protocol.RaftPeerId;
import org.jspecify.annotations.Nullable;

/// Runs a callback when this node learns of a different leader. Neither the first leader nor the
/// return of the same leader counts as a change. Thread-safe.
public final class LeaderChangeListener {
  private final Runnable onChange;
  private final AtomicReference<@Nullable RaftPeerId> last = new AtomicReference<>();

  public LeaderChangeListener(Runnable onChange) {
    this.onChange = onChange;
  }

  public void is(RaftPeerId leader) {
    RaftPeerId before = last.getAndSet(leader);
    if (before != null && !before.equals(leader)) {
      onChange.run();
    }
  }
}
