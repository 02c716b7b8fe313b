package io.scheduleddb.cluster;

import io.scheduleddb.api.FailStop;
import io.scheduleddb.api.cluster.PeerStatus;
import io.scheduleddb.api.cluster.PeerStatus.Stage;
import io.scheduleddb.api.log.LogFormat;
import io.scheduleddb.api.log.Peer;
import io.scheduleddb.cluster.node.ClusterOptions;
import io.scheduleddb.cluster.node.MembershipState;
import io.scheduleddb.cluster.node.NodeIdentity;
import io.scheduleddb.cluster.peer.PeerObservation;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Identities and statuses of test nodes.
public final class FoundingNodes {
  public static final String CLUSTER = "test";
  public static final Duration GAP = Duration.ofSeconds(10);
  public static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

  /// The server's options, but with a short retry period.
  public static final ClusterOptions OPTIONS = withShortRetry(ClusterOptions.DEFAULT);

  private static ClusterOptions withShortRetry(ClusterOptions defaults) {
    return new ClusterOptions(
        defaults.round(),
        defaults.look(),
        defaults.maxPeers(),
        defaults.step(),
        defaults.change(),
        defaults.request(),
        Duration.ofMillis(500),
        defaults.maxRequests(),
        defaults.contact(),
        defaults.steady());
  }

  public static final FailStop NO_FAILURE =
      (what, cause) -> {
        throw new AssertionError(what, cause);
      };

  private FoundingNodes() {}

  /// Returns the identity for a peer ID. The node name is also the host name.
  public static NodeIdentity identity(String id) {
    String node = Peer.nodeOf(id);
    return new NodeIdentity(new Peer(id, node + ":7000", node + ":8080"), CLUSTER, GAP);
  }

  public static String address(String id) {
    return identity(id).peer().httpAddress();
  }

  public static PeerStatus status(String id, MembershipState state) {
    return status(identity(id), state, null, Set.of());
  }

  public static PeerStatus status(
      NodeIdentity identity, MembershipState state, @Nullable String leader, Set<String> members) {
    Stage stage =
        state.removed() ? Stage.REMOVED : state.cluster() == null ? Stage.FORMING : Stage.MEMBER;
    return new PeerStatus(
        identity.peer(),
        identity.clusterName(),
        state.cluster(),
        identity.slotGap(),
        stage,
        state.endorses(),
        leader,
        members,
        NOW,
        LogFormat.NEWEST,
        Set.of());
  }

  public static PeerObservation.Response respond(String id, MembershipState state) {
    return new PeerObservation.Response(address(id), status(id, state));
  }
}
