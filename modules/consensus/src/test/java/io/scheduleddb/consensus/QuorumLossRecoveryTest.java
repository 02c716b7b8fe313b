package io.scheduleddb.consensus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.api.log.Peer;
import io.scheduleddb.consensus.config.ConsensusOptions;
import io.scheduleddb.testkit.cluster.Await;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(90)
@Tag("extended")
class QuorumLossRecoveryTest {
  private static final UUID NEXT = UUID.fromString("0198c0de-0000-7000-8000-000000000002");

  @TempDir Path directory;

  @Test
  void aSurvivorContinuesAloneAndTheOthersCantReachIt() throws Exception {
    try (TestCluster cluster = new TestCluster(directory, ConsensusOptions.Limits.DEFAULT)) {
      cluster.form("n1~a", "n2~a", "n3~a");
      cluster.write(0, 30);
      cluster.awaitWritten("n2~a", 30);
      UUID lost = cluster.clusterId;
      TestCluster.Node survivor = cluster.node("n2~a");
      cluster.stop();

      QuorumLossRecovery recovery = new QuorumLossRecovery(survivor.raft(), lost, NEXT);
      QuorumLossRecovery.Found found = recovery.look(survivor.machine.applied());
      assertEquals(
          List.of("n1~a", "n2~a", "n3~a"),
          found.members().stream().map(Peer::id).sorted().toList());
      assertTrue(found.last().index() >= survivor.machine.applied().index());
      recovery.run(survivor.self, found);
      recovery.run(survivor.self, recovery.look(survivor.machine.applied()));
      assertTrue(
          Files.isDirectory(
              survivor.raft().resolveSibling("raft-abandoned").resolve(lost.toString())));

      cluster.node("n1~a").start(false);
      cluster.clusterId = NEXT;
      survivor.start(false);
      Await.SHORT.until("the survivor leads", survivor::leads);
      assertEquals(1, survivor.replicator().view().members().size());
      cluster.write(30, 40);
      cluster.awaitWritten("n2~a", 40);
      long skipped = survivor.machine.applied().term() - found.last().term();
      assertTrue(skipped > LogPosition.RECOVERY_TERM_GAP, skipped + " terms");
      assertFalse(cluster.node("n1~a").leads());

      cluster.node("n3~b").start(false);
      cluster.add("n3~b", null);
      cluster.awaitWritten("n3~b", 40);
      survivor.stop();
      survivor.start(false);
      cluster.write(40, 45);
      cluster.awaitWritten("n2~a", 45);
    }
  }

  @Test
  void resumesAfterACrashBetweenTheMoves() throws Exception {
    try (TestCluster cluster = new TestCluster(directory, ConsensusOptions.Limits.DEFAULT)) {
      cluster.form("n1~a", "n2~a");
      cluster.write(0, 10);
      cluster.awaitWritten("n2~a", 10);
      TestCluster.Node survivor = cluster.node("n2~a");
      cluster.stop();
      QuorumLossRecovery recovery =
          new QuorumLossRecovery(survivor.raft(), cluster.clusterId, NEXT);
      recovery.run(survivor.self, recovery.look(survivor.machine.applied()));
      Path recovered = survivor.raft().resolve(NEXT.toString());
      Path drafts = Files.createDirectory(survivor.raft().resolveSibling("raft-recovering"));
      Files.move(recovered, drafts.resolve(NEXT.toString()));

      QuorumLossRecovery.Found found = recovery.look(survivor.machine.applied());
      assertEquals(
          List.of("n1~a", "n2~a"), found.members().stream().map(Peer::id).sorted().toList());
      recovery.run(survivor.self, found);
      assertTrue(Files.isDirectory(recovered));
      assertTrue(Files.notExists(drafts));
    }
  }

  @Test
  void aRunningNodeIsNotRecovered() throws Exception {
    try (TestCluster cluster = new TestCluster(directory, ConsensusOptions.Limits.DEFAULT)) {
      cluster.form("n1~a");
      cluster.write(0, 3);
      TestCluster.Node node = cluster.node("n1~a");
      QuorumLossRecovery recovery = new QuorumLossRecovery(node.raft(), cluster.clusterId, NEXT);
      QuorumLossRecovery.Found found = recovery.look(node.machine.applied());
      assertThrows(IllegalStateException.class, () -> recovery.run(node.self, found));
      cluster.write(3, 5);
    }
  }

  @Test
  void aDirectoryWithTheLogOfAnotherClusterIsRefused() throws Exception {
    try (TestCluster cluster = new TestCluster(directory, ConsensusOptions.Limits.DEFAULT)) {
      cluster.form("n1~a");
      cluster.stop();
      cluster.clusterId = NEXT;
      TestCluster.Node node = cluster.node("n1~a");
      String why =
          String.valueOf(
              assertThrows(IllegalStateException.class, () -> node.start(false)).getMessage());
      assertTrue(why.contains("contains the log of cluster"), why);
    }
  }
}
