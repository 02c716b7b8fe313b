package io.scheduleddb.consensus.quorum;

import io.scheduleddb.api.cluster.PeerLink;
import io.scheduleddb.consensus.codec.PeerMessages;
import io.scheduleddb.consensus.leadership.LeaderContact;
import io.scheduleddb.consensus.leadership.MemberRoutes;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;

/// Probes the leader by requesting its commit index, which every version serves from memory.
public record LeaderProbe(
    UUID cluster, RaftServer.Division division, MemberRoutes routes, PeerLink link)
    implements LeaderContact.Cluster {

  @Override
  public boolean leads() {
    return division.getInfo().isLeader();
  }

  @Override
  public MemberRoutes.@Nullable Leader leader() {
    return routes.leader();
  }

  @Override
  public CompletableFuture<?> probe(MemberRoutes.Leader leader, Duration timeout) {
    byte[] message = PeerMessages.write(new PeerMessages.Read(cluster.toString(), true));
    return link.send(leader.address(), PeerLink.Topic.READ, message, timeout);
  }
}
