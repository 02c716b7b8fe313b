package io.scheduleddb.system;

import static io.scheduleddb.system.Clusters.WAIT_TIMEOUT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.ServerCluster;
import io.scheduleddb.testkit.cluster.ServerProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// What the metrics and a restore report when a node restarts, loses its volume and is restored.
@Timeout(300)
class LostVolumeIT {
  private static final String FOUNDED = "scheduled_db_cluster_founded_timestamp_seconds";
  private static final String CRASHED = "scheduled_db_started_after_crash";

  @TempDir private Path folder;

  @Test
  void theMetricsTellARestartACrashAnEmptyClusterAndARecoveryApart() throws Exception {
    try (ServerCluster cluster = Clusters.loopback(folder, 1)) {
      ServerProcess node = cluster.form(WAIT_TIMEOUT);
      double founded = metric(node, FOUNDED);
      assertTrue(founded > 0);
      assertEquals(0, node.terminate(WAIT_TIMEOUT));
      start(node);
      assertEquals(0, metric(node, CRASHED));
      node.kill();
      start(node);
      assertEquals(1, metric(node, CRASHED));
      assertEquals(founded, metric(node, FOUNDED));

      node.kill();
      node.wipe();
      start(node);
      assertTrue(metric(node, FOUNDED) > founded);

      node.kill();
      assertEquals(0, node.run(WAIT_TIMEOUT, "recover"), node::lastOutput);
      start(node);
      assertEquals(0, metric(node, FOUNDED));
    }
  }

  @Test
  void aRestoreToAnEarlierTimeCountsTheJobsThatItDiscards() throws Exception {
    try (ServerCluster cluster = Clusters.loopback(folder, 1)) {
      ServerProcess node = cluster.form(WAIT_TIMEOUT);
      Instant until;
      try (RunningArchiver archiver = new RunningArchiver(folder, node)) {
        Map<String, String> token = Map.of("Authorization", "Bearer " + ServerCluster.TOKEN);
        assertTrue(node.api().send("PUT", "/namespaces/billing", "{}", token).isOk());
        create(node, "/jobs", 1);
        archiver.awaitBase();
        until = Instant.now();
        Await.LONG.until("the time has passed", () -> Instant.now().isAfter(until.plusMillis(1)));
        create(node, "/namespaces/billing/jobs", 150);
        create(node, "/jobs", 2);
        archiver.stop();
      }
      node.kill();
      node.wipe();

      String archive = folder.resolve("archive").toString();
      assertEquals(
          0, node.run(WAIT_TIMEOUT, "restore", archive, "--until=" + until), node::lastOutput);
      assertTrue(node.lastOutput().contains("jobs: 1, 1 pending"), node::lastOutput);
      assertTrue(
          node.lastOutput().contains("discarded jobs: 150 in billing, 2 in default"),
          node::lastOutput);
      assertTrue(Files.notExists(node.data().resolve("restore-staging")));
      start(node);
      assertEquals(0, metric(node, FOUNDED));
    }
  }

  private static void create(ServerProcess node, String path, int count) throws Exception {
    for (int i = 0; i < count; i++) {
      assertTrue(node.api().post(path, "{" + Clusters.LATER + "}").isOk());
    }
  }

  private static void start(ServerProcess node) throws Exception {
    node.start();
    Await.LONG.until("the node is ready", () -> node.responses("/health/ready"));
  }

  private static double metric(ServerProcess node, String name) throws Exception {
    String metrics = node.api().get("/metrics").body();
    Matcher sample = Pattern.compile("(?m)^" + name + "(?:\\{.*})? (\\S+)$").matcher(metrics);
    assertTrue(sample.find(), name);
    return Double.parseDouble(sample.group(1));
  }
}
