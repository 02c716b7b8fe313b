package io.scheduleddb.cluster.membership;

import io.scheduleddb.api.Problem.Kind;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.cluster.PeerLink;
import io.scheduleddb.api.cluster.PeerLinkException;
import io.scheduleddb.api.log.ClusterView;
import io.scheduleddb.api.log.ClusterView.Member;
import io.scheduleddb.api.log.Peer;
import io.scheduleddb.cluster.node.ClusterOptions;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Decides on the leader whether a node may join, and which member it replaces.
///
/// A node that lost its disk returns as a new peer with the same node name. The new peer replaces
/// the old one, which would otherwise count as a voter forever. The replacement is allowed only if
/// the old peer is unreachable. If the old peer is reachable, two running nodes have the same
/// `NODE_ID`.
final class MemberAdmission {
  private final PeerLink link;
  private final ClusterOptions options;

  MemberAdmission(PeerLink link, ClusterOptions options) {
    this.link = link;
    this.options = options;
  }

  /// Returns the peer ID of the member that `peer` replaces, or null. Throws a [ProblemException]
  /// if `peer` cannot join. May block on the network.
  @Nullable String replacedMember(ClusterView view, Peer peer) {
    if (view.member(peer.id()) != null) {
      return null;
    }
    for (Member member : view.members()) {
      if (!member.node().equals(peer.node())) {
        requireOtherAddress(member, peer);
      }
    }
    Member old =
        view.members().stream()
            .filter(each -> each.node().equals(peer.node()))
            .findFirst()
            .orElse(null);
    if (old == null) {
      return null;
    }
    requireUnreachable(view, old, peer);
    return old.id();
  }

  private static void requireOtherAddress(Member member, Peer peer) {
    boolean same =
        member.address().equals(peer.raftAddress())
            || Objects.equals(member.httpAddress(), peer.httpAddress());
    if (same) {
      throw new ProblemException(
          Kind.CONFLICT,
          "an address of %s (%s, %s) belongs to member %s; if that member is gone, remove it first"
              .formatted(peer.id(), peer.raftAddress(), peer.httpAddress(), member.id()));
    }
  }

  private void requireUnreachable(ClusterView view, Member old, Peer peer) {
    String address = old.httpAddress();
    if (old.id().equals(view.peer()) || address != null && responds(address, old.id())) {
      throw new ProblemException(
          Kind.CONFLICT,
          "two nodes have NODE_ID \"%s\": member %s at %s is running, and %s at %s asks to join"
              .formatted(peer.node(), old.id(), address, peer.id(), peer.httpAddress()));
    }
    if (new QuorumView(view, options.contact()).reaches(old)) {
      throw new ProblemException(
          Kind.UNAVAILABLE,
          "member %s was in contact recently; %s can replace it once it is unreachable"
              .formatted(old.id(), peer.id()));
    }
  }

  private boolean responds(String address, String id) {
    try {
      return link.self(address).peer().id().equals(id);
    } catch (PeerLinkException | ProblemException e) {
      return false;
    }
  }
}
