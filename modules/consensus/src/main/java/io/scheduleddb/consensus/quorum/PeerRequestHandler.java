package io.scheduleddb.consensus.quorum;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.cluster.PeerLink;
import io.scheduleddb.api.codec.UnreadableMessageException;
import io.scheduleddb.consensus.address.PeerAddresses;
import io.scheduleddb.consensus.address.PeerAddresses.Place;
import io.scheduleddb.consensus.codec.PeerMessages;
import io.scheduleddb.consensus.config.ConsensusOptions;
import io.scheduleddb.consensus.leadership.CommitNotifier;
import io.scheduleddb.consensus.leadership.MemberRoutes;
import io.scheduleddb.consensus.ratis.AddressAnnouncer;
import io.scheduleddb.consensus.ratis.ReachabilityProbe;
import io.scheduleddb.consensus.replication.ForwardedBatch;
import io.scheduleddb.consensus.replication.Proposer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/// Handles requests from other nodes. Thread-safe.
public final class PeerRequestHandler implements PeerLink.Handler {
  private final String cluster;
  private final Proposer proposer;
  private final ReadIndex readIndex;
  private final PollResponder poll;
  private final MemberRoutes routes;
  private final AddressAnnouncer announcer;
  private final ReachabilityProbe reach;
  private final CommitNotifier commits;
  private volatile Function<byte[], CompletableFuture<byte[]>> calls = _ -> starting();
  private volatile Supplier<CompletableFuture<Void>> scan = PeerRequestHandler::starting;

  private volatile Supplier<CompletableFuture<byte[]>> keys = PeerRequestHandler::starting;

  public PeerRequestHandler(
      ConsensusOptions options,
      Proposer proposer,
      ReadIndex readIndex,
      PollResponder poll,
      MemberRoutes routes,
      AddressAnnouncer announcer,
      ReachabilityProbe reach,
      CommitNotifier commits) {
    this.cluster = options.cluster().toString();
    this.proposer = proposer;
    this.readIndex = readIndex;
    this.poll = poll;
    this.routes = routes;
    this.announcer = announcer;
    this.reach = reach;
    this.commits = commits;
  }

  /// Sets the handler for messages from members that make calls for the leader.
  public void serveCalls(Function<byte[], CompletableFuture<byte[]>> handler) {
    calls = handler;
  }

  /// Sets the function that supplies the response to a [PeerLink.Topic#KEYS] request.
  public void serveKeys(Supplier<byte[]> response) {
    keys = () -> CompletableFuture.completedFuture(response.get());
  }

  /// Sets the scan that verifies this node's whole store.
  public void verifyWith(Supplier<CompletableFuture<Void>> verification) {
    scan = verification;
  }

  private static <T> CompletableFuture<T> starting() {
    return CompletableFuture.failedFuture(
        new ProblemException(Problem.Kind.UNAVAILABLE, "this node has just started"));
  }

  @Override
  public CompletableFuture<byte[]> respond(PeerLink.Topic topic, byte[] message) {
    try {
      return switch (topic) {
        case PROPOSE -> propose(decode(PeerMessages::readPropose, message));
        case READ -> read(decode(PeerMessages::readRead, message));
        case PULSE -> pulse(decode(PeerMessages::readPulse, message));
        case PLACES -> places(decode(PeerAddresses::read, message));
        case REACH -> reach(decode(PeerAddresses::read, message));
        case CALLS -> calls(decode(PeerMessages::readCalls, message));
        case KEYS -> keys(new String(message, StandardCharsets.US_ASCII));
        case WORKERS -> throw new IllegalArgumentException("the HTTP server handles this topic");
        case VERIFY -> verify(new String(message, StandardCharsets.US_ASCII));
      };
    } catch (ProblemException refusal) {
      return CompletableFuture.failedFuture(refusal);
    }
  }

  private static <T> T decode(Function<byte[], T> decoder, byte[] message) {
    try {
      return decoder.apply(message);
    } catch (UnreadableMessageException | IllegalArgumentException | IllegalStateException e) {
      throw new ProblemException(
          Problem.Kind.INVALID_REQUEST, "invalid message: " + e.getMessage());
    }
  }

  private CompletableFuture<byte[]> propose(PeerMessages.Propose propose) {
    requireCluster(propose.cluster());
    Runnable committed =
        propose.isDeferred()
            ? () -> {}
            : () -> commits.notifyFollower(propose.sender(), Duration.ZERO);
    return ForwardedBatch.propose(propose, proposer, routes.deadlines(), committed);
  }

  private CompletableFuture<byte[]> read(PeerMessages.Read read) {
    requireCluster(read.cluster());
    Duration span = Duration.ofMillis(read.expediteMillis());
    if (span.isPositive()) {
      proposer.expedite(span);
    }
    return (read.unconfirmed()
            ? readIndex.unconfirmed()
            : readIndex.confirmed(read.sender(), read.term()))
        .thenApply(index -> {
          commits.notifyFollower(read.sender(), span);
          return PeerMessages.write(index);
        });
  }

  private CompletableFuture<byte[]> pulse(PeerMessages.Pulse asked) {
    requireCluster(asked.cluster());
    routes.learn(asked.leader(), asked.address());
    return CompletableFuture.completedFuture(PeerMessages.write(poll.respond(asked)));
  }

  private CompletableFuture<byte[]> places(PeerAddresses theirs) {
    requireCluster(theirs.cluster());
    return CompletableFuture.completedFuture(announcer.respond(theirs));
  }

  private CompletableFuture<byte[]> reach(PeerAddresses others) {
    requireCluster(others.cluster());
    return reach
        .of(others.all().stream().map(Place::peer).toList())
        .thenApply(reached ->
            new PeerAddresses(cluster, reached.stream().map(Place::of).toList()).write());
  }

  private CompletableFuture<byte[]> calls(PeerMessages.Calls asked) {
    requireCluster(asked.cluster());
    return calls.apply(asked.message());
  }

  private CompletableFuture<byte[]> keys(String theirs) {
    requireCluster(theirs);
    return keys.get();
  }

  /// Verifies this node's store and then confirms that this node is the leader. The confirmation
  /// comes last, so that it is recent no matter how long the scan takes.
  private CompletableFuture<byte[]> verify(String theirs) {
    requireCluster(theirs);
    return scan.get().thenCompose(_ -> readIndex.confirmed()).thenApply(PeerMessages::write);
  }

  private void requireCluster(String theirs) {
    if (!theirs.equals(cluster)) {
      throw new ProblemException(
          Problem.Kind.CONFLICT,
          "this node belongs to cluster %s, not to %s".formatted(cluster, theirs));
    }
  }
}
