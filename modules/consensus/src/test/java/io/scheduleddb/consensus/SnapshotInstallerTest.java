package io.scheduleddb.consensus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.log.ClusterView.Member;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.consensus.config.ConsensusOptions;
import io.scheduleddb.testkit.cluster.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(90)
@Tag("extended")
class SnapshotInstallerTest {
  @TempDir Path directory;

  @Test
  void aNewNodeInstallsASnapshotIfTheLogWasCompacted() throws Exception {
    try (TestCluster cluster = new TestCluster(directory, TestCluster.tiny())) {
      cluster.form("n1~a");
      cluster.write(0, 200);
      cluster.node("n1~a").stop();
      cluster.node("n1~a").start(true);
      cluster.write(200, 300);
      // As failures, each with its retry delay, these refusals would take longer than the test.
      cluster.link.preparing.set(100);
      cluster.node("n2~a").start(false);
      cluster.add("n2~a", null);
      cluster.awaitWritten("n2~a", 300);
      cluster.write(300, 320);
      cluster.awaitWritten("n2~a", 320);
      assertEquals(1, cluster.link.downloads.get());
    }
  }

  @Test
  void aDamagedCopyIsDownloadedAgainAfterTheLeaderHasVerifiedItsStore() throws Exception {
    try (TestCluster cluster = new TestCluster(directory, TestCluster.tiny())) {
      cluster.form("n1~a");
      cluster.write(0, 50);
      restart(cluster, "n1~a");
      cluster.write(50, 100);
      TestCluster.Node joining = cluster.node("n2~a");
      joining.copyPreparation =
          _ -> {
            if (cluster.link.downloads.get() == 1) {
              throw new IllegalStateException("damaged");
            }
          };
      joining.start(false);
      cluster.add("n2~a", null);
      cluster.awaitWritten("n2~a", 100);
      assertEquals(2, cluster.link.downloads.get());
      assertEquals(1, cluster.link.unverifiedDownloads.get());
      assertFalse(joining.failed.isDone());
    }
  }

  @Test
  void aNodeThatWasDownTooLongInstallsASnapshotAndRestarts() throws Exception {
    try (TestCluster cluster = new TestCluster(directory, TestCluster.tiny())) {
      cluster.form("n1~a", "n2~a", "n3~a");
      cluster.write(0, 20);
      cluster.awaitWritten("n3~a", 20);
      cluster.node("n3~a").stop();
      cluster.write(20, 60);
      restart(cluster, "n1~a");
      restart(cluster, "n2~a");
      // The leader retains the log for members that it had contact with recently.
      Await.SHORT.untilValue(
          "n3 has been silent for over 2 s",
          () -> silence(cluster, "n3~a").toSeconds(),
          it -> it > 2);
      cluster.write(60, 100);
      int before = cluster.link.downloads.get();
      cluster.node("n3~a").start(false);
      cluster.awaitWritten("n3~a", 100);
      assertEquals(before + 1, cluster.link.downloads.get());
      restart(cluster, "n3~a");
      cluster.write(100, 110);
      cluster.awaitWritten("n3~a", 110);
      assertFalse(cluster.node("n3~a").failed.isDone());
    }
  }

  @Test
  void aNodeWithAStoreButNoLogRejoinsAnIdleCluster() throws Exception {
    try (TestCluster cluster = new TestCluster(directory, TestCluster.tiny())) {
      cluster.form("n1~a");
      cluster.write(0, 50);
      restart(cluster, "n1~a");
      cluster.node("n2~a").start(false);
      cluster.add("n2~a", null);
      cluster.awaitWritten("n2~a", 50);
      restart(cluster, "n2~a");
      restart(cluster, "n2~a");
      Await.SHORT.untilEquals(
          "the health problem of n2",
          null,
          () -> cluster.node("n2~a").replicator().view().trouble());
      cluster.write(50, 60);
      cluster.awaitWritten("n2~a", 60);
    }
  }

  /// Its log ends right before its successor's term, which is where the compacted log begins.
  @Test
  void aKilledLeaderRejoinsAfterTheLogWasCompacted() throws Exception {
    try (TestCluster cluster = new TestCluster(directory, TestCluster.tiny())) {
      cluster.form("n1~a", "n2~a", "n3~a");
      int written = 0;
      for (int round = 0; round < 3; round++) {
        cluster.write(written, written + 20);
        TestCluster.Node killed = cluster.leader();
        long last = killed.replicator().division().getRaftLog().getNextIndex() - 1;
        killed.crash();
        cluster.write(written + 20, written + 25);
        Await.SHORT.untilValue(
            "the killed node has been silent for over 2 s",
            () -> silence(cluster, killed.self.id()).toSeconds(),
            it -> it > 2);
        cluster.write(written + 25, written + 65);
        // Make its store end there, regardless of Ratis' own trailing entries.
        long begins = cluster.leader().replicator().division().getRaftLog().getStartIndex();
        long term = killed.machine.applied().term();
        // On a busy machine there may have been another election, so that the log begins later.
        killed.machine.forgetBack(new LogPosition(term, Math.min(begins - 1, last)));
        killed.start(false);
        written += 65;
        cluster.awaitWritten(killed.self.id(), written);
      }
    }
  }

