package io.scheduleddb.consensus.address;

import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.cluster.PeerLink;
import io.scheduleddb.api.cluster.PeerLinkException;
import io.scheduleddb.api.log.Peer;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Decides whether the IP address that a member announced has become stale, so that DNS should be
/// used instead.
///
/// A node that restarts with an empty volume isn't a member, so it can't announce its new address;
/// only DNS knows that address. When DNS and the announcement disagree, trying to connect doesn't
/// show which is right. A connection to the announced address may fail even though DNS is the stale
/// one, and it may succeed only because another pod now has that address. The check therefore asks
/// for the peer ID at both addresses. It sends no requests while DNS agrees with the announcement.
public record StaleAddressCheck(PeerLink link) {
  /// Returns true if `peer` no longer responds at `announced`, and a node with the same host name
  /// responds at the IP address that DNS returns. May block.
  ///
  /// @param address the member's HTTP address, with a host name
  public boolean isStale(String peer, NodeAddress address, InetAddress announced) {
    List<InetAddress> resolved;
    try {
      resolved = List.of(InetAddress.getAllByName(address.host()));
    } catch (UnknownHostException e) {
      return false;
    }
    if (resolved.contains(announced)) {
      return false;
    }
    Peer there = peerAt(address.at(announced));
    if (there != null && there.id().equals(peer)) {
      return false;
    }
    Peer successor = peerAt(address.at(resolved.getFirst()));
    return successor != null && successor.httpAddress().equals(address.toString());
  }

  private @Nullable Peer peerAt(NodeAddress address) {
    try {
      return link.self(address.toString()).peer();
    } catch (PeerLinkException | ProblemException e) {
      return null;
    }
  }
}
