package io.scheduleddb.system;

import static io.scheduleddb.system.NodeUnderTest.IMAGE;
import static io.scheduleddb.system.NodeUnderTest.WAIT_TIMEOUT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.testkit.cluster.ApiClient.Response;
import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.ServerProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The audit log records who changed what, and tampering with it is detected.
@Timeout(180)
class AuditIT {
  private static final String ADMIN = "the-key-of-the-administrator";

  @TempDir private Path folder;

  private static Response send(ServerProcess node, String method, String path, String body)
      throws Exception {
    return node.api().send(method, path, body, Map.of("Authorization", "Bearer " + ADMIN));
  }

  private static String log(ServerProcess node) throws Exception {
    return send(node, "GET", "/audit", "").body();
  }

  @Test
  void recordsChangesAndCanBeVerified() throws Exception {
    Path file = Files.writeString(folder.resolve("admin.key"), ADMIN + "\n");
    // As in production, backups require the cluster token and the audit log requires the key.
    Map<String, String> settings =
        Map.of("ADMIN_KEY_FILE", file.toString(), "CLUSTER_TOKEN", "the-token-of-the-cluster");
    try (ServerProcess node = ServerProcess.started(IMAGE, folder, settings)) {
      node.awaitHealthy(WAIT_TIMEOUT);
      String job = "{\"id\":\"nightly\"," + Clusters.LATER + "}";
      assertEquals(201, send(node, "POST", "/jobs", job).status());
      assertEquals(204, send(node, "DELETE", "/jobs/nightly", "").status());
      Map<String, String> wrong = Map.of("Authorization", "Bearer wrong");
      assertEquals(401, node.api().send("GET", "/jobs", "", wrong).status());
      Path backup = folder.resolve("backup.db");
      assertEquals(0, node.run(WAIT_TIMEOUT, "backup", "--output", backup.toString()));
      Await.LONG.untilValue(
          "the backup is audited", () -> log(node), it -> it.contains("GET /backup"));
      Await.LONG.untilValue(
          "the unauthorized request is audited",
          () -> log(node),
          it -> it.contains("unauthorized"));
      String log = log(node);
      assertTrue(log.contains("\"action\":\"POST /jobs\",\"subject\":\"nightly\""), log);
      assertTrue(log.contains("\"action\":\"DELETE /jobs/{id}\",\"subject\":\"nightly\""), log);
      assertEquals(0, node.run(WAIT_TIMEOUT, "audit", "verify"));
      String url = node.url();
      assertEquals(
          0, node.run(WAIT_TIMEOUT, "audit", "list", "-s", url, "--key-file", file.toString()));
      String other = "1:" + "0".repeat(64);
      assertTrue(
          node.run(WAIT_TIMEOUT, "audit", "verify", "--known", other) > 0, "a hash is missing");
    }
  }
}
