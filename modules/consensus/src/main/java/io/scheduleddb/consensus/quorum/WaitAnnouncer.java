package io.scheduleddb.consensus.quorum;

import io.scheduleddb.api.cluster.PeerLink;
import io.scheduleddb.consensus.codec.PeerMessages;
import io.scheduleddb.consensus.leadership.MemberRoutes;
import io.scheduleddb.consensus.replication.Proposer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// Implements [io.scheduleddb.api.log.Replicator#expedite]. Most waits end long before their
/// timeout, so an announcement is short, and is renewed while any request waits. The renewal also
/// makes up for a lost message or a change of leader. Thread-safe.
public final class WaitAnnouncer {
  private static final Duration SPAN = Duration.ofMillis(500);

  /// Each message covers this much more than the span, so that many announcements share it.
  private static final Duration SLACK = Duration.ofSeconds(1);

  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private final String cluster;
  private final Proposer proposer;
  private final MemberRoutes routes;
  private final PeerLink link;

  private int waits;
  private boolean isRenewing;
  private long announcedTerm;
  private long announcedUntil = System.nanoTime();

  public WaitAnnouncer(String cluster, Proposer proposer, MemberRoutes routes, PeerLink link) {
    this.cluster = cluster;
    this.proposer = proposer;
    this.routes = routes;
    this.link = link;
  }

  /// Announces a wait that lasts until `end` completes.
  public void announceUntil(CompletableFuture<?> end) {
    announce();
    boolean isFirst;
    synchronized (this) {
      waits++;
      isFirst = !isRenewing;
      isRenewing = true;
    }
    var _ = end.whenComplete((_, _) -> ended());
    if (isFirst) {
      renewLater();
    }
  }

  private synchronized void ended() {
    waits--;
  }

  private void renewLater() {
    CompletableFuture.delayedExecutor(SPAN.toMillis() / 2, TimeUnit.MILLISECONDS)
        .execute(() -> {
          if (keepsRenewing()) {
            renewLater();
            announce();
          }
        });
  }

  private synchronized boolean keepsRenewing() {
    isRenewing = waits > 0;
    return isRenewing;
  }

  /// Notifies this node's proposer, and the leader if that is another node.
  private void announce() {
    proposer.expedite(SPAN);
    MemberRoutes.Leader leader = routes.leader();
    if (leader != null && extend(leader.term())) {
      int millis = Math.toIntExact(SPAN.plus(SLACK).toMillis());
      byte[] message =
          PeerMessages.write(
              new PeerMessages.Read(cluster, true, millis, routes.self(), leader.term()));
      var _ = link.send(leader.address(), PeerLink.Topic.READ, message, TIMEOUT);
    }
  }

  /// Returns false if an earlier message covers the span.
  private synchronized boolean extend(long term) {
    long until = System.nanoTime() + SPAN.toNanos();
    if (term == announcedTerm && announcedUntil - until >= 0) {
      return false;
    }
    announcedTerm = term;
    announcedUntil = until + SLACK.toNanos();
    return true;
  }
}
