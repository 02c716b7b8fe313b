package io.scheduleddb.system;

import static io.scheduleddb.system.Clusters.WAIT_TIMEOUT;
import static io.scheduleddb.system.Upgrades.ADMIN;
import static io.scheduleddb.system.Upgrades.NEW;
import static io.scheduleddb.system.Upgrades.assertReplicasAgree;
import static io.scheduleddb.system.Upgrades.cluster;
import static io.scheduleddb.system.Upgrades.optionalKeys;
import static io.scheduleddb.system.Upgrades.trial;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.log.LogFormat;
import io.scheduleddb.testkit.cluster.ApiClient;
import io.scheduleddb.testkit.cluster.ApiClient.Response;
import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.Network;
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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Upgrades a stopped cluster of release 1.4, secures a cluster after an upgrade, and tests both
/// rollback procedures of `docs/upgrading.md`. It needs the builds of 1.4 and of the previous
/// release, which `scripts/soak upgrade` makes.
@Timeout(600)
class UpgradeIT {
  private final Network network = Network.loopback();

  @TempDir private Path folder;

  @Test
  void threeNodesOfRelease14AreUpgradedOnlyAfterAllHaveStopped() throws Exception {
    Release release = Release.named("1.4");
    try (ServerCluster cluster = cluster(folder, network, release.image(), optionalKeys(folder))) {
      ServerProcess leader = cluster.form(WAIT_TIMEOUT);
      ReleasedRequests.assertServed(release, leader, "-before");
      OpenGraphs graphs = OpenGraphs.begin(leader, "old");

      ServerProcess early = cluster.others(leader).getFirst();
      assertEquals(0, early.terminate(WAIT_TIMEOUT), early::lastOutput);
      assertEquals(70, early.use(NEW).start().awaitEnd(WAIT_TIMEOUT), early::lastOutput);
      assertTrue(early.output().contains("runs a release before 1.5"), early::lastOutput);
      early.use(release.image()).start();
      cluster.awaitMembers(WAIT_TIMEOUT, cluster.nodes());

      // After a kill, the stores are behind their logs, and each by another number of entries.
      try (OpenAlerts alerts = new OpenAlerts(leader)) {
        String last = Clusters.create(leader, "last").body();
        for (ServerProcess node : cluster.nodes()) {
          node.kill();
        }
        cluster.nodes().forEach(node -> node.use(NEW));
        ServerProcess upgraded = cluster.form(WAIT_TIMEOUT);
        assertEquals(last, upgraded.api().get("/jobs/last").body());
        graphs.finish(upgraded);
        alerts.finish(upgraded);
        ReleasedRequests.assertServed(LogFormat.NEWEST, upgraded, "-after");
      }
      assertReplicasAgree(cluster);
    }
  }

  @Test
  void upgradesAndThenTurnsOnKeysTlsAndNamespaces() throws Exception {
    Path admin = Files.writeString(folder.resolve("admin.key"), ADMIN);
    Map<String, String> keys = Map.of("ADMIN_KEY_FILE", admin.toString(), "AUTH", "optional");
    Map<String, String> tls = new HashMap<>(new TestAuthority(folder.resolve("ca")).certify("all"));
    tls.put("ADMIN_KEY_FILE", admin.toString());
    try (Receiver receiver = new Receiver()) {
      String key;
      try (ServerCluster cluster = cluster(folder, network, Release.previous().image(), Map.of())) {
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
        assertReplicasAgree(cluster);
        key = createKey(api, "default");
        String soon =
            "{\"id\":\"soon\",\"delay\":\"5s\",\"webhook_url\":\"%s\"}"
                .formatted(receiver.url("/"));
        assertEquals(201, api.post("/jobs", soon).status());
        stop(cluster);
      }
      try (ServerCluster cluster = cluster(folder, network, NEW, tls)) {
        ApiClient api = cluster.form(WAIT_TIMEOUT).api();
        Await.LONG.untilValue(
            "the job completes",
            () -> api.get("/jobs/soon").body(),
            it -> it.contains("\"completed\""));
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
    Release release = Release.previous();
    try (ServerCluster cluster = cluster(folder, network, release.image(), optionalKeys(folder))) {
      OpenGraphs ofOldLeader = OpenGraphs.begin(cluster.form(WAIT_TIMEOUT), "old");
      List<ServerProcess> upgraded = cluster.others(cluster.node(3));
      try (ReleasedClients clients = new ReleasedClients(release, cluster.nodes(), folder);
          Trial trial = trial(cluster)) {
        clients.awaitRound();
        for (ServerProcess node : upgraded) {
          Clusters.restart(cluster, trial, node, () -> node.use(NEW));
        }
        Clusters.lead(cluster, cluster.node(1));
        ReleasedRequests.assertServed(release, cluster.node(1), "-new-leader");
        OpenGraphs ofNewLeader = OpenGraphs.begin(cluster.node(1), "new");
        clients.awaitRound();
        String token = Files.writeString(folder.resolve("token"), ServerCluster.TOKEN).toString();
        String[] lead = {
          "cluster", "lead", "n3", "--server", cluster.node(1).url(), "--key-file", token
        };
        assertEquals(0, cluster.node(1).run(WAIT_TIMEOUT, lead), cluster.node(1)::lastOutput);
        for (ServerProcess node : upgraded) {
          Clusters.restart(cluster, trial, node, () -> node.use(release.image()).wipe());
          cluster.awaitMembers(WAIT_TIMEOUT, cluster.nodes());
        }
        ofOldLeader.finish(cluster.node(1));
        ofNewLeader.finish(cluster.node(2));
        clients.awaitRound();
        clients.finish();
        Clusters.assertAllServed(trial);
      }
      assertReplicasAgree(cluster);
    }
  }

  @Test
  void rollsBackFromABackupOnceAllNodesAreUpgraded() throws Exception {
    Release release = Release.previous();
    String backup = folder.resolve("backup.db").toString();
    try (ServerCluster cluster = cluster(folder, network, release.image(), Map.of())) {
      ServerProcess first = cluster.node(1);
      cluster.form(WAIT_TIMEOUT);
      String before = Clusters.create(first, "old").body();
      OpenGraphs graphs = OpenGraphs.begin(first, "old");
      assertEquals(0, first.run(WAIT_TIMEOUT, "backup", "--output", backup), first::lastOutput);
      stop(cluster);
      cluster.nodes().forEach(node -> node.use(NEW));
      Clusters.create(cluster.form(WAIT_TIMEOUT), "new");
      graphs.finish(first);
      stop(cluster);

      if (!release.readsNewestFormat()) {
        assertNotEquals(
            0, first.use(release.image()).start().awaitEnd(WAIT_TIMEOUT), first::lastOutput);
      }
      cluster.nodes().forEach(node -> node.use(release.image()).wipe());
      assertEquals(0, first.run(WAIT_TIMEOUT, "restore", backup), first::lastOutput);
      cluster.awaitMembers(WAIT_TIMEOUT, List.of(first.start()));
      cluster.others(first).forEach(ServerProcess::start);
      cluster.awaitMembers(WAIT_TIMEOUT, cluster.nodes());
      assertEquals(before, cluster.node(3).api().get("/jobs/old").body());
      assertEquals(404, cluster.node(3).api().get("/jobs/new").status());
      graphs.finish(cluster.node(3));
    }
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
