package io.scheduleddb.server.config;

import io.scheduleddb.api.access.AccessMode;
import io.scheduleddb.identity.IdentityOptions;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The warnings about insecure settings that a node logs at startup.
public final class SecurityWarnings {
  private SecurityWarnings() {}

  /// Returns the warnings. Each names the setting to change.
  public static List<String> of(Configuration configuration) {
    List<String> warnings = new ArrayList<>();
    AccessMode mode = configuration.access().mode();
    switch (mode) {
      case OFF ->
          warnings.add(
              "no API keys: anyone who can reach the port can create, read and delete jobs;"
                  + " set ADMIN_KEY_FILE to require keys");
      case OPTIONAL ->
          warnings.add("AUTH=optional: requests without an API key are accepted and counted");
      case REQUIRED -> {}
    }
    IdentityOptions identity = configuration.access().identity();
    if (identity != null && identity.hasOverlookedAdmin()) {
      warnings.add(
          "ROLES_FILE defines no administrators: any group or role called admin at the identity"
              + " provider administers the cluster; define the role admin with its members");
    }
    Configuration.Cluster cluster = configuration.cluster();
    if (cluster.otherTokens().contains("")) {
      warnings.add("CLUSTER_TOKEN_ALSO=none: nodes without the token are still accepted");
    }
    if (cluster.token() == null && cluster.expect() > 1) {
      warnings.add(
          "no CLUSTER_TOKEN: anyone who can reach the port can join or change the cluster");
    }
    boolean guarded = mode != AccessMode.OFF || isLocal(configuration.http());
    if (guarded && !isLocal(configuration.raft()) && !areNodesKnown(configuration.tls())) {
      warnings.add(
          "no TLS_CA_FILE: anyone who can reach RAFT_PORT can read and change all jobs without an"
              + " API key; restrict the port to the nodes, or set RAFT_HOST=127.0.0.1 on a single"
              + " node");
    }
    TlsSettings tls = configuration.tls();
    if (tls != null
        && tls.clients() != AccessMode.OFF
        && !tls.node().hasClientAuthorities()
        && tls.peerNames().isEmpty()
        && cluster.token() == null
        && mode != AccessMode.REQUIRED) {
      warnings.add(
          "clients and nodes share TLS_CA_FILE: a client whose certificate is also valid for a server can"
              + " join the cluster; set TLS_CLIENT_CA_FILE, TLS_PEER_NAMES or CLUSTER_TOKEN");
    }
    return warnings;
  }

  private static boolean areNodesKnown(@Nullable TlsSettings tls) {
    return tls != null && tls.node().mutual();
  }

  /// Returns whether the address is reachable only from this machine.
  private static boolean isLocal(Configuration.Address address) {
    String host = address.host();
    return host.startsWith("127.") || host.equals("localhost") || host.matches("\\[?::1]?");
  }
}