  @Test
  void theLeaderKeepsWritingAndRetainsTheLogDuringADownload() throws Exception {
    try (TestCluster cluster = new TestCluster(directory, TestCluster.tiny())) {
      cluster.form("n1~a", "n2~a");
      cluster.write(0, 50);
      restart(cluster, "n1~a");
      restart(cluster, "n2~a");
      cluster.write(50, 100);
      CountDownLatch copied = new CountDownLatch(1);
      CountDownLatch written = new CountDownLatch(1);
      cluster.link.onTheWay =
          () -> {
            copied.countDown();
            await(written);
          };
      cluster.node("n3~a").start(false);
      Thread adding = Thread.ofPlatform().start(() -> cluster.add("n3~a", null));
      copied.await();
      cluster.write(100, 200);
      cluster.fill(40);
      written.countDown();
      adding.join();
      cluster.awaitWritten("n3~a", 200);
      assertEquals(1, cluster.link.downloads.get());
    }
  }

  /// The new leader's log was never compacted, so it has no reason to request a snapshot.
  @Test
  void aNodeGetsTheLogAgainWhenTheLeadershipMovesWhileItDownloads() throws Exception {
    try (TestCluster cluster = new TestCluster(directory, TestCluster.tiny())) {
      cluster.node("n2~a").limits = ConsensusOptions.Limits.DEFAULT;
      cluster.form("n1~a", "n2~a", "n3~a");
      cluster.write(0, 20);
      cluster.awaitWritten("n3~a", 20);
      cluster.node("n3~a").stop();
      // Each term begins a segment, and compaction drops whole segments.
      lead(cluster, "n2~a");
      lead(cluster, "n1~a");
      Await.SHORT.untilValue(
          "n3 has been silent for over 2 s",
          () -> silence(cluster, "n3~a").toSeconds(),
          it -> it > 2);
      cluster.write(20, 60);
      assertTrue(begins(cluster, "n1~a") > cluster.node("n3~a").machine.applied().index() + 1);
      assertEquals(0, begins(cluster, "n2~a"));
      TestCluster.Node away = cluster.node("n3~a");
      cluster.link.onTheWay =
          () -> {
            lead(cluster, "n2~a");
            Await.SHORT.until(
                "the node is installing a snapshot",
                () -> away.replicator != null && isInstalling(away.replicator()));
          };
      RatisReplicator replicator = away.start(false);
      cluster.awaitWritten("n3~a", 60);
      cluster.write(60, 80);
      cluster.awaitWritten("n3~a", 80);
      Await.SHORT.untilEquals("the node's health problem", null, () -> replicator.view().trouble());
      assertEquals(1, cluster.link.downloads.get());
    }
  }

  /// Returns whether the node is unready because it is installing a snapshot.
  private static boolean isInstalling(RatisReplicator replicator) {
    return "this node is installing a snapshot from the leader".equals(replicator.view().trouble());
  }

  private static void lead(TestCluster cluster, String id) {
    cluster.leader().replicator().membership().transfer(id, TestCluster.WAIT_TIMEOUT);
    Await.SHORT.until(id + " leads", cluster.node(id)::leads);
  }

  private static long begins(TestCluster cluster, String id) {
    return cluster.node(id).replicator().division().getRaftLog().getStartIndex();
  }

  @Test
  void aFailedDownloadIsRetried() throws Exception {
    try (TestCluster cluster = new TestCluster(directory, TestCluster.tiny())) {
      cluster.form("n1~a");
      cluster.write(0, 50);
      restart(cluster, "n1~a");
      cluster.write(50, 60);
      cluster.link.cut("http-n1~a");
      cluster.node("n2~a").start(false);
      Thread adding = Thread.ofPlatform().start(() -> cluster.add("n2~a", null));
      Await.SHORT.untilValue(
          "a download is attempted", () -> cluster.link.attempts.get(), it -> it > 0);
      cluster.link.restore("http-n1~a");
      adding.join();
      cluster.awaitWritten("n2~a", 60);
      assertTrue(cluster.link.downloads.get() > 0);
    }
  }

  private static Duration silence(TestCluster cluster, String id) {
    Member member = cluster.leader().replicator().view().member(id);
    Duration silence = member == null ? null : member.lastContact();
    return silence == null ? Duration.ZERO : silence;
  }

  private static void restart(TestCluster cluster, String id) {
    cluster.node(id).stop();
    cluster.node(id).start(true);
    Await.SHORT.until(
        id + " knows the leader", () -> cluster.node(id).replicator().view().leader() != null);
  }

  private static void await(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }
}
