package io.scheduleddb.api.cluster;

import io.scheduleddb.api.log.Peer;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A node's status, as returned by `GET /cluster/self`.
///
/// @param clusterName `CLUSTER_NAME`; nodes with different cluster names ignore each other
/// @param cluster the ID of the cluster that it belongs to or has founded; null if there is none
///   yet
/// @param slotGap `SLOT_GAP`, which is the same on all nodes of a cluster
/// @param endorses the peer ID of the node that it supports as the founder of a new cluster, or
///   null
/// @param leader the HTTP address of the leader, which may be this node; null if unknown
/// @param members the peer IDs of the members that it knows
/// @param time the current time on its clock
/// @param logFormat the newest log format that it can read; see `LogFormat`
/// @param memberAddresses the HTTP addresses of `members`; empty if the node runs release 1.0
public record PeerStatus(
    Peer peer,
    String clusterName,
    @Nullable UUID cluster,
    Duration slotGap,
    Stage stage,
    @Nullable String endorses,
    @Nullable String leader,
    Set<String> members,
    Instant time,
    int logFormat,
    Set<String> memberAddresses) {

  /// A node's membership stage.
  public enum Stage {
    /// The node doesn't belong to a cluster yet.
    FORMING,
    /// The node has a cluster ID, and is a member or about to be added.
    MEMBER,
    /// The node was removed from its cluster.
    REMOVED
  }

  public PeerStatus {
    members = Set.copyOf(members);
    memberAddresses = Set.copyOf(memberAddresses);
  }
}
