package io.scheduleddb.testkit.fuzzing;

import io.scheduleddb.api.Invariant;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.testkit.simulation.SimulatedCluster;
import io.scheduleddb.testkit.simulation.SimulatedNode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/// Checks that no work remains after all jobs have ended, and that all replicas are equal.
final class LeftoverCheck {
  private static final Duration GRANTED_AT_ONCE = Duration.ofSeconds(6);

  private LeftoverCheck() {}

  static void check(SimulatedNode leader, Duration slotGap) {
    var loads = leader.reader().slots(Long.MIN_VALUE, Long.MAX_VALUE, 10);
    for (JobStore.SlotLoad load : loads) {
      var left = leader.reader().due(load.slot(), null, 3, Long.MAX_VALUE);
      Invariant.check(left.isEmpty(), "no entries remain", left);
    }
    int most = (int) GRANTED_AT_ONCE.dividedBy(slotGap) + 2;
    var grants = leader.reader().grants();
    Invariant.check(grants.size() <= most, "no old grants remain", grants);
    var vitals = leader.scheduling().vitals();
    Invariant.check(
        vitals.inFlight() == 0 && vitals.buffered() == 0, "the dispatcher is idle", vitals);
  }

  /// Checks that the replicas are equal. Recurring jobs and housekeeping never stop, so the
  /// followers get five seconds to apply the newest entry.
  static void checkEqual(SimulatedCluster cluster) {
    List<SimulatedNode> nodes = cluster.nodes();
    Instant deadline = cluster.now().plusSeconds(5);
    while (nodes.stream().map(SimulatedNode::applied).distinct().count() > 1
        && cluster.now().isBefore(deadline)) {
      cluster.advance(Duration.ofMillis(10));
    }
    SimulatedNode first = nodes.getFirst();
    String content = first.content();
    for (SimulatedNode node : nodes.subList(1, nodes.size())) {
      Invariant.check(
          node.applied() == first.applied(),
          "all replicas have applied the same entries",
          node.id());
      boolean equal = node.content().equals(content);
      Invariant.check(equal, "all replicas have the same content", node);
    }
  }
}
