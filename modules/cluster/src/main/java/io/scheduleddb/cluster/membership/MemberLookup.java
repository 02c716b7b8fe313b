package io.scheduleddb.cluster.membership;

import io.scheduleddb.api.Problem.Kind;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.log.ClusterView;
import io.scheduleddb.api.log.ClusterView.Member;
import java.util.List;
import java.util.function.Function;

/// Finds members by node name or peer ID.
final class MemberLookup {
  private MemberLookup() {}

  /// Returns the member with this peer ID or node name. Throws a [ProblemException] if there is no
  /// such member, or if two members have that name. Two members share a name only while a node that
  /// lost its disk is being replaced.
  static Member find(ClusterView view, String idOrNode) {
    Member exact = view.member(idOrNode);
    if (exact != null) {
      return exact;
    }
    List<Member> named =
        view.members().stream().filter(each -> each.node().equals(idOrNode)).toList();
    if (named.isEmpty()) {
      throw new ProblemException(
          Kind.NOT_FOUND,
          "unknown member \"%s\"; the members are: %s"
              .formatted(idOrNode, list(view.members(), Member::node)));
    }
    if (named.size() > 1) {
      throw new ProblemException(
          Kind.CONFLICT,
          "\"%s\" matches more than one member; specify one of: %s"
              .formatted(idOrNode, list(named, Member::id)));
    }
    return named.getFirst();
  }

  private static String list(List<Member> members, Function<Member, String> name) {
    return String.join(", ", members.stream().map(name).distinct().sorted().toList());
  }

  /// Returns the leader's HTTP address, or throws a [ProblemException] if it is unknown.
  static String leaderAddress(ClusterView view) {
    Member leader = view.member(view.leader());
    if (leader == null) {
      throw new ProblemException(Kind.UNAVAILABLE, "this node knows no leader of the cluster");
    }
    String address = leader.httpAddress();
    if (address == null) {
      throw new ProblemException(
          Kind.UNAVAILABLE,
          "the HTTP address of the leader, %s, is not known yet".formatted(leader.id()));
    }
    return address;
  }
}
