package io.scheduleddb.system;

import static io.scheduleddb.system.Clusters.WAIT_TIMEOUT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.scheduleddb.api.log.LogFormat;
import io.scheduleddb.testkit.cluster.ApiClient;
import io.scheduleddb.testkit.cluster.ApiClient.Response;
import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.Network;
import io.scheduleddb.testkit.cluster.Operator;
import io.scheduleddb.testkit.cluster.ServerCluster;
import io.scheduleddb.testkit.cluster.ServerProcess;
import io.scheduleddb.testkit.cluster.TestAuthority;
import io.scheduleddb.testkit.receiver.Received;
import io.scheduleddb.testkit.receiver.Receiver;
import io.scheduleddb.testkit.trial.Trial;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Upgrades a cluster of each earlier release as in `docs/upgrading.md`, and tests both rollback
/// procedures. It needs the builds of those releases, which `scripts/soak upgrade` makes.
@Timeout(600)
class UpgradeIT {
  private static final String ADMIN = "the-key-of-the-administrator";
  private static final Path NEW = NodeUnderTest.IMAGE;

  private final Network network = Network.loopback();

  @TempDir private Path folder;

  @ParameterizedTest
  @EnumSource
  void servesOldClientsAndRefusesNewFeaturesUntilTheLastNodeIsUpgraded(Release release)
      throws Exception {
    try (ServerCluster cluster = cluster(release.image(), optionalKeys())) {
      ServerProcess leader = cluster.form(WAIT_TIMEOUT);
      ServerProcess first = cluster.node(1);
      ServerProcess last = cluster.node(3);
      ReleasedRequests.assertServed(release, leader, "-before");
      OpenGraphs untilOldLeader = OpenGraphs.begin(release, leader, "until-old-leader");
      OpenGraphs untilNewLeader = OpenGraphs.begin(release, leader, "until-new-leader");
      OpenGraphs untilUpgraded = OpenGraphs.begin(release, leader, "until-upgraded");
      try (NewFeatures features = new NewFeatures(release, leader);
          ReleasedClients clients = new ReleasedClients(release, cluster.nodes(), folder);
          Trial trial = trial(cluster)) {
        clients.awaitRound();
        Clusters.restart(cluster, trial, first, () -> first.use(NEW));

        Clusters.lead(cluster, last);
        ReleasedRequests.assertServed(release, first, "-old-leader");
        features.assertRefused(first, "n3");
        untilOldLeader.finish(first);
        OpenGraphs ofOldLeader = OpenGraphs.begin(release, first, "of-old-leader");
        clients.awaitRound();

        Clusters.lead(cluster, first);
        ReleasedRequests.assertServed(release, last, "-new-leader");
        features.assertRefused(first, "n2, n3");
        features.assertUnknown(last);
        untilNewLeader.finish(last);
        OpenGraphs ofNewLeader = OpenGraphs.begin(release, first, "of-new-leader");
        clients.awaitRound();

        Clusters.restart(cluster, trial, cluster.node(2), () -> cluster.node(2).use(NEW));
        features.assertRefused(cluster.node(2), "n3");
        clients.awaitRound();

        Clusters.restart(cluster, trial, last, () -> last.use(NEW));
        features.assertAccepted(last);
        ReleasedRequests.assertServed(LogFormat.NEWEST, last, "-after");
        for (OpenGraphs graphs : List.of(untilUpgraded, ofOldLeader, ofNewLeader)) {
          graphs.finish(last);
        }
        StepRouting.assertOldWorkersGetNoSteps(clients, last);
        clients.awaitRound();
        clients.finish();
        Clusters.assertAllServed(trial);
      }
      assertReplicasAgree(cluster);
    }
  }

