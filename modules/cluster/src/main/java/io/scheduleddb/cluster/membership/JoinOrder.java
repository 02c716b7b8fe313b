package io.scheduleddb.cluster.membership;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.log.ClusterView;
import io.scheduleddb.api.log.ClusterView.Member;
import io.scheduleddb.cluster.peer.Debouncer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;

/// Admits a StatefulSet's fourth and later pods after the lower ones, so that those get the votes.
/// Kubernetes spreads pods over zones in order, but they start in any order. The wait is limited,
/// because a lower pod may never start. Not thread-safe.
final class JoinOrder {
  private static final Duration MAX_WAIT = Duration.ofSeconds(60);

  private final Debouncer<String> missing = new Debouncer<>(MAX_WAIT);

  /// Throws a [ProblemException] if `node` should ask again later.
  void requireTurn(ClusterView view, String node, Instant now) {
    List<String> members = view.members().stream().map(Member::node).toList();
    if (members.contains(node) || !members.contains(Ordinals.sibling(node, 0))) {
      return;
    }
    int ordinal = Ordinals.of(node);
    String lower =
        IntStream.range(0, Math.min(ordinal, VoterRules.MAX_VOTERS))
            .mapToObj(each -> Ordinals.sibling(node, each))
            .filter(each -> !members.contains(each))
            .findFirst()
            .orElse(null);
    if (lower == null || ordinal < 3) {
      missing.clear();
    } else if (!missing.observe(lower, now)) {
      throw new ProblemException(
          Problem.Kind.UNAVAILABLE,
          "%s waits up to %d s for %s to join first".formatted(node, MAX_WAIT.toSeconds(), lower));
    }
  }
}
