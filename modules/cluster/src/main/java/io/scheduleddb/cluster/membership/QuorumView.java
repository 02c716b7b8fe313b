package io.scheduleddb.cluster.membership;

import io.scheduleddb.api.log.ClusterView;
import io.scheduleddb.api.log.ClusterView.Member;
import java.time.Duration;
import java.util.List;

/// The leader's view of the voters and their reachability.
final class QuorumView {
  private final ClusterView view;
  private final Duration contact;

  QuorumView(ClusterView view, Duration contact) {
    this.view = view;
    this.contact = contact;
  }

  List<Member> voters() {
    return view.members().stream().filter(Member::votes).toList();
  }

  /// Returns whether a member was in contact recently. This node always counts as reachable.
  boolean reaches(Member member) {
    Duration sinceContact = member.lastContact();
    return member.id().equals(view.peer())
        || sinceContact != null && sinceContact.compareTo(contact) <= 0;
  }

  /// Returns whether a majority of the voters other than `id` is reachable. Without that majority,
  /// the removal of `id` could not be committed.
  boolean hasMajorityWithout(String id) {
    List<Member> others = voters().stream().filter(each -> !each.id().equals(id)).toList();
    long reached = others.stream().filter(this::reaches).count();
    return reached > others.size() / 2;
  }
}
