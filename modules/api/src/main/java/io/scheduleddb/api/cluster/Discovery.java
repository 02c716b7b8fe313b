package io.scheduleddb.api.cluster;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Port for discovering the HTTP addresses of peers.
///
/// Discovery alone never adds or removes a member. An empty result only means that no peer was
/// found.
public interface Discovery extends AutoCloseable {

  /// Returns the currently visible peers as `host:http_port`. The result may include this node and
  /// may be incomplete. May block on the network for a few seconds, but never throws because of a
  /// network error. Not thread-safe.
  Set<String> peers();

  /// Returns the names in `nodes` that the platform reports as permanently removed, or an empty set
  /// if it isn't certain. On Kubernetes, these are the pods whose ordinal is at least the
  /// StatefulSet's replica count. May block like [#peers]. Thread-safe.
  default Set<String> gone(Set<String> nodes) {
    return Set.of();
  }

  /// Returns the platform's plan for `node`. Unlike [#gone], this method reports a lookup that
  /// failed for a reason that may be temporary. May block like [#peers]. Thread-safe.
  default Plan planFor(String node) {
    return Plan.KEEP;
  }

  /// Returns a sentence that describes why the last lookup failed, or null if it succeeded.
  default @Nullable String lastError() {
    return null;
  }

  @Override
  void close();

  /// What the platform intends to do with a node.
  enum Plan {
    /// The platform will start the node again, or it never reports removals to this node.
    KEEP,
    /// The platform has removed the node permanently.
    REMOVE,
    /// The lookup failed, and a retry may succeed.
    UNKNOWN
  }

  /// The settings that a strategy may need. Unset values are null or empty.
  ///
  /// @param node the name of this node
  /// @param httpAddress the address at which other nodes reach this node's API
  /// @param peers the entries of `PEERS`, as written
  /// @param dnsName `DNS_NAME`
  /// @param namespace `KUBERNETES_NAMESPACE`
  /// @param service `KUBERNETES_SERVICE_NAME`
  /// @param gossipPort `GOSSIP_PORT`
  /// @param clusterName `CLUSTER_NAME`
  /// @param token `CLUSTER_TOKEN`
  record Setup(
      String node,
      String httpAddress,
      List<String> peers,
      @Nullable String dnsName,
      @Nullable String namespace,
      @Nullable String service,
      int gossipPort,
      String clusterName,
      @Nullable String token) {
    public Setup {
      peers = List.copyOf(peers);
    }
  }
}
