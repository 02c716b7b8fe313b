package io.scheduleddb.server.dev;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.cluster.ClusterService;
import io.scheduleddb.api.cluster.PeerLink;
import io.scheduleddb.api.cluster.PeerStatus;
import io.scheduleddb.api.log.LogFormat;
import io.scheduleddb.api.log.Peer;
import io.scheduleddb.server.config.Configuration;
import java.time.InstantSource;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// The cluster service of a test node, which never has other members.
record DevCluster(Configuration configuration, Peer peer, UUID id, InstantSource clock)
    implements ClusterService {

  static ProblemException alone() {
    return new ProblemException(Problem.Kind.CONFLICT, "a test node has no cluster");
  }

  @Override
  public PeerStatus self() {
    return new PeerStatus(
        peer,
        configuration.cluster().name(),
        id,
        configuration.slotGap(),
        PeerStatus.Stage.MEMBER,
        null,
        peer.httpAddress(),
        Set.of(peer.id()),
        clock.instant(),
        LogFormat.NEWEST,
        Set.of());
  }

  @Override
  public @Nullable String waitingFor() {
    return null;
  }

  @Override
  public void join(PeerLink.JoinRequest request) {
    throw alone();
  }

  @Override
  public void remove(String node) {
    throw alone();
  }

  @Override
  public void lead(@Nullable String node) {
    throw alone();
  }

  @Override
  public void check() {
    throw alone();
  }
}
