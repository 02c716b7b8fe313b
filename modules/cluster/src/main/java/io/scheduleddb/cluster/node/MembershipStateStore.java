package io.scheduleddb.cluster.node;

import java.util.function.UnaryOperator;

/// The port that persists a node's [MembershipState]. There is one per data directory.
public interface MembershipStateStore {

  /// Returns the last stored state, initially [MembershipState#NEW]. It never returns a state that
  /// isn't durable yet, because the state is reported to other nodes. Cheap and thread-safe.
  MembershipState standing();

  /// Updates the state atomically and durably, even if the thread is interrupted. Thread-safe:
  /// updates are serialized, and each sees the previous result. A failure throws an unchecked
  /// exception and is fatal for the node.
  void update(UnaryOperator<MembershipState> change);
}
