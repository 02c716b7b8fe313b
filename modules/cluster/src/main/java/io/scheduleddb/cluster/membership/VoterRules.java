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
/// therefore keep their votes, even while unreachable. The exception is a StatefulSet, whose pods
/// are placed in order but join in any order: its lowest ordinals vote.
final class VoterRules {
  private static final int MAX_VOTERS = 5;

  /// The lag up to which a listener can be promoted. Commits may have to wait for a new voter.
  private static final long MAX_LAG_ENTRIES = 1_000;

  private final ClusterView view;
  private final boolean settled;
  private final Predicate<String> canListen;
  private final List<Member> voters;
  private final List<Member> candidates;

  /// @param gone the names of the nodes that the platform reports as gone
  /// @param canListen whether the node at an HTTP address can become a listener while it runs
  VoterRules(ClusterView view, Set<String> gone, QuorumView quorum, Predicate<String> canListen) {
    this.view = view;
    this.canListen = canListen;
    voters = quorum.voters().stream().sorted(Ordinals.LOWEST_FIRST).toList();
    // A new leader reports recent contact with every member, but knows no position yet.
    long minIndex = Math.max(0, view.commitIndex() - MAX_LAG_ENTRIES);
    Predicate<Member> available =
        each ->
            quorum.reaches(each) && each.matchIndex() >= minIndex && !gone.contains(each.node());
    settled = voters.stream().allMatch(available);
    candidates =
        view.members().stream()
            .filter(each -> !each.votes() && available.test(each))
            .sorted(Ordinals.LOWEST_FIRST)
            .toList();
  }

  private static long votersAmong(long nodes) {
    return nodes == 4 ? 3 : Math.min(nodes, MAX_VOTERS);
  }

  /// Returns whether the node at `address` joins as a voter.
  ///
  /// @param replaced the peer ID of the member that it replaces, or null
  boolean joinsAsVoter(String address, @Nullable String replaced) {
    long others = voters.stream().filter(each -> !each.id().equals(replaced)).count();
    return others < votersAmong(others + candidates.size() + 1)
        || others < MAX_VOTERS && !canListen.test(address);
  }

  /// Returns the next move, or null if none is needed or currently safe.
  @Nullable MembershipMove next() {
    long wanted = votersAmong((long) voters.size() + candidates.size());
    if (voters.size() < wanted) {
      return promotion();
    }
    boolean surplus = voters.size() > wanted;
    if (!settled || !(surplus || hasLowerListener())) {
      return null;
    }
    // Any voter may have to finish the change as the next leader.
    if (!voters.stream().map(Member::httpAddress).allMatch(it -> it != null && canListen.test(it))) {
      return null;
    }
    Member last = voters.getLast();
    if (last.id().equals(view.peer())) {
      return new MembershipMove.HandOver(voters.getFirst().id());
    }
    // An exchange of roles passes through four voters, and the next move completes it.
    return voters.size() > 3 ? new MembershipMove.Demote(last.id()) : promotion();
  }

  private MembershipMove promotion() {
    return new MembershipMove.Promote(candidates.getFirst().id());
  }

  private boolean hasLowerListener() {
    return !candidates.isEmpty()
        && Ordinals.LOWEST_FIRST.compare(candidates.getFirst(), voters.getLast()) < 0
        && Ordinals.areConsecutive(view.members());
  }
}
