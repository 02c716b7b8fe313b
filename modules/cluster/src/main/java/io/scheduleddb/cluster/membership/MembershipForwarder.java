package io.scheduleddb.cluster.membership;

import io.scheduleddb.api.Problem.Kind;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.cluster.PeerLink;
import io.scheduleddb.api.cluster.PeerLinkException;
import io.scheduleddb.cluster.node.ClusterOptions;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Forwards membership requests to the leader. Thread-safe and blocking.
///
/// Two nodes that each consider the other the leader would forward a request back and forth, so a
/// request that is already in flight is not forwarded again.
public final class MembershipForwarder {
  private final String ownAddress;
  private final PeerLink link;
  private final ClusterOptions options;
  private final Set<String> inFlight = ConcurrentHashMap.newKeySet();

  /// @param ownAddress this node's HTTP address
  public MembershipForwarder(String ownAddress, PeerLink link, ClusterOptions options) {
    this.ownAddress = ownAddress;
    this.link = link;
    this.options = options;
  }

  /// Forwards a request to the leader at `address`, or throws a [ProblemException].
  void forward(MembershipRequest request, String address) {
    String key = request.key();
    if (address.equals(ownAddress)) {
      throw new ProblemException(
          Kind.UNAVAILABLE, "this node is gaining or losing leadership; retry the request");
    }
    if (inFlight.size() >= options.maxRequests()) {
      throw new ProblemException(
          Kind.UNAVAILABLE,
          "too many requests are being forwarded to the leader (limit: %d)"
              .formatted(options.maxRequests()));
    }
    if (!inFlight.add(key)) {
      throw new ProblemException(
          Kind.UNAVAILABLE,
          "a request to %s is already in flight to the leader at %s".formatted(key, address));
    }
    try {
      request.forward(link, address, options.request());
    } catch (PeerLinkException e) {
      throw new ProblemException(
          Kind.UNAVAILABLE,
          "the leader at %s is not responding: %s".formatted(address, e.getMessage()));
    } finally {
      inFlight.remove(key);
    }
  }
}
