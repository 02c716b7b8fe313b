package io.scheduleddb.system;

import static io.scheduleddb.system.Clusters.WAIT_TIMEOUT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.Operator;
import io.scheduleddb.testkit.cluster.ServerCluster;
import io.scheduleddb.testkit.cluster.ServerProcess;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Flips bits in the files of real nodes. The payload `"amount":1000` becomes `"amount":9000`.
@Timeout(600)
class IntegrityIT {
  private static final int FAILED = 70;
  private static final String AMOUNT = "\"amount\":1000";

  @TempDir private Path folder;

  @Test
  void aDamagedNodeQuarantinesItsDataAndRejoinsAsANewMember() throws Exception {
    try (ServerCluster cluster = Clusters.withSteadyLeader(folder, 3, Map.of())) {
      ServerProcess leader = cluster.form(WAIT_TIMEOUT);
      ServerProcess node = cluster.others(leader).getFirst();
      createPayment(leader);
      assertIntact(node);

      // The store is damaged while the node is stopped.
      Object before = peerId(node);
      stopAndDamage(node);
      node.start();
      awaitRebuilt(cluster, node, 1);
      assertNotEquals(before, peerId(node));
      Path kept = quarantines(node).getFirst().resolve("state/scheduled.db");
      assertTrue(read(kept).contains("\"amount\":9000"));
      assertFalse(node.api().get("/metrics").body().contains("scheduled_db_quarantine_bytes 0"));

      // The log is damaged.
      assertEquals(0, node.terminate(WAIT_TIMEOUT));
      flip(segmentWithThePayment(node));
      node.start();
      awaitRebuilt(cluster, node, 2);

      // The store is damaged while the node runs. It stops instead of handing out a backup.
      assertEquals(0, node.terminate(WAIT_TIMEOUT));
      node.start();
      cluster.awaitAgreed(WAIT_TIMEOUT, cluster.nodes());
      flip(database(node));
      assertNotEquals(0, node.run(WAIT_TIMEOUT, "backup", "--output", folder + "/backup.db"));
      assertEquals(FAILED, node.awaitEnd(WAIT_TIMEOUT), node::lastOutput);
      assertTrue(Files.exists(node.data().resolve("damaged.properties")));
      node.start();
      awaitRebuilt(cluster, node, 3);
      assertEquals(
          1, new Operator(leader.api()).contentHashes(cluster.nodes(), WAIT_TIMEOUT).size());
    }
  }

  @Test
  void aDamagedMajorityKeepsItsDataUntilTheIntactNodeIsRecovered() throws Exception {
    try (ServerCluster cluster = Clusters.loopback(folder, 3)) {
      ServerProcess intact = cluster.form(WAIT_TIMEOUT);
      createPayment(intact);
      List<ServerProcess> damaged = cluster.others(intact);
      for (ServerProcess node : damaged) {
        assertIntact(node);
      }
      for (ServerProcess node : damaged) {
        stopAndDamage(node);
      }
      damaged.forEach(ServerProcess::start);
      for (ServerProcess node : damaged) {
        Await.within(WAIT_TIMEOUT)
            .until(
                "the node starts rebuilding",
                () -> node.output().contains("event=rebuilding"),
                node::lastOutput);
        assertEquals(503, node.api().get("/jobs/payment?consistency=local").status());
      }
      assertEquals(0, intact.terminate(WAIT_TIMEOUT), intact::lastOutput);
      for (ServerProcess node : damaged) {
        assertEquals(List.of(), quarantines(node));
        node.kill();
        assertNotEquals(0, node.run(WAIT_TIMEOUT, "recover"));
        assertTrue(node.lastOutput().contains("--discard-damaged"), node::lastOutput);
      }

      assertEquals(0, intact.run(WAIT_TIMEOUT, "recover"), intact::lastOutput);
      cluster.awaitMembers(WAIT_TIMEOUT, List.of(intact.start()));
      damaged.forEach(ServerProcess::start);
      for (ServerProcess node : damaged) {
        awaitRebuilt(cluster, node, 1);
      }
    }
  }

