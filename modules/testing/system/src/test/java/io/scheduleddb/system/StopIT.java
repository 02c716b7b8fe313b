package io.scheduleddb.system;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.Network;
import io.scheduleddb.testkit.cluster.ServerCluster;
import io.scheduleddb.testkit.cluster.ServerProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A shutdown at any point during startup is clean: the exit code is 0, and the next start
/// succeeds.
@Timeout(240)
class StopIT {
  private static final Duration STEP = Duration.ofMillis(80);

  @TempDir private Path folder;

  @Test
  void shutsDownCleanlyWhileFoundingAClusterOrOpeningItsLog() throws Exception {
    try (ServerProcess node =
        ServerProcess.started(NodeUnderTest.IMAGE.toAbsolutePath(), folder, Map.of())) {
      for (int steps = 0; steps < 5; steps++) {
        Await.within(Clusters.WAIT_TIMEOUT)
            .until("the node is live", () -> node.responses("/health/live"), node::output);
        Await.pause(STEP.multipliedBy(steps));
        assertEquals(0, node.terminate(Clusters.WAIT_TIMEOUT), node.output());
        node.start();
      }
      node.awaitHealthy(Clusters.WAIT_TIMEOUT);
      assertEquals(0, node.terminate(Clusters.WAIT_TIMEOUT), node.output());
    }
  }

  @Test
  void shutsDownCleanlyWhileDiscoveringPeers() throws Exception {
    Map<String, String> alone = Map.of("PEERS", "nobody.invalid:8080", "BOOTSTRAP_EXPECT", "3");
    try (ServerCluster cluster =
        new ServerCluster(Clusters.options(folder, alone), Network.loopback(), 1)) {
      ServerProcess node = cluster.node(1);
      for (int steps = 0; steps < 2; steps++) {
        node.start();
        Await.within(Clusters.WAIT_TIMEOUT)
            .until("the node is live", () -> node.responses("/health/live"), node::output);
        Await.pause(STEP.multipliedBy(steps));
        assertEquals(0, node.terminate(Clusters.WAIT_TIMEOUT), node.output());
      }
    }
  }
}
