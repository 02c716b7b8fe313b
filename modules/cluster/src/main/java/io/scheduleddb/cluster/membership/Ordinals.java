package io.scheduleddb.cluster.membership;

import io.scheduleddb.api.log.ClusterView.Member;
import java.util.Comparator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Interprets node names like those of a StatefulSet's pods, such as `db-0`.
final class Ordinals {
  private static final Pattern ORDINAL = Pattern.compile("-(\\d{1,9})$");

  /// Orders members by ordinal, and those without one by peer ID.
  static final Comparator<Member> LOWEST_FIRST =
      Comparator.<Member>comparingInt(member -> of(member.node())).thenComparing(Member::id);

  private Ordinals() {}

  /// Returns the name of the pod with `ordinal` in the StatefulSet of `node`.
  static String sibling(String node, int ordinal) {
    return ORDINAL.matcher(node).replaceFirst("-" + ordinal);
  }

  /// Returns the ordinal of `node`, or -1 if it has none.
  static int of(String node) {
    Matcher matcher = ORDINAL.matcher(node);
    return matcher.find() ? Integer.parseInt(matcher.group(1)) : -1;
  }
}