  @Test
  void upgradesTheFirstReleaseAndThenTurnsOnKeysTlsAndNamespaces() throws Exception {
    Path admin = Files.writeString(folder.resolve("admin.key"), ADMIN);
    Map<String, String> keys = Map.of("ADMIN_KEY_FILE", admin.toString(), "AUTH", "optional");
    Map<String, String> tls = new HashMap<>(new TestAuthority(folder.resolve("ca")).certify("all"));
    tls.put("ADMIN_KEY_FILE", admin.toString());
    try (Receiver receiver = new Receiver()) {
      String key;
      try (ServerCluster cluster = cluster(Release.V0_1.image(), Map.of())) {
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
      try (ServerCluster cluster = cluster(NEW, tls)) {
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

  @ParameterizedTest
  @EnumSource
  void rollsBackUnderLoadWhileOneNodeIsStillOld(Release release) throws Exception {
    try (ServerCluster cluster = cluster(release.image(), optionalKeys())) {
      OpenGraphs ofOldLeader = OpenGraphs.begin(release, cluster.form(WAIT_TIMEOUT), "old");
      List<ServerProcess> upgraded = cluster.others(cluster.node(3));
      try (ReleasedClients clients = new ReleasedClients(release, cluster.nodes(), folder);
          Trial trial = trial(cluster)) {
        clients.awaitRound();
        for (ServerProcess node : upgraded) {
          Clusters.restart(cluster, trial, node, () -> node.use(NEW));
        }
        Clusters.lead(cluster, cluster.node(1));
        ReleasedRequests.assertServed(release, cluster.node(1), "-new-leader");
        OpenGraphs ofNewLeader = OpenGraphs.begin(release, cluster.node(1), "new");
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

  @ParameterizedTest
  @EnumSource
  void rollsBackFromABackupOnceAllNodesAreUpgraded(Release release) throws Exception {
    String backup = folder.resolve("backup.db").toString();
    try (ServerCluster cluster = cluster(release.image(), Map.of())) {
      ServerProcess first = cluster.node(1);
      cluster.form(WAIT_TIMEOUT);
      String before = Clusters.create(first, "old").body();
      OpenGraphs graphs = OpenGraphs.begin(release, first, "old");
      assertEquals(0, first.run(WAIT_TIMEOUT, "backup", "--output", backup), first::lastOutput);
      stop(cluster);
      cluster.nodes().forEach(node -> node.use(NEW));
      Clusters.create(cluster.form(WAIT_TIMEOUT), "new");
      graphs.finish(first);
      stop(cluster);

      assertNotEquals(
          0, first.use(release.image()).start().awaitEnd(WAIT_TIMEOUT), first::lastOutput);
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

  /// Returns the settings for API keys, the audit log and secrets. Release 0.1 ignores them.
  private Map<String, String> optionalKeys() throws IOException {
    return Map.of(
        "AUTH", "optional",
        "ADMIN_KEY_FILE", Files.writeString(folder.resolve("admin.key"), ADMIN).toString(),
        "SECRETS_KEY_FILE",
            Files.writeString(folder.resolve("secrets.key"), "1".repeat(64)).toString());
  }

  private static void assertReplicasAgree(ServerCluster cluster) throws Exception {
    Operator operator = new Operator(cluster.node(1).api());
    assertEquals(1, operator.contentHashes(cluster.nodes(), WAIT_TIMEOUT).size());
    for (ServerProcess node : cluster.nodes()) {
      // A node that differs would rebuild itself, and then agree with the others.
      assertFalse(node.output().contains("replicas-differ"), node::output);
    }
  }

  /// Creates three nodes that reuse the data and ports of this test's previous nodes.
  private ServerCluster cluster(Path image, Map<String, String> settings) {
    Map<String, String> all = new HashMap<>(settings);
    all.put("SCHEDULED_DB_JVM_OPTIONS", Clusters.LOAD_JVM_OPTIONS);
    return new ServerCluster(new ServerCluster.Options(image, folder, all), network, 3);
  }

  /// Uses a moderate rate, because up to six programs add their load. On two saturated CPUs, an
  /// emptied node can't replay the whole log within `WAIT_TIMEOUT`.
  private static Trial trial(ServerCluster cluster) {
    return new Trial(cluster, Trial.Options.standard(20, System.nanoTime()).withoutAvoiding())
        .start();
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
