package io.scheduleddb.api.cluster;

import org.jspecify.annotations.Nullable;

/// Port for cluster operations requested by users and other nodes. The `cluster` module implements
/// it, and `web` calls it. Methods that change something are forwarded to the leader, block, and
/// throw a `ProblemException` on failure.
public interface ClusterService {

  /// Returns this node's status. Doesn't block.
  PeerStatus self();

  /// Returns a sentence that describes what must happen before this node becomes a member, or null
  /// if it is already a member.
  @Nullable String waitingFor();

  /// Adds a node. Does nothing if it is already a member.
  void join(PeerLink.JoinRequest request);

  /// Removes a member, given its node name or peer ID.
  void remove(String id);

  /// Transfers leadership to the node with the given name or peer ID, or to any suitable node if
  /// `id` is null.
  void lead(@Nullable String id);

  /// Makes every replica hash its content for comparison. The result appears in
  /// `ClusterView.content`.
  void check();
}
