package io.scheduleddb.system;

import static io.scheduleddb.system.Clusters.WAIT_TIMEOUT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.testkit.cluster.ApiClient.Response;
import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.Network;
import io.scheduleddb.testkit.cluster.ServerCluster;
import io.scheduleddb.testkit.cluster.ServerProcess;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A cluster that requires API keys.
@Timeout(300)
class ApiKeysIT {
  private static final String ADMIN = "the-key-of-the-administrator";

  @TempDir private Path folder;

  private static Response send(
      ServerProcess node, String key, String method, String path, String body) throws Exception {
    return node.api().send(method, path, body, Map.of("Authorization", "Bearer " + key));
  }

  private static int read(ServerProcess node, String key) throws Exception {
    return send(node, key, "GET", "/jobs", "").status();
  }

  @Test
  void aKeyFromOneNodeWorksOnAllNodesAndItsSecretIsNotExposed() throws Exception {
    Path file = Files.writeString(folder.resolve("admin.key"), ADMIN + "\n");
    Map<String, String> settings = Map.of("ADMIN_KEY_FILE", file.toString());
    try (ServerCluster cluster =
        new ServerCluster(Clusters.options(folder, settings), Network.loopback(), 3)) {
      ServerProcess leader = cluster.form(WAIT_TIMEOUT);
      ServerProcess first = cluster.others(leader).getFirst();
      ServerProcess last = cluster.others(leader).getLast();
      assertEquals(401, read(first, "none"));
      String body = "{\"name\":\"ci\",\"scopes\":[\"read\",\"write\"]}";
      Response issued = send(first, ADMIN, "POST", "/keys", body);
      assertEquals(201, issued.status(), issued.body());
      String key = String.valueOf(issued.json().get("key"));
      for (ServerProcess node : cluster.nodes()) {
        assertEquals(200, read(node, key), node.node());
      }
      leader.kill();
      Await.LONG.untilValue(
          "the key is accepted",
          () -> send(last, key, "POST", "/jobs", "{" + Clusters.LATER + "}").status(),
          it -> it == 201);
      Path backup = folder.resolve("backup.db");
      assertEquals(0, last.run(WAIT_TIMEOUT, "backup", "--output", backup.toString()));
      assertFalse(holds(backup, key.substring(17)), "the secret is in the backup");
      String path = "/keys/" + issued.json().get("id");
      assertEquals(204, send(last, ADMIN, "DELETE", path, "").status());
      Await.LONG.untilValue("the key is rejected", () -> read(first, key), it -> it == 401);
      assertFalse(first.output().contains(key) || last.output().contains(key));
    }
  }

  private static boolean holds(Path file, String secret) throws Exception {
    String text = Files.readString(file, StandardCharsets.ISO_8859_1);
    assertTrue(text.contains("SQLite"), "not a backup");
    return text.contains(secret);
  }
}
