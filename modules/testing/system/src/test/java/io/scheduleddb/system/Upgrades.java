package io.scheduleddb.system;

import static io.scheduleddb.system.Clusters.WAIT_TIMEOUT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.scheduleddb.testkit.cluster.Network;
import io.scheduleddb.testkit.cluster.Operator;
import io.scheduleddb.testkit.cluster.ServerCluster;
import io.scheduleddb.testkit.cluster.ServerProcess;
import io.scheduleddb.testkit.trial.Trial;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/// The clusters, load and checks that the upgrade tests share.
final class Upgrades {
  static final String ADMIN = "the-key-of-the-administrator";
  static final Path NEW = NodeUnderTest.IMAGE;

  private Upgrades() {}

  /// Returns the settings for API keys, the audit log and secrets.
  static Map<String, String> optionalKeys(Path folder) throws IOException {
    return Map.of(
        "AUTH", "optional",
        "ADMIN_KEY_FILE", Files.writeString(folder.resolve("admin.key"), ADMIN).toString(),
        "SECRETS_KEY_FILE",
            Files.writeString(folder.resolve("secrets.key"), "1".repeat(64)).toString());
  }

  static void assertReplicasAgree(ServerCluster cluster) throws Exception {
    Operator operator = new Operator(cluster.node(1).api());
    assertEquals(1, operator.contentHashes(cluster.nodes(), WAIT_TIMEOUT).size());
    for (ServerProcess node : cluster.nodes()) {
      // A node that differs would rebuild itself, and then agree with the others.
      assertFalse(node.output().contains("replicas-differ"), node::output);
    }
  }

  /// Creates three nodes that reuse the data and ports of earlier nodes with the same folder and
  /// network.
  static ServerCluster cluster(
      Path folder, Network network, Path image, Map<String, String> settings) {
    Map<String, String> all = new HashMap<>(settings);
    all.put("SCHEDULED_DB_JVM_OPTIONS", Clusters.LOAD_JVM_OPTIONS);
    return new ServerCluster(new ServerCluster.Options(image, folder, all), network, 3);
  }

  /// Uses a moderate rate, because up to seven programs add their load. On two saturated CPUs, an
  /// emptied node can't replay the whole log within `WAIT_TIMEOUT`.
  static Trial trial(ServerCluster cluster) {
    return new Trial(cluster, Trial.Options.standard(20, System.nanoTime()).withoutAvoiding())
        .start();
  }
}
