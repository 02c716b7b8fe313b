package io.scheduleddb.testkit.fuzzing;

import io.scheduleddb.testkit.promises.EventRecorder;
import io.scheduleddb.testkit.simulation.SchedulerFactory;
import io.scheduleddb.testkit.simulation.SimulatedCluster;
import io.scheduleddb.testkit.simulation.SimulatedNode;
import io.scheduleddb.testkit.simulation.SimulationSettings;
import java.time.Duration;
import java.util.Random;

/// Injects node faults. To add a kind of fault, write a method and call it from [#step].
final class NodeFaults {
  private final SimulatedCluster cluster;
  private final Random random;

  NodeFaults(SimulatedCluster cluster) {
    this.cluster = cluster;
    this.random = cluster.random();
  }

  /// Injects at most one random fault.
  void step() {
    switch (random.nextInt(28)) {
      case 0, 1 -> crash(leader());
      case 2 -> crash(cluster.someNode());
      case 3 -> cutPower(random.nextBoolean() ? leader() : cluster.someNode());
      case 4 -> blackout();
      case 5, 6, 14, 15 -> elect();
      case 7 -> freeze(leader());
      case 8 -> freeze(cluster.someNode());
      case 9 -> stop(leader());
      case 10 -> stop(cluster.someNode());
      case 11 -> isolate(leader());
      case 12 -> isolate(cluster.someNode());
      case 13 -> leader().setClock(SimulationSettings.drawClock(random));
      case 16 -> cluster.someNode().setClock(SimulationSettings.drawClock(random));
      default -> {}
    }
  }

  /// Ends the leader's term without its consent. It may keep starting calls.
  void depose() {
    SimulatedNode leader = leader();
    switch (random.nextInt(4)) {
      case 0 -> crash(leader);
      case 1 -> elect();
      default -> {
        isolate(leader);
        elect();
      }
    }
  }

  private Duration millis(int below) {
    return Duration.ofMillis(random.nextInt(below));
  }

  private SimulatedNode leader() {
    SimulatedNode leader = cluster.leader();
    return leader == null ? cluster.someNode() : leader;
  }

  private Duration downtime() {
    return millis(random.nextInt(8) == 0 ? 20_000 : 4_000).plusMillis(1);
  }

  private void crash(SimulatedNode node) {
    if (node.isRunning()) {
      node.crash();
      bootAfter(node, downtime());
    }
  }

  private void cutPower(SimulatedNode node) {
    if (node.isRunning()) {
      node.cutPower();
      bootAfter(node, downtime());
    }
  }

  /// Occasionally cuts the power to all nodes.
  private void blackout() {
    if (random.nextInt(3) == 0) {
      cluster.nodes().forEach(this::cutPower);
    }
  }

  /// Restarts a node after a delay. If it lags, it may install a snapshot from the leader.
  private void bootAfter(SimulatedNode node, Duration downtime) {
    cluster.expectElection();
    cluster.after(
        downtime,
        () -> {
          node.boot();
          SimulatedNode leader = cluster.leader();
          if (leader != null
              && leader != node
              && leader.isReachable()
              && node.applied() < leader.applied()
              && random.nextInt(4) == 0) {
            node.install(leader);
          }
        });
  }

  private void elect() {
    SimulatedNode elected = cluster.someNode();
    if (elected.isReachable() && cluster.leader() != null) {
      cluster.elect(elected);
    }
  }

  private void freeze(SimulatedNode node) {
    node.freeze(millis(15_000));
    cluster.expectElection();
  }

  void isolate(SimulatedNode node) {
    node.isolate();
    cluster.expectElection();
    cluster.after(millis(8_000), node::heal);
  }

  /// Shuts a node down gracefully, like the server: waits two seconds for calls in flight, releases
  /// the grants and transfers leadership.
  private void stop(SimulatedNode node) {
    if (!node.isRunning()) {
      return;
    }
    SchedulerFactory.Running process = node.scheduler();
    var stopped = process.stop();
    cluster.after(millis(3_000), () -> during(process, node, () -> cut(node)));
    cluster.after(
        Duration.ofMillis(2_000),
        () -> {
          if (!stopped.isDone()) {
            var _ = process.relinquishGrants();
          }
        });
    cluster.after(Duration.ofMillis(2_100), () -> during(process, node, () -> handOver(node)));
    Duration end = Duration.ofMillis(2_100).plus(millis(3_000));
    cluster.after(end, () -> during(process, node, () -> crash(node)));
  }

  private void cut(SimulatedNode node) {
    node.callSender().cut();
    cluster.observer.happened(node, EventRecorder.CALLS_ABORTED);
  }

  private static void during(
      SchedulerFactory.Running process, SimulatedNode node, Runnable action) {
    if (node.isRunning() && node.scheduler().equals(process)) {
      action.run();
    }
  }

  private void handOver(SimulatedNode node) {
    SimulatedNode other = cluster.someNode();
    if (cluster.leads(node) && other != node && other.isReachable()) {
      cluster.elect(other);
      cluster.after(millis(50), node::learn);
    }
  }
}
