package io.scheduleddb.system;

import static io.scheduleddb.system.Clusters.WAIT_TIMEOUT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.testkit.cluster.ApiClient.Response;
import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.Operator;
import io.scheduleddb.testkit.cluster.ServerCluster;
import io.scheduleddb.testkit.cluster.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A cluster whose nodes don't all have the same keys for secrets.
@Timeout(600)
class SecretKeysIT {
  private static final String OLD = "a".repeat(64);
  private static final String NEW = "b".repeat(64);
  private static final String WRONG = "c".repeat(64);
  private static final String UNREADABLE = "can't decrypt the stored secret";

  @TempDir private Path folder;

  @Test
  void aNodeWithTheWrongKeyDoesNoHarmAndARollingRotationWorks() throws Exception {
    try (ServerCluster cluster = Clusters.withSteadyLeader(folder, 3, Map.of())) {
      ServerProcess odd = cluster.node(3);
      for (ServerProcess node : cluster.nodes()) {
        node.set("SECRETS_KEY_FILE", keys(node, node.equals(odd) ? WRONG : OLD).toString());
      }
      cluster.form(WAIT_TIMEOUT);

      // Nothing is stored yet, so only the comparison with the other nodes can notice.
      Response refused = put(odd);
      assertEquals(409, refused.status(), refused.body());
      assertTrue(refused.body().contains("SECRETS_KEY_FILE must be the same"), refused.body());
      assertEquals(201, put(cluster.node(1)).status());
      awaitUnreadable(odd);

      neverBecomesReady(odd);
      givesUpTheLeadership(cluster, odd);

      keys(odd, OLD);
      cluster.awaitAgreed(WAIT_TIMEOUT, cluster.nodes());
      rotate(cluster);
    }
  }

  private void neverBecomesReady(ServerProcess odd) throws Exception {
    odd.kill();
    odd.start();
    Await.within(WAIT_TIMEOUT)
        .until(
            "the node reports an unreadable secret",
            () -> {
              assertFalse(odd.responses("/health/ready"));
              return odd.isUnready() && odd.api().get("/health").body().contains(UNREADABLE);
            },
            odd::lastOutput);
    assertEquals(409, put(odd).status());
  }

  private static void givesUpTheLeadership(ServerCluster cluster, ServerProcess odd)
      throws Exception {
    int before = odd.output().length();
    Await.within(WAIT_TIMEOUT)
        .until(
            "leadership is transferred to " + odd.node(),
            () -> new Operator(cluster.node(1).api()).lead(odd.node()).isOk(),
            cluster::describe);
    Await.within(WAIT_TIMEOUT)
        .until(
            odd.node() + " gives up leadership",
            () -> odd.output().indexOf("event=leadership-handed-over", before) >= 0,
            cluster::describe);
  }

  /// Follows the manual, and stores the secret after every step.
  private void rotate(ServerCluster cluster) throws Exception {
    for (String lines : new String[] {NEW + "\n" + OLD, NEW}) {
      for (ServerProcess node : cluster.nodes()) {
        keys(node, lines);
        Response stored = put(node);
        assertEquals(200, stored.status(), stored.body());
      }
    }
    // Only a node that starts is certain to have checked the secrets with its current keys.
    cluster.node(2).kill();
    cluster.node(2).start();
    cluster.awaitAgreed(WAIT_TIMEOUT, cluster.nodes());
    assertFalse(cluster.node(1).output().contains(UNREADABLE), cluster::describe);
    assertFalse(cluster.node(2).output().contains(UNREADABLE), cluster::describe);
  }

  private static void awaitUnreadable(ServerProcess node) throws Exception {
    Await.within(WAIT_TIMEOUT)
        .until(
            "the node reports an unreadable secret",
            () -> node.isUnready() && node.output().contains("event=secrets-unreadable"),
            node::lastOutput);
  }

  private Path keys(ServerProcess node, String lines) throws IOException {
    Path draft = Files.writeString(folder.resolve("draft.key"), lines);
    return Files.move(draft, folder.resolve(node.node() + ".key"), StandardCopyOption.ATOMIC_MOVE);
  }

  private static Response put(ServerProcess node) throws Exception {
    return node.api().send("PUT", "/secrets/billing", "{\"value\":\"token\"}", Map.of());
  }
}
