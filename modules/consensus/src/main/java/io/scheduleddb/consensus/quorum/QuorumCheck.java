package io.scheduleddb.consensus.quorum;

import io.scheduleddb.api.cluster.PeerLink;
import io.scheduleddb.consensus.codec.PeerMessages;
import io.scheduleddb.consensus.leadership.MemberRoutes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;

/// Checks whether a term is still the highest that a majority of the members has seen.
///
/// Suppose that requests are sent after time T and a majority responds with the same term. Then no
/// leader of a later term was elected before T: such a leader needs the votes of a majority, the
/// two majorities share a member, and that member would have reported the later term. Ratis has a
/// similar check, but it reuses earlier confirmations, which is unsafe if the leader has since been
/// cut off by a network partition.
///
/// Thread-safe.
public final class QuorumCheck {
  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  private final RaftServer.Division division;
  private final MemberRoutes routes;
  private final PeerLink link;
  private final PollQuestion question;
  private final MemberResponses responses;

  /// @param responses receives every response
  public QuorumCheck(
      RaftServer.Division division,
      MemberRoutes routes,
      PeerLink link,
      PollQuestion question,
      MemberResponses responses) {
    this.division = division;
    this.routes = routes;
    this.link = link;
    this.question = question;
    this.responses = responses;
  }

  /// Polls the members, and completes with whether a majority, including this node, confirmed
  /// `term`. The confirmation is valid as of the time of this call.
  CompletableFuture<Boolean> ask(long term) {
    RaftConfiguration now = division.getRaftConf();
    Round round = new Round(term, now);
    round.count(division.getId(), true);
    byte[] message = question.write(term);
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    List<CompletableFuture<?>> requests = new ArrayList<>();
    for (RaftPeerRole role : List.of(RaftPeerRole.FOLLOWER, RaftPeerRole.LISTENER)) {
      now.getAllPeers(role).forEach(peer -> requests.add(ask(peer.getId(), message, round)));
    }
    // The requests time out by themselves, so only a round that they leave open needs a timer.
    var _ =
        CompletableFuture.allOf(requests.toArray(CompletableFuture<?>[]::new))
            .whenComplete((_, _) ->
                round.confirmed.completeOnTimeout(
                    false, deadline - System.nanoTime(), TimeUnit.NANOSECONDS));
    return round.confirmed;
  }

  /// Polls one member, and completes when its response has been recorded.
  CompletableFuture<?> poll(RaftPeerId peer, long term) {
    return ask(peer, question.write(term), new Round(term, division.getRaftConf()));
  }

  /// Returns whether this node is in `term`, and is a majority together with `peer`.
  public boolean isConfirmedBy(String peer, long term) {
    if (peer.isEmpty()) {
      return false;
    }
    Round round = new Round(term, division.getRaftConf());
    round.count(division.getId(), division.getInfo().getCurrentTerm() == term);
    round.count(RaftPeerId.valueOf(peer), true);
    return round.confirmed.getNow(false);
  }

  private CompletableFuture<?> ask(RaftPeerId peer, byte[] message, Round round) {
    String address = peer.equals(division.getId()) ? null : routes.address(peer);
    if (address == null) {
      return CompletableFuture.completedFuture(null);
    }
    long sent = System.nanoTime();
    // A member that doesn't respond isn't counted.
    return link.send(address, PeerLink.Topic.PULSE, message, TIMEOUT)
        .thenApply(PeerMessages::readPulseResponse)
        .thenAccept(response -> {
          if (response.peer().equals(peer.toString())) {
            responses.add(peer, response, sent);
            round.count(peer, response.term() == round.term);
          }
        });
  }

  private static final class Round {
    private final long term;
    private final Collection<RaftPeer> current;
    private final Collection<RaftPeer> previous;
    private final Set<RaftPeerId> agreed = ConcurrentHashMap.newKeySet();
    private final Set<RaftPeerId> denied = ConcurrentHashMap.newKeySet();
    private final CompletableFuture<Boolean> confirmed = new CompletableFuture<>();

    Round(long term, RaftConfiguration now) {
      this.term = term;
      this.current = now.getCurrentPeers();
      this.previous = now.getPreviousPeers();
    }

    void count(RaftPeerId peer, boolean agrees) {
      (agrees ? agreed : denied).add(peer);
      if (compareToHalf(current, agreed) > 0
          && (previous.isEmpty() || compareToHalf(previous, agreed) > 0)) {
        confirmed.complete(true);
      } else if (compareToHalf(current, denied) >= 0) {
        confirmed.complete(false);
      }
    }

    /// Returns a positive number if `some` contains more than half of `voters`, zero if it contains
    /// exactly half, and a negative number otherwise.
    private static int compareToHalf(Collection<RaftPeer> voters, Set<RaftPeerId> some) {
      long among = voters.stream().filter(peer -> some.contains(peer.getId())).count();
      return Long.compare(2 * among, voters.size());
    }
  }
}
