package io.scheduleddb.consensus.quorum;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.cluster.PeerLink;
import io.scheduleddb.api.codec.UnreadableMessageException;
import io.scheduleddb.consensus.address.PeerAddresses;
import io.scheduleddb.consensus.address.PeerAddresses.Place;
import io.scheduleddb.consensus.codec.PeerMessages;
import io.scheduleddb.consensus.config.ConsensusOptions;
import io.scheduleddb.consensus.leadership.MemberRoutes;
import io.scheduleddb.consensus.ratis.AddressAnnouncer;
import io.scheduleddb.consensus.ratis.ReachabilityProbe;
import io.scheduleddb.consensus.replication.ForwardedBatch;
import io.scheduleddb.consensus.replication.Proposer;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/// Answers what other nodes ask of the log. Any thread.
public final class PeerRequestHandler implements PeerLink.Handler {
  private final String cluster;
  private final Proposer proposer;
  private final ReadIndex readIndex;
  private final PollResponder poll;
  private final MemberRoutes routes;
  private final AddressAnnouncer greeting;
  private final ReachabilityProbe reach;
  private volatile Function<byte[], CompletableFuture<byte[]>> calls = _ -> starting();
  private volatile Supplier<CompletableFuture<Void>> scan = PeerRequestHandler::starting;

  private volatile Supplier<CompletableFuture<byte[]>> keys = PeerRequestHandler::starting;

  public PeerRequestHandler(
      ConsensusOptions options,
      Proposer proposer,
      ReadIndex readIndex,
      PollResponder poll,
      MemberRoutes routes,
      AddressAnnouncer greeting,
      ReachabilityProbe reach) {
    this.cluster = options.cluster().toString();
    this.proposer = proposer;
    this.readIndex = readIndex;
    this.poll = poll;
    this.routes = routes;
    this.greeting = greeting;
    this.reach = reach;
  }

  /// Sets who answers members that make calls for the leader.
  public void answerCalls(Function<byte[], CompletableFuture<byte[]>> answering) {
    calls = answering;
  }

  /// Sets the source of the response to [PeerLink.Topic#KEYS].
  public void answerKeys(Supplier<byte[]> response) {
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
  public CompletableFuture<byte[]> answer(PeerLink.Topic topic, byte[] message) {
    try {
      return switch (topic) {
        case PROPOSE -> propose(understood(PeerMessages::readPropose, message));
        case READ -> read(understood(PeerMessages::readRead, message));
        case PULSE -> pulse(understood(PeerMessages::readPulse, message));
        case PLACES -> places(understood(PeerAddresses::read, message));
        case REACH -> reach(understood(PeerAddresses::read, message));
        case CALLS -> calls(understood(PeerMessages::readCalls, message));
        case KEYS -> keys(new String(message, StandardCharsets.US_ASCII));
        case VERIFY -> verify(new String(message, StandardCharsets.US_ASCII));
      };
    } catch (ProblemException refusal) {
      return CompletableFuture.failedFuture(refusal);
    }
  }

  private static <T> T understood(Function<byte[], T> reading, byte[] message) {
    try {
      return reading.apply(message);
    } catch (UnreadableMessageException | IllegalArgumentException | IllegalStateException e) {
      throw new ProblemException(Problem.Kind.INVALID_REQUEST, "not understood: " + e.getMessage());
    }
  }

  private CompletableFuture<byte[]> propose(PeerMessages.Propose propose) {
    require(propose.cluster());
    return ForwardedBatch.propose(propose, proposer);
  }

  private CompletableFuture<byte[]> read(PeerMessages.Read read) {
    require(read.cluster());
    return (read.unconfirmed() ? readIndex.unconfirmed() : readIndex.confirmed())
        .thenApply(PeerMessages::write);
  }

  private CompletableFuture<byte[]> pulse(PeerMessages.Pulse asked) {
    require(asked.cluster());
    routes.learn(asked.leader(), asked.address());
    return CompletableFuture.completedFuture(PeerMessages.write(poll.answer(asked)));
  }

  private CompletableFuture<byte[]> places(PeerAddresses theirs) {
    require(theirs.cluster());
    return CompletableFuture.completedFuture(greeting.answer(theirs));
  }

  private CompletableFuture<byte[]> reach(PeerAddresses others) {
    require(others.cluster());
    return reach
        .of(others.all().stream().map(Place::peer).toList())
        .thenApply(reached ->
            new PeerAddresses(cluster, reached.stream().map(Place::of).toList()).write());
  }

  private CompletableFuture<byte[]> calls(PeerMessages.Calls asked) {
    require(asked.cluster());
    return calls.apply(asked.message());
  }

  private CompletableFuture<byte[]> keys(String theirs) {
    require(theirs);
    return keys.get();
  }

  /// Confirms the leadership last, so that the confirmation is recent however long the scan takes.
  private CompletableFuture<byte[]> verify(String theirs) {
    require(theirs);
    return scan.get().thenCompose(_ -> readIndex.confirmed()).thenApply(PeerMessages::write);
  }

  private void require(String theirs) {
    if (!theirs.equals(cluster)) {
      throw new ProblemException(
          Problem.Kind.CONFLICT,
          "this node belongs to cluster %s, not to %s".formatted(cluster, theirs));
    }
  }
}
