package io.scheduleddb.cluster.membership;

import io.scheduleddb.api.log.ClusterView;
import io.scheduleddb.api.log.ClusterView.Member;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Decides which members vote.
///
/// A cluster has one, two, three or five voters. Four tolerate one failure, as three do, but two of
/// them share one of three zones. The number passes through four only between two moves.
///
/// Nodes don't know their zones, so the rules assume that the first nodes were spread best. Voters
/// therefore keep their votes, even while unreachable. [JoinOrder] admits a StatefulSet's pods in
/// order.
final class VoterRules {
  static final int MAX_VOTERS = 5;

  /// The lag up to which a listener can be promoted. Commits may have to wait for a new voter.
  private static final long MAX_LAG_ENTRIES = 1_000;

  private final ClusterView view;
  private final List<Member> voters;
  private final List<Member> candidates;
  private final List<Member> availableVoters;
  private final long stayingVoters;

  /// @param gone the names of the nodes that the platform reports as gone
  VoterRules(ClusterView view, Set<String> gone, QuorumView quorum) {
    this.view = view;
    voters = quorum.voters().stream().sorted(Ordinals.LOWEST_FIRST).toList();
    // A new leader reports recent contact with every member, but knows no position yet.
    long minIndex = Math.max(0, view.commitIndex() - MAX_LAG_ENTRIES);
    Predicate<Member> available =
        each ->
            quorum.reaches(each) && each.matchIndex() >= minIndex && !gone.contains(each.node());
    availableVoters = voters.stream().filter(available).toList();
    stayingVoters = voters.stream().filter(each -> !gone.contains(each.node())).count();
    candidates =
        view.members().stream()
            .filter(each -> !each.votes() && available.test(each))
            .sorted(Ordinals.LOWEST_FIRST)
            .toList();
  }

  private static long votersAmong(long nodes) {
    return nodes == 4 ? 3 : Math.min(nodes, MAX_VOTERS);
  }

  /// Returns whether a node joins as a voter.
  ///
  /// @param replaced the peer ID of the member that it replaces, or null
  boolean joinsAsVoter(@Nullable String replaced) {
    long others = voters.stream().filter(each -> !each.id().equals(replaced)).count();
    return others < votersAmong(others + candidates.size() + 1);
  }

  /// Returns the next move, or null if none is needed or currently safe.
  @Nullable MembershipMove next() {
    if (voters.size() < MAX_VOTERS
        && !candidates.isEmpty()
        && stayingVoters < votersAmong(stayingVoters + candidates.size())) {
      return new MembershipMove.Promote(candidates.getFirst().id());
    }
    if (voters.size() != 4 || availableVoters.size() != 4) {
      return null;
    }
    String last = voters.getLast().id();
    if (!last.equals(view.peer())) {
      return new MembershipMove.Demote(last);
    }
    return voters.stream()
        .filter(each -> !each.id().equals(last) && !each.status().isImpaired())
        .findFirst()
        .map(each -> new MembershipMove.HandOver(each.id()))
        .orElse(null);
  }

  /// Returns the listener to promote before `member` is removed, so that three working voters don't
  /// become two, or null. A leader's removal is left to its successor.
  @Nullable String substituteFor(Member member) {
    boolean needed =
        voters.size() == 3 && availableVoters.contains(member) && !member.id().equals(view.peer());
    return needed && !candidates.isEmpty() ? candidates.getFirst().id() : null;
  }
}
