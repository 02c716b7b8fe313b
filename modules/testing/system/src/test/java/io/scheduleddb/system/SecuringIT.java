package io.scheduleddb.system;

import static io.scheduleddb.system.Clusters.WAIT_TIMEOUT;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.testkit.cluster.ServerCluster;
import io.scheduleddb.testkit.cluster.ServerProcess;
import io.scheduleddb.testkit.trial.Trial;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Enables API keys and a cluster token while clients use the cluster.
@Timeout(600)
class SecuringIT {
  @TempDir private Path folder;

  @Test
  void losesNoJobAndRejectsNoClientUntilKeysAreRequired() throws Exception {
    Path key = Files.writeString(folder.resolve("admin.key"), "the-key-of-the-administrator\n");
    try (ServerCluster cluster = Clusters.forLoad(folder, 3)) {
      cluster.nodes().forEach(node -> node.set("CLUSTER_TOKEN", ""));
      cluster.form(WAIT_TIMEOUT);
      try (Trial trial = new Trial(cluster, Clusters.load().withoutAvoiding()).start()) {
        Map<String, String> open =
            Map.of(
                "CLUSTER_TOKEN",
                ServerCluster.TOKEN,
                "CLUSTER_TOKEN_ALSO",
                "none",
                "ADMIN_KEY_FILE",
                key.toString(),
                "AUTH",
                "optional");
        for (ServerProcess node : cluster.nodes().reversed()) {
          Clusters.restart(cluster, trial, node, () -> open.forEach(node::set));
        }
        // The other nodes still accept peers without a token.
        ServerProcess strict = cluster.node(1);
        Clusters.restart(cluster, trial, strict, () -> strict.set("CLUSTER_TOKEN_ALSO", ""));
        Clusters.assertAllServed(trial);
      }
      assertEquals(401, cluster.node(1).api().post("/cluster/leader", "{}").status());
    }
  }
}
