package io.scheduleddb.image;

import static io.scheduleddb.image.NodeUnderTest.PATIENCE;
import static io.scheduleddb.image.NodeUnderTest.until;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.testkit.cluster.Operator;
import io.scheduleddb.testkit.cluster.ServerCluster;
import io.scheduleddb.testkit.cluster.ServerProcess;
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

  /// Creates jobs until `disk` is this full, waiting out refusals, and returns the next number.
  private static int fill(ServerProcess node, SmallDisk disk, double used, int first)
      throws Exception {
    int next = first;
    while (disk.used() < used) {
      String id = "job-" + next++;
      until(() -> disk.used() >= used || create(node, id) / 100 == 2);
    }
    return next;
  }

  @Test
  void aNodeStartsOnAFullDiskAndDeletingJobsFreesIt() throws Exception {
    try (SmallDisk disk = SmallDisk.mount(folder.resolve("data"), 160);
        NodeUnderTest test = new NodeUnderTest(folder)) {
      ServerProcess node = test.node;
      int jobs = fill(node, disk, 0.8, 0);
      node.kill();
      disk.fill();

      test.restart();
      assertTrue(node.output().contains("disk-reserve-released"), node.lastOutput());
      for (int i = 0; i < jobs; i++) {
        test.api.delete("/jobs/job-" + i);
      }
      until(() -> create(node, "after") == 201);
      until(() -> node.data().resolve("state/scheduled.db").toFile().length() < 8 << 20);
    }
  }

  @Test
  void aMemberWithoutRoomForTwoStoresCatchesUpFromAnEquallyFullLeader() throws Exception {
    Map<String, String> settings = Map.of("QUEUE_STORAGE_LIMIT", "90%");
    try (ServerCluster cluster = Clusters.withSteadyLeader(folder, 3, settings);
        SmallDisk first = SmallDisk.mount(cluster.node(1).data(), 256);
        SmallDisk _ = SmallDisk.mount(cluster.node(2).data(), 256);
        SmallDisk _ = SmallDisk.mount(cluster.node(3).data(), 256)) {
      cluster.form(PATIENCE);
      ServerProcess away = cluster.node(3);
      int next = fill(cluster.node(1), first, 0.65, 0);
      away.terminate(PATIENCE);
      for (int i = 0; i < 250; i++) {
        String id = "job-" + next++;
        until(() -> create(cluster.node(1), id) / 100 == 2);
      }

      away.start();
      assertEquals(70, away.awaitEnd(PATIENCE), away.lastOutput());
      assertTrue(away.output().contains("snapshot-no-room"), away.lastOutput());
      away.start();
      cluster.awaitMembers(PATIENCE.multipliedBy(3), cluster.nodes());
      assertTrue(away.output().contains("obsolete-data-discarded"), away.lastOutput());
      assertEquals(1, new Operator(away.api()).contentHashes(cluster.nodes(), PATIENCE).size());
    }
  }
}
