package io.scheduleddb.cluster.node;

import io.scheduleddb.api.Invariant;
import io.scheduleddb.api.cluster.PeerLink.JoinRequest;
import io.scheduleddb.api.log.Peer;
import java.time.Duration;
import java.util.UUID;

/// This node's identity, and the settings that all nodes of its cluster must share.
///
/// @param clusterName `CLUSTER_NAME`
/// @param slotGap `SLOT_GAP`
public record NodeIdentity(Peer peer, String clusterName, Duration slotGap) {
  public NodeIdentity {
    Invariant.check(slotGap.isPositive(), "slot gap", slotGap);
  }

  public String id() {
    return peer.id();
  }

  /// Returns this node's request to join `cluster`.
  public JoinRequest joining(UUID cluster) {
    return new JoinRequest(peer, clusterName, cluster, slotGap);
  }
}
