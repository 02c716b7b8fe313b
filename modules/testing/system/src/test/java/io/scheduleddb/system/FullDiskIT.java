package io.scheduleddb.system;

import static io.scheduleddb.system.NodeUnderTest.WAIT_TIMEOUT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.Operator;
import io.scheduleddb.testkit.cluster.ServerCluster;
import io.scheduleddb.testkit.cluster.ServerProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Nodes on real, small file systems that are filled to the storage limit and beyond.
@Timeout(600)
class FullDiskIT {
  private static final String PAYLOAD = ",\"payload\":\"" + "x".repeat(200_000) + '"';

  @TempDir private Path folder;

  private static int create(ServerProcess node, String id) throws Exception {
    return node.api()
        .post("/jobs", "{\"id\":\"" + id + "\"," + Clusters.LATER + PAYLOAD + "}")
        .status();
  }

  private static void create(ServerProcess node, String prefix, int jobs) throws Exception {
    for (int i = 0; i < jobs; i++) {
      String id = prefix + i;
      Await.LONG.until("job " + id + " is created", () -> create(node, id) / 100 == 2);
    }
  }

  @Test
  void aNodeStartsOnAFullDiskAndCanBeBackedUpAndEmptied() throws Exception {
    try (SmallDisk disk = SmallDisk.mount(folder.resolve("data"), 160);
        NodeUnderTest test = new NodeUnderTest(folder)) {
      ServerProcess node = test.node;
      int jobs = 60;
      create(node, "job-", jobs);
      node.kill();
      disk.fill(0);

      test.restart();
      assertTrue(node.output().contains("disk-reserve-released"), node.lastOutput());
      String backup = folder.resolve("backup.db").toString();
      assertEquals(0, node.run(WAIT_TIMEOUT, "backup", "--output", backup), node::lastOutput);
      assertEquals(0, node.run(WAIT_TIMEOUT, "restore", "--check", backup), node::lastOutput);
      assertTrue(node.lastOutput().contains("jobs: " + jobs + ","), node::lastOutput);
      for (int i = 0; i < jobs; i++) {
        assertEquals(204, test.api.delete("/jobs/job-" + i).status());
      }
      Await.LONG.untilValue(
          "the database is smaller than 6 MB",
          () -> node.data().resolve("state/scheduled.db").toFile().length(),
          it -> it < 6 << 20);
      Files.delete(disk.path().resolve("filler"));
      Await.LONG.untilValue("a job can be created", () -> create(node, "after"), it -> it == 201);
    }
  }

  @Test
  void aMemberWithoutRoomForTwoStoresDiscardsItsOwnAndCatchesUp() throws Exception {
    try (ServerCluster cluster = Clusters.withSteadyLeader(folder, 3, Map.of());
        SmallDisk disk = SmallDisk.mount(cluster.node(3).data(), 160)) {
      cluster.form(WAIT_TIMEOUT.multipliedBy(3));
      ServerProcess away = cluster.node(3);
      create(away, "before-", 50);
      away.terminate(WAIT_TIMEOUT);
      create(cluster.node(1), "after-", 110);
      // Nodes above their storage limit keep only the last 8 MB of the log.
      for (ServerProcess node : cluster.others(away)) {
        node.kill();
        node.set("QUEUE_STORAGE_LIMIT", "1MB").start();
      }
      Await.LONG.until(
          "nodes 1 and 2 are ready",
          () ->
              cluster.node(1).responses("/health/ready")
                  && cluster.node(2).responses("/health/ready"));
      // Less than the leader's 32 MB, but enough once the node's own 10 MB are gone.
      disk.fill(30 << 20);

      away.start();
      assertEquals(70, away.awaitEnd(WAIT_TIMEOUT.multipliedBy(3)), away.lastOutput());
      assertTrue(away.output().contains("snapshot-no-room"), away.lastOutput());
      away.start();
      cluster.awaitMembers(WAIT_TIMEOUT.multipliedBy(3), cluster.nodes());
      assertTrue(away.output().contains("obsolete-data-discarded"), away.lastOutput());
      assertEquals(1, new Operator(away.api()).contentHashes(cluster.nodes(), WAIT_TIMEOUT).size());
    }
  }
}