  @Test
  void aSingleNodeKeepsItsDataAndItsInstructionsWork() throws Exception {
    try (ServerCluster cluster = Clusters.loopback(folder, 1)) {
      ServerProcess node = cluster.form(WAIT_TIMEOUT);
      createPayment(node);
      Clusters.create(node, "other");
      String backup = folder.resolve("backup.db").toString();
      assertEquals(0, node.run(WAIT_TIMEOUT, "backup", "--output", backup), node::lastOutput);

      // A damaged log: the store has everything.
      assertEquals(0, node.terminate(WAIT_TIMEOUT));
      flip(segmentWithThePayment(node));
      assertStopsWithInstructions(node);
      assertEquals(0, node.run(WAIT_TIMEOUT, "recover", "--discard-damaged"), node::lastOutput);
      cluster.form(WAIT_TIMEOUT);
      assertIntact(node);

      // A damaged job, and a backup.
      stopAndDamage(node);
      assertStopsWithInstructions(node);
      assertEquals(0, node.run(WAIT_TIMEOUT, "restore", backup), node::lastOutput);
      cluster.form(WAIT_TIMEOUT);
      assertIntact(node);

      // A damaged job, and no backup.
      stopAndDamage(node);
      assertEquals(0, node.run(WAIT_TIMEOUT, "recover", "--discard-damaged"), node::lastOutput);
      assertTrue(node.lastOutput().contains("deleted job payment"), node::lastOutput);
      cluster.form(WAIT_TIMEOUT);
      assertEquals(404, node.api().get("/jobs/payment").status());
      assertEquals(200, node.api().get("/jobs/other").status());
      assertEquals(3, quarantines(node).size());
    }
  }

  private static void assertStopsWithInstructions(ServerProcess node) throws Exception {
    int quarantined = quarantines(node).size();
    assertEquals(FAILED, node.start().awaitEnd(WAIT_TIMEOUT), node::lastOutput);
    assertTrue(node.lastOutput().contains("keeps its data and stops"), node::lastOutput);
    assertEquals(quarantined, quarantines(node).size());
  }

  private static void awaitRebuilt(ServerCluster cluster, ServerProcess node, int quarantines)
      throws Exception {
    cluster.awaitMembers(WAIT_TIMEOUT, cluster.nodes());
    assertIntact(node);
    assertEquals(quarantines, quarantines(node).size());
  }

  private static void createPayment(ServerProcess node) throws Exception {
    String job = "{\"id\":\"payment\",\"payload\":{" + AMOUNT + "}," + Clusters.LATER + "}";
    assertEquals(201, node.api().post("/jobs", job).status());
  }

  private static void assertIntact(ServerProcess node) throws Exception {
    String body = node.api().get("/jobs/payment").body();
    assertTrue(body.contains(AMOUNT), body);
  }

  private static Object peerId(ServerProcess node) throws IOException {
    return Files.readAllLines(node.data().resolve("node.properties")).stream()
        .filter(line -> line.startsWith("PEER_ID"))
        .toList();
  }

  private static void stopAndDamage(ServerProcess node) throws Exception {
    assertEquals(0, node.terminate(WAIT_TIMEOUT), node::lastOutput);
    flip(database(node));
  }

  private static void flip(Path file) throws IOException {
    int position = read(file).indexOf(AMOUNT);
    assertTrue(position >= 0, file + " doesn't contain the payment");
    try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw")) {
      bytes.seek(position + AMOUNT.indexOf('1'));
      bytes.write('1' ^ 8);
    }
  }

  private static String read(Path file) throws IOException {
    return Files.readString(file, StandardCharsets.ISO_8859_1);
  }

  private static Path database(ServerProcess node) {
    return node.data().resolve("state/scheduled.db");
  }

  private static Path segmentWithThePayment(ServerProcess node) throws IOException {
    try (Stream<Path> files = Files.walk(node.data().resolve("raft"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        if (read(file).contains(AMOUNT)) {
          return file;
        }
      }
    }
    throw new AssertionError("no log segment contains the payment");
  }

  private static List<Path> quarantines(ServerProcess node) throws IOException {
    Path quarantine = node.data().resolve("quarantine");
    if (!Files.exists(quarantine)) {
      return List.of();
    }
    try (Stream<Path> all = Files.list(quarantine)) {
      return all.sorted().toList();
    }
  }
}
