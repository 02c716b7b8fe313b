package io.scheduleddb.consensus.quorum;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.cluster.PeerLink;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.consensus.codec.PeerMessages;
import io.scheduleddb.consensus.config.ConsensusOptions;
import io.scheduleddb.consensus.leadership.LeaderContact;
import io.scheduleddb.consensus.leadership.Leadership;
import io.scheduleddb.consensus.leadership.MemberRoutes;
import io.scheduleddb.consensus.replication.CommandForwarder;
import io.scheduleddb.consensus.replication.LogApplier;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// Determines when this node's store is recent enough for a read: gets the read index from the
/// leader and waits until the log is applied up to that index. Retries during an election.
///
/// A node that is still far behind after its start rejects reads instead of delaying them, so that
/// clients can try another node. Thread-safe.
public final class ConsistentReads {
  private static final Duration RETRY_DELAY = Duration.ofMillis(20);
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final ReadIndex readIndex;
  private final LogApplier applier;
  private final Leadership leadership;
  private final MemberRoutes routes;
  private final LeaderContact contact;
  private final PeerLink link;
  private final String cluster;
  private final CoalescedQuery<Long> confirmed = new CoalescedQuery<>(() -> askLeader(false));
  private final CoalescedQuery<Long> commitRequest = new CoalescedQuery<>(() -> askLeader(true));
  private final StartupLag startupLag;

  public ConsistentReads(
      ConsensusOptions options,
      ReadIndex readIndex,
      LogApplier applier,
      Leadership leadership,
      MemberRoutes routes,
      LeaderContact contact,
      PeerLink link) {
    this.cluster = options.cluster().toString();
    this.readIndex = readIndex;
    this.applier = applier;
    this.leadership = leadership;
    this.routes = routes;
    this.contact = contact;
    this.link = link;
    startupLag = new StartupLag(() -> applier.applied().index(), index -> applied(index, TIMEOUT));
  }

  /// Implements [io.scheduleddb.api.log.Replicator#readable].
  public CompletableFuture<Long> readable(Consistency consistency) {
    return consistency == Consistency.LOCAL
        ? CompletableFuture.completedFuture(applier.applied().index())
        : index(consistency, System.nanoTime() + TIMEOUT.toNanos())
            .thenCompose(index ->
                isFarBehind(index)
                    ? unavailable(CommandForwarder.CATCHING_UP)
                    : applied(index, TIMEOUT));
  }

  /// Returns whether this node is known to be far behind the leader after its start.
  public CompletableFuture<Boolean> isFarBehind() {
    return startupLag.hasCaughtUp()
        ? CompletableFuture.completedFuture(false)
        : askLeader(true).thenApply(this::isFarBehind).exceptionally(_ -> false);
  }

  private boolean isFarBehind(long index) {
    return startupLag.isFarBehind(index) && !leadership.leads();
  }

  /// Implements [io.scheduleddb.api.log.Replicator#reached].
  public CompletableFuture<Long> reached(long index, Duration timeout) {
    if (applier.applied().index() < index) {
      String refusal = contact.refusal();
      if (refusal != null) {
        return unavailable(refusal);
      }
      // The request makes the leader send its commit index over Raft; its response isn't needed.
      var _ = commitRequest.ask();
    }
    return applied(index, timeout);
  }

  private CompletableFuture<Long> applied(long index, Duration timeout) {
    CompletableFuture<Long> reached = applier.reached(index);
    return reached.isDone()
        ? reached
        : reached
            .orTimeout(timeout.toNanos(), TimeUnit.NANOSECONDS)
            .exceptionallyCompose(failure ->
                unavailable(
                    "this node has applied the log only up to index %d, but the request needs index %d"
                        .formatted(applier.applied().index(), index)));
  }

  private CompletableFuture<Long> index(Consistency consistency, long deadline) {
    String refusal = contact.refusal();
    if (refusal != null) {
      return unavailable(refusal);
    }
    return attempt(consistency)
        .exceptionallyCompose(failure ->
            System.nanoTime() - deadline < 0
                ? retryDelay().thenCompose(_ -> index(consistency, deadline))
                : unavailable("there is no leader to read from"));
  }

  private CompletableFuture<Long> attempt(Consistency consistency) {
    boolean linearizable = consistency == Consistency.LINEARIZABLE;
    if (leadership.leads()) {
      return linearizable ? readIndex.confirmed() : readIndex.unconfirmed();
    }
    return linearizable ? confirmed.ask() : askLeader(true);
  }

  private CompletableFuture<Long> askLeader(boolean unconfirmed) {
    MemberRoutes.Leader leader = routes.leader();
    if (leader == null) {
      return unavailable("there is no leader");
    }
    byte[] message =
        PeerMessages.write(
            new PeerMessages.Read(cluster, unconfirmed, 0, routes.self(), leader.term()));
    return link.send(leader.address(), PeerLink.Topic.READ, message, Duration.ofSeconds(2))
        .thenApply(PeerMessages::readIndex);
  }

  private static CompletableFuture<Long> unavailable(String reason) {
    return CompletableFuture.failedFuture(new ProblemException(Problem.Kind.UNAVAILABLE, reason));
  }

  private static CompletableFuture<Void> retryDelay() {
    return CompletableFuture.runAsync(
        () -> {}, CompletableFuture.delayedExecutor(RETRY_DELAY.toMillis(), TimeUnit.MILLISECONDS));
  }
}
