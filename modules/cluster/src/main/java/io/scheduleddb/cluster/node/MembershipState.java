package io.scheduleddb.cluster.node;

import io.scheduleddb.api.Invariant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A node's endorsement and membership. This state must survive a crash; otherwise, one formation
/// could produce two clusters.
///
/// @param endorses the peer ID of the founder that this node endorses, or null
/// @param cluster the cluster that it founded or is joining, or null
/// @param founder whether it founded that cluster, and therefore starts its log with itself as the
///   only member
/// @param awaited the number of nodes that the cluster was founded for. It is set only on the
///   founder, and only while the founder is the sole voter; otherwise it is 0
/// @param member whether it is or was a member
/// @param removed whether it was a member and has been removed
public record MembershipState(
    @Nullable String endorses,
    @Nullable UUID cluster,
    boolean founder,
    int awaited,
    boolean member,
    boolean removed) {

  /// The state of a new node.
  public static final MembershipState NEW = new MembershipState(null, null, false, 0, false, false);

  public MembershipState {
    Invariant.check(
        cluster != null || !(founder || member || removed), "no cluster", endorses + "");
    Invariant.check(awaited == 0 || founder && awaited > 0, "awaited", awaited);
    Invariant.check(member || !removed, "removed without having been a member", removed);
  }

  /// Returns the state of a single node whose data predates multi-node clusters.
  public static MembershipState alone(UUID cluster) {
    return new MembershipState(null, cluster, true, 0, true, false);
  }

  public MembershipState endorsing(String id) {
    Invariant.check(
        cluster == null, "a node with a cluster cannot endorse a founder", cluster + "");
    return new MembershipState(id, null, false, 0, false, false);
  }

  public MembershipState founding(UUID id, int nodes) {
    Invariant.check(cluster == null, "a node with a cluster cannot found another", cluster + "");
    return new MembershipState(endorses, id, true, nodes, false, false);
  }

  public MembershipState joining(UUID id) {
    Invariant.check(cluster == null, "a node with a cluster cannot join another", cluster + "");
    return new MembershipState(endorses, id, false, 0, false, false);
  }

  public MembershipState asMember() {
    return new MembershipState(endorses, cluster, founder, awaited, true, false);
  }

  public MembershipState accompanied() {
    return new MembershipState(endorses, cluster, founder, 0, member, removed);
  }

  public MembershipState asRemoved() {
    return new MembershipState(endorses, cluster, founder, awaited, true, true);
  }
}
