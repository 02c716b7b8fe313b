package io.scheduleddb.cluster.membership;

import io.scheduleddb.api.log.ClusterView;
import io.scheduleddb.api.log.ClusterView.Member;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Decides which member to remove next when the platform runs fewer nodes than there are members.
///
/// Members are removed one at a time, highest ordinal first and the leader last. A voter is removed
/// only if a majority of the other voters is reachable. In addition, a departing voter that is
/// still running isn't removed until every remaining voter is reachable, in case its vote is
/// needed. If the platform runs no nodes at all, the cluster is only paused, and no member is
/// removed.
final class ScaleDownRules {
  private final ClusterView view;
  private final QuorumView quorum;
  private final List<Member> leaving;
  private final List<Member> staying;

  /// @param gone the names of the nodes that the platform reports as gone
  ScaleDownRules(ClusterView view, Set<String> gone, QuorumView quorum) {
    this.view = view;
    this.quorum = quorum;
    leaving =
        view.members().stream()
            .filter(member -> gone.contains(member.node()))
            .sorted(Ordinals.LOWEST_FIRST.reversed())
            .toList();
    staying = quorum.voters().stream().filter(each -> !gone.contains(each.node())).toList();
  }

  /// Returns the next move, or null if none is needed or currently safe.
  @Nullable MembershipMove next() {
    if (staying.isEmpty() || leaving.isEmpty()) {
      return null;
    }
    if (leaving.size() == 1 && leaving.getFirst().id().equals(view.peer())) {
      return handOver();
    }
    return leaving.stream()
        .filter(each -> !each.id().equals(view.peer()))
        .filter(this::canLeave)
        .findFirst()
        .map(each -> new MembershipMove.Remove(each.id()))
        .orElse(null);
  }

  private boolean canLeave(Member member) {
    boolean safe = !quorum.reaches(member) || staying.stream().allMatch(quorum::reaches);
    return !member.votes() || safe && quorum.hasMajorityWithout(member.id());
  }

  private @Nullable MembershipMove handOver() {
    return staying.stream()
        .filter(each -> quorum.reaches(each) && !each.status().isImpaired())
        .max(Comparator.comparingLong(Member::matchIndex))
        .map(each -> new MembershipMove.HandOver(each.id()))
        .orElse(null);
  }
}
