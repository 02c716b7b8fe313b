package io.scheduleddb.cluster.membership;

import io.scheduleddb.api.log.ClusterView.Member;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// Interprets node names like those of a StatefulSet's pods, such as `db-0`.
final class Ordinals {
  private static final Pattern ORDINAL = Pattern.compile("-(\\d{1,9})$");

  /// Orders members by ordinal, and those without one by peer ID.
  static final Comparator<Member> LOWEST_FIRST =
      Comparator.<Member>comparingInt(member -> of(member.node())).thenComparing(Member::id);

  private Ordinals() {}

  /// Returns whether the members have one name, numbered from 0 without gaps.
  static boolean areConsecutive(List<Member> members) {
    List<String> names = members.stream().map(Member::node).toList();
    String prefix = ORDINAL.matcher(names.getFirst()).replaceFirst("");
    return IntStream.range(0, names.size()).allMatch(i -> names.contains(prefix + "-" + i));
  }

  private static int of(String node) {
    Matcher matcher = ORDINAL.matcher(node);
    return matcher.find() ? Integer.parseInt(matcher.group(1)) : -1;
  }
}
