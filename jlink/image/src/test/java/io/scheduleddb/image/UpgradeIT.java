package io.scheduleddb.image;

import static io.scheduleddb.image.Clusters.WAIT_TIMEOUT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.scheduleddb.testkit.cluster.ApiClient;
import io.scheduleddb.testkit.cluster.ApiClient.Response;
import io.scheduleddb.testkit.cluster.Network;
import io.scheduleddb.testkit.cluster.Operator;
import io.scheduleddb.testkit.cluster.ServerCluster;
import io.scheduleddb.testkit.cluster.ServerProcess;
import io.scheduleddb.testkit.cluster.TestAuthority;
import io.scheduleddb.testkit.receiver.Received;
import io.scheduleddb.testkit.receiver.Receiver;
import io.scheduleddb.testkit.trial.Trial;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Upgrades a cluster of the first release as in `docs/upgrading.md`, and tests both rollback
/// procedures of `docs/operating.md`. It needs that release's image, which `scripts/soak upgrade`
/// builds.
@Timeout(600)
class UpgradeIT {
  private static final String ADMIN = "the-key-of-the-administrator";
  private static final Path NEW = NodeUnderTest.IMAGE;
  private static final Path OLD =
      Path.of(Objects.requireNonNull(System.getProperty("soak.released"), "see scripts/soak"));

  private final Network network = Network.loopback();

  @TempDir private Path folder;

  @Test
  void upgradesUnderLoadAndThenTurnsOnKeysTlsAndNamespaces() throws Exception {
    Path admin = Files.writeString(folder.resolve("admin.key"), ADMIN);
    Map<String, String> keys = Map.of("ADMIN_KEY_FILE", admin.toString(), "AUTH", "optional");
    Map<String, String> tls = new HashMap<>(new TestAuthority(folder.resolve("ca")).certify("all"));
    tls.put("ADMIN_KEY_FILE", admin.toString());
    try (Receiver receiver = new Receiver()) {
      String key;
      try (ServerCluster cluster = cluster(OLD, Map.of())) {
        Clusters.create(cluster.form(WAIT_TIMEOUT), "old");
        try (Trial trial = trial(cluster)) {
          for (ServerProcess node : cluster.nodes()) {
            Clusters.restart(cluster, trial, node, () -> node.use(NEW));
          }
          for (ServerProcess node : cluster.nodes()) {
            Clusters.restart(cluster, trial, node, () -> keys.forEach(node::set));
          }
          Clusters.assertAllServed(trial);
        }
        ApiClient api = cluster.node(1).api();
        assertEquals(1, new Operator(api).contentHashes(cluster.nodes(), WAIT_TIMEOUT).size());
        key = createKey(api, "default");
        String soon =
            "{\"id\":\"soon\",\"delay\":\"5s\",\"webhook_url\":\"%s\"}"
                .formatted(receiver.url("/"));
        assertEquals(201, api.post("/jobs", soon).status());
        stop(cluster);
      }
      try (ServerCluster cluster = cluster(NEW, tls)) {
        ApiClient api = cluster.form(WAIT_TIMEOUT).api();
        NodeUnderTest.until(() -> api.get("/jobs/soon").body().contains("\"completed\""));
        assertEquals(List.of("soon"), receiver.received().stream().map(Received::job).toList());
        assertEquals(401, get(api, "/jobs/old", "no-key").status());
        assertEquals(201, api.send("PUT", "/namespaces/billing", "{}", Map.of()).status());
        String billing = createKey(api, "billing");
        assertEquals(200, get(api, "/jobs/old", key).status());
        assertEquals(404, get(api, "/namespaces/billing/jobs/old", billing).status());
        assertEquals(403, get(api, "/namespaces/default/jobs/old", billing).status());
      }
    }
  }

  @Test
  void rollsBackUnderLoadWhileOneNodeIsStillOld() throws Exception {
    try (ServerCluster cluster = cluster(OLD, Map.of())) {
      cluster.form(WAIT_TIMEOUT);
      List<ServerProcess> upgraded = cluster.others(cluster.node(3));
      try (Trial trial = trial(cluster)) {
        for (ServerProcess node : upgraded) {
          Clusters.restart(cluster, trial, node, () -> node.use(NEW));
        }
        Clusters.lead(cluster, cluster.node(3));
        for (ServerProcess node : upgraded) {
          Clusters.restart(cluster, trial, node, () -> node.use(OLD).wipe());
          cluster.awaitMembers(WAIT_TIMEOUT, cluster.nodes());
        }
        Clusters.assertAllServed(trial);
      }
      Operator operator = new Operator(cluster.node(1).api());
      assertEquals(1, operator.contentHashes(cluster.nodes(), WAIT_TIMEOUT).size());
    }
  }

  @Test
  void rollsBackFromABackupOnceAllNodesAreUpgraded() throws Exception {
    String backup = folder.resolve("backup.db").toString();
    try (ServerCluster cluster = cluster(OLD, Map.of())) {
      ServerProcess first = cluster.node(1);
      cluster.form(WAIT_TIMEOUT);
      String before = Clusters.create(first, "old").body();
      assertEquals(0, first.run(WAIT_TIMEOUT, "backup", "--output", backup), first::lastOutput);
      stop(cluster);
      cluster.nodes().forEach(node -> node.use(NEW));
      Clusters.create(cluster.form(WAIT_TIMEOUT), "new");
      stop(cluster);

      assertNotEquals(0, first.use(OLD).start().awaitEnd(WAIT_TIMEOUT), first::lastOutput);
      cluster.nodes().forEach(node -> node.use(OLD).wipe());
      assertEquals(0, first.run(WAIT_TIMEOUT, "restore", backup), first::lastOutput);
      cluster.awaitMembers(WAIT_TIMEOUT, List.of(first.start()));
      cluster.others(first).forEach(ServerProcess::start);
      cluster.awaitMembers(WAIT_TIMEOUT, cluster.nodes());
      assertEquals(before, cluster.node(3).api().get("/jobs/old").body());
      assertEquals(404, cluster.node(3).api().get("/jobs/new").status());
    }
  }

  /// Creates three nodes that reuse the data and ports of this test's previous nodes.
  private ServerCluster cluster(Path image, Map<String, String> settings) {
    return new ServerCluster(new ServerCluster.Options(image, folder, settings), network, 3);
  }

  private static Trial trial(ServerCluster cluster) {
    return new Trial(cluster, Clusters.load().withoutAvoiding()).start();
  }

  private static void stop(ServerCluster cluster) throws Exception {
    for (ServerProcess node : cluster.nodes()) {
      assertEquals(0, node.terminate(WAIT_TIMEOUT), node::lastOutput);
    }
  }

  private static String createKey(ApiClient api, String namespace) throws Exception {
    String wanted =
        "{\"name\":\"%s\",\"scopes\":[\"read\"],\"namespaces\":[\"%1$s\"]}".formatted(namespace);
    Response response = api.send("POST", "/keys", wanted, bearer(ADMIN));
    assertEquals(201, response.status(), response.body());
    return String.valueOf(response.json().get("key"));
  }

  private static Response get(ApiClient api, String path, String key) throws Exception {
    return api.send("GET", path, "", bearer(key));
  }

  private static Map<String, String> bearer(String key) {
    return Map.of("Authorization", "Bearer " + key);
  }
}
