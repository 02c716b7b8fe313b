package io.scheduleddb.cluster.formation;

import io.scheduleddb.api.log.Peer;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/// An empty node that takes part in founding a cluster. The node that is preferred as the founder
/// sorts first.
///
/// @param endorses the founder that it endorses, or null
record FounderCandidate(String id, @Nullable String endorses)
    implements Comparable<FounderCandidate> {
  private static final Comparator<String> ORDER =
      Comparator.comparing(Peer::nodeOf).thenComparing(Comparator.naturalOrder());

  String node() {
    return Peer.nodeOf(id);
  }

  /// Returns whether this node endorses itself, which allows other nodes to endorse it.
  boolean endorsesSelf() {
    return id.equals(endorses);
  }

  /// Returns whether this node endorses another node, and therefore can never be the founder.
  boolean endorsesOther() {
    return endorses != null && !endorsesSelf();
  }

  boolean endorses(String founder) {
    return founder.equals(endorses);
  }

  /// Returns whether this node is preferred over the founder `other`.
  boolean precedes(String other) {
    return ORDER.compare(id, other) < 0;
  }

  @Override
  public int compareTo(FounderCandidate other) {
    return ORDER.compare(id, other.id);
  }
}
