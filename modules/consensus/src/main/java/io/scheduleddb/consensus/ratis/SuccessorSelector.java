package io.scheduleddb.consensus.ratis;

import io.scheduleddb.api.cluster.PeerLink;
import io.scheduleddb.consensus.address.PeerAddresses;
import io.scheduleddb.consensus.address.PeerAddresses.Place;
import io.scheduleddb.consensus.config.ConsensusOptions;
import io.scheduleddb.consensus.leadership.MemberRoutes;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;

/// Ranks the voters as candidates for the next leader; [SuccessorCheck] then rules out those that
/// can't take over. It prefers a candidate that has responded recently, then the one that reaches
/// the most other voters, and then the one with the longest log. Only the candidate itself can
/// determine which voters it reaches ([ReachabilityProbe]); a candidate that reaches too few
/// couldn't commit anything once this node is gone. Thread-safe.
public final class SuccessorSelector {
  /// The timeout for a candidate's response. It is longer than the timeout of the candidate's own
  /// probe.
  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  private final String cluster;
  private final RaftServer.Division division;
  private final MemberRoutes routes;
  private final PeerLink link;

  public SuccessorSelector(
      ConsensusOptions options, RaftServer.Division division, MemberRoutes routes, PeerLink link) {
    this.cluster = options.cluster().toString();
    this.division = division;
    this.routes = routes;
    this.link = link;
  }

  private record Candidate(RaftPeerId id, FollowerProgress.Known known, int reaches) {
    static final Comparator<Candidate> FITNESS =
        Comparator.comparing((Candidate each) -> each.known.isResponsive())
            .thenComparingInt(Candidate::reaches)
            .thenComparingLong(each -> each.known.matchIndex());
  }

  /// Returns the other voters, the best first, or none if this node isn't the leader. Blocks for at
  /// most a second.
  List<RaftPeerId> ranked() {
    RaftConfiguration now = division.getRaftConf();
    Map<String, FollowerProgress.Known> followers = FollowerProgress.of(division.getInfo());
    followers.keySet().removeIf(each -> now.getPeer(RaftPeerId.valueOf(each)) == null);
    List<CompletableFuture<Candidate>> candidates =
        followers.entrySet().stream()
            .map(each -> candidate(each.getKey(), each.getValue(), followers.keySet()))
            .toList();
    return candidates.stream()
        .map(CompletableFuture::join)
        .sorted(Candidate.FITNESS.reversed())
        .map(Candidate::id)
        .toList();
  }

  private CompletableFuture<Candidate> candidate(
      String id, FollowerProgress.Known known, Set<String> voters) {
    List<String> others = voters.stream().filter(each -> !each.equals(id)).toList();
    RaftPeerId peer = RaftPeerId.valueOf(id);
    return reaches(peer, others).thenApply(count -> new Candidate(peer, known, count));
  }

  /// Returns how many of `others` the member reaches, or -1 if it doesn't respond.
  private CompletableFuture<Integer> reaches(RaftPeerId id, List<String> others) {
    String address = routes.address(id);
    if (others.isEmpty() || address == null) {
      return CompletableFuture.completedFuture(0);
    }
    PeerAddresses question = new PeerAddresses(cluster, others.stream().map(Place::of).toList());
    return link.send(address, PeerLink.Topic.REACH, question.write(), TIMEOUT)
        .thenApply(response -> PeerAddresses.read(response).all().size())
        .exceptionally(_ -> -1);
  }
}
