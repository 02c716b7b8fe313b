package io.scheduleddb.cluster;

import io.scheduleddb.cluster.node.MembershipState;
import io.scheduleddb.cluster.node.MembershipStateStore;
import java.util.function.UnaryOperator;

/// An in-memory membership state that tests can read and set.
public final class MemoryStore implements MembershipStateStore {
  private volatile MembershipState state;

  public MemoryStore(MembershipState state) {
    this.state = state;
  }

  @Override
  public MembershipState standing() {
    return state;
  }

  @Override
  public synchronized void update(UnaryOperator<MembershipState> change) {
    state = change.apply(state);
  }
}
