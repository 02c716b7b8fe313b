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
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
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

  @Test
  void aLaggingNodeCreatesJobsWithTheCurrentKeysAndSettings() throws Exception {
    Path file = Files.writeString(folder.resolve("admin.key"), ADMIN + "\n");
    Map<String, String> settings = Map.of("ADMIN_KEY_FILE", file.toString());
    try (ServerCluster cluster =
        new ServerCluster(Clusters.options(folder, settings), Network.loopback(), 3)) {
      ServerProcess leader = cluster.form(WAIT_TIMEOUT);
      ServerProcess node = cluster.others(leader).getFirst();
      String keyed = "{\"queue\":\"crm\",\"concurrency_key\":\"acme\"," + Clusters.LATER + "}";
      Map<String, ?> deleted = issue(leader, node, keyed);
      Map<String, ?> rotated = issue(leader, node, keyed);
      Map<String, ?> valid = issue(leader, node, keyed);
      String job = "{\"id\":\"refused\"," + Clusters.LATER + "}";

      List<Response> refusals = new ArrayList<>();
      lagBehind(leader, node, "DELETE", "/keys/" + deleted.get("id"), "");
      refusals.addAll(resumeWith(node, deleted, job));
      lagBehind(
          leader, node, "POST", "/keys/" + rotated.get("id") + "/rotate", "{\"overlap\":\"0s\"}");
      refusals.addAll(resumeWith(node, rotated, job));
      refusals.forEach(response -> assertEquals(401, response.status(), response.body()));
      assertEquals(404, send(leader, ADMIN, "GET", "/jobs/refused", "").status());

      // A job whose key has no limit gets the long retries.
      lagBehind(leader, node, "PUT", "/queues/crm", "{\"order\":\"fair\",\"key_concurrency\":0}");
      Response created = resumeWith(node, valid, keyed).getFirst();
      assertEquals(201, created.status(), created.body());
      assertEquals(
          send(leader, ADMIN, "POST", "/jobs", keyed).json().get("retry"),
          created.json().get("retry"));
    }
  }

  /// Creates a key, and uses it on `node` to create `job`.
  private static Map<String, ?> issue(ServerProcess leader, ServerProcess node, String job)
      throws Exception {
    String body = "{\"name\":\"shop\",\"scopes\":[\"read\",\"write\"],\"namespaces\":[\"*\"]}";
    Map<String, ?> key = send(leader, ADMIN, "POST", "/keys", body).json();
    assertEquals(201, send(node, String.valueOf(key.get("key")), "POST", "/jobs", job).status());
    return key;
  }

  /// Freezes `node`, and makes a change that it can apply only after many other writes.
  private static void lagBehind(
      ServerProcess leader, ServerProcess node, String method, String path, String body)
      throws Exception {
    node.pause();
    String jobs = String.join(",", Collections.nCopies(3_000, "{" + Clusters.LATER + "}"));
    assertEquals(200, send(leader, ADMIN, "POST", "/jobs/batch", "[" + jobs + "]").status());
    Response changed = send(leader, ADMIN, method, path, body);
    assertEquals(2, changed.status() / 100, changed.body());
  }

  /// Resumes `node` while a create waits for it, followed by requests that log no command.
  private static List<Response> resumeWith(ServerProcess node, Map<String, ?> key, String job)
      throws Exception {
    String token = String.valueOf(key.get("key"));
    String invalid = "{\"max_occurrences\":2," + Clusters.LATER + "}";
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Future<Response>> sent =
          List.of(
              threads.submit(() -> post(node, token, "/jobs", job)),
              threads.submit(() -> post(node, token, "/jobs?dry_run=true", job)),
              threads.submit(() -> post(node, token, "/jobs", invalid)),
              threads.submit(() -> post(node, token, "/jobs", "{")),
              threads.submit(() -> post(node, token, "/namespaces/none/jobs", job)));
      node.resume();
      List<Response> responses = new ArrayList<>();
      for (Future<Response> response : sent) {
        responses.add(response.get());
      }
      return responses;
    }
  }

  /// Repeats the request after a 503, which a node on a busy machine returns if it needs more than
  /// five seconds to catch up.
  private static Response post(ServerProcess node, String token, String path, String body)
      throws Exception {
    Response response = send(node, token, "POST", path, body);
    for (int tries = 1; tries < 5 && response.status() == 503; tries++) {
      response = send(node, token, "POST", path, body);
    }
    return response;
  }

  private static boolean holds(Path file, String secret) throws Exception {
    String text = Files.readString(file, StandardCharsets.ISO_8859_1);
    assertTrue(text.contains("SQLite"), "not a backup");
    return text.contains(secret);
  }
}
