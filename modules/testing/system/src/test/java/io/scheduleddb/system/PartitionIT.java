package io.scheduleddb.system;

import static io.scheduleddb.system.Clusters.WAIT_TIMEOUT;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.scheduleddb.testkit.checker.Fault;
import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.NamespaceNetwork;
import io.scheduleddb.testkit.cluster.ServerCluster;
import io.scheduleddb.testkit.cluster.ServerProcess;
import io.scheduleddb.testkit.trial.Trial;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Partitions the leader from its followers but not from clients and receivers, so only fencing
/// keeps it from responding and delivering.
@Timeout(7200)
class PartitionIT {
  @TempDir private Path folder;

  /// The leader is cut off in both directions, can't receive, or can't send.
  private static final List<BiConsumer<NamespaceNetwork, String>> CUTS =
      List.of(NamespaceNetwork::isolate, NamespaceNetwork::dropInbound, NamespaceNetwork::mute);

  @Test
  void aPartitionedLeaderNeitherRespondsNorDelivers() throws Exception {
    Duration length = Duration.ofSeconds(Clusters.soak("cut.seconds", 4));
    try (ServerCluster cluster = Clusters.inNamespaces(folder, 3)) {
      cluster.form(WAIT_TIMEOUT);
      try (Trial trial = Clusters.trial(cluster)) {
        for (int round = 0; round < Clusters.soak("cuts", 1); round++) {
          for (BiConsumer<NamespaceNetwork, String> cut : CUTS) {
            Await.pause(Duration.ofSeconds(4));
            cutOff(cluster, trial, cut, length);
          }
        }
        Await.pause(Duration.ofSeconds(4));
        Clusters.assertGuaranteesHeld(trial);
      }
    }
  }

  private static void cutOff(
      ServerCluster cluster, Trial trial, BiConsumer<NamespaceNetwork, String> cut, Duration length)
      throws Exception {
    NamespaceNetwork network = (NamespaceNetwork) cluster.network();
    ServerProcess leader =
        trial.harmLeader(Fault.Kind.CUT, node -> () -> cut.accept(network, node.node()));
    ServerProcess successor = cluster.awaitAgreed(WAIT_TIMEOUT, cluster.others(leader));
    assertNotEquals(leader.node(), successor.node());
    Await.pause(length);
    network.heal(leader.node());
    cluster.awaitAgreed(WAIT_TIMEOUT, cluster.nodes());
  }
}
