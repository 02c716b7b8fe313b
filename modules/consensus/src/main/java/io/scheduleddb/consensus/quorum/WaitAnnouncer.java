package io.scheduleddb.consensus.quorum;

import io.scheduleddb.api.cluster.PeerLink;
import io.scheduleddb.consensus.codec.PeerMessages;
import io.scheduleddb.consensus.leadership.MemberRoutes;
import io.scheduleddb.consensus.replication.Proposer;
import java.time.Duration;

/// Implements [io.scheduleddb.api.log.Replicator#expedite]. A lost message or a change of leader
/// only delays a waiting request by one deferral. Thread-safe.
public final class WaitAnnouncer {
  /// Each message covers this much more than its wait, so that many waits share it.
  private static final Duration SLACK = Duration.ofSeconds(1);

  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private final String cluster;
  private final Proposer proposer;
  private final MemberRoutes routes;
  private final PeerLink link;

  private long announcedTerm;
  private long announcedUntil = System.nanoTime();

  public WaitAnnouncer(String cluster, Proposer proposer, MemberRoutes routes, PeerLink link) {
    this.cluster = cluster;
    this.proposer = proposer;
    this.routes = routes;
    this.link = link;
  }

  /// Announces a wait to this node's proposer, and to the leader if that is another node.
  public void announce(Duration wait) {
    proposer.expedite(wait);
    MemberRoutes.Leader leader = routes.leader();
    if (leader != null && extend(leader.term(), wait)) {
      int millis = Math.toIntExact(wait.plus(SLACK).toMillis());
      byte[] message =
          PeerMessages.write(
              new PeerMessages.Read(cluster, true, millis, routes.self(), leader.term()));
      var _ = link.send(leader.address(), PeerLink.Topic.READ, message, TIMEOUT);
    }
  }

  /// Returns false if an earlier message covers the wait.
  private synchronized boolean extend(long term, Duration wait) {
    long until = System.nanoTime() + wait.toNanos();
    if (term == announcedTerm && announcedUntil - until >= 0) {
      return false;
    }
    announcedTerm = term;
    announcedUntil = until + SLACK.toNanos();
    return true;
  }
}
