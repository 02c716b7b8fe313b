package io.scheduleddb.consensus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.log.ClusterView.Member;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.consensus.config.ConsensusOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(90)
class SnapshotInstallerTest {
  @TempDir Path directory;

  @Test
  void aNewNodeInstallsASnapshotIfTheLogWasCompacted() throws Exception {
    try (Company company = new Company(directory, Company.tiny())) {
      company.form("n1~a");
      company.write(0, 200);
      company.seat("n1~a").stop();
      company.seat("n1~a").start(true, false);
      company.write(200, 300);
      // As failures, each with its retry delay, these refusals would take longer than the test.
      company.link.preparing.set(100);
      company.seat("n2~a").start(false, false);
      company.add("n2~a", null);
      company.awaitWritten("n2~a", 300);
      company.write(300, 320);
      company.awaitWritten("n2~a", 320);
      assertEquals(1, company.link.downloads.get());
    }
  }

  @Test
  void aNodeThatWasDownTooLongInstallsASnapshotAndRestarts() throws Exception {
    try (Company company = new Company(directory, Company.tiny())) {
      company.form("n1~a", "n2~a", "n3~a");
      company.write(0, 20);
      company.awaitWritten("n3~a", 20);
      company.seat("n3~a").stop();
      company.write(20, 60);
      restart(company, "n1~a");
      restart(company, "n2~a");
      // The leader retains the log for members that it had contact with recently.
      TestNodes.await(() -> silence(company, "n3~a").toSeconds() > 2);
      company.write(60, 100);
      int before = company.link.downloads.get();
      company.seat("n3~a").start(false, false);
      company.awaitWritten("n3~a", 100);
      assertEquals(before + 1, company.link.downloads.get());
      restart(company, "n3~a");
      company.write(100, 110);
      company.awaitWritten("n3~a", 110);
      assertFalse(company.seat("n3~a").failed.isDone());
    }
  }

  @Test
  void aNodeWithAStoreButNoLogRejoinsAnIdleCluster() throws Exception {
    try (Company company = new Company(directory, Company.tiny())) {
      company.form("n1~a");
      company.write(0, 50);
      restart(company, "n1~a");
      company.seat("n2~a").start(false, false);
      company.add("n2~a", null);
      company.awaitWritten("n2~a", 50);
      restart(company, "n2~a");
      restart(company, "n2~a");
      TestNodes.await(() -> company.seat("n2~a").node().view().trouble() == null);
      company.write(50, 60);
      company.awaitWritten("n2~a", 60);
    }
  }

  /// Its log ends right before its successor's term, which is where the compacted log begins.
  @Test
  void aKilledLeaderRejoinsAfterTheLogWasCompacted() throws Exception {
    try (Company company = new Company(directory, Company.tiny())) {
      company.form("n1~a", "n2~a", "n3~a");
      int written = 0;
      for (int round = 0; round < 3; round++) {
        company.write(written, written + 20);
        Company.Seat killed = company.leader();
        long last = killed.node().division().getRaftLog().getNextIndex() - 1;
        killed.crash();
        company.write(written + 20, written + 25);
        TestNodes.await(() -> silence(company, killed.self.id()).toSeconds() > 2);
        company.write(written + 25, written + 65);
        // Make its store end there, regardless of Ratis' own trailing entries.
        long begins = company.leader().node().division().getRaftLog().getStartIndex();
        long term = killed.machine.applied().term();
        // On a busy machine there may have been another election, so that the log begins later.
        killed.machine.forgetBack(new LogPosition(term, Math.min(begins - 1, last)));
        killed.start(false, false);
        written += 65;
        company.awaitWritten(killed.self.id(), written);
      }
    }
  }

  @Test
  void theLeaderKeepsWritingAndRetainsTheLogDuringADownload() throws Exception {
    try (Company company = new Company(directory, Company.tiny())) {
      company.form("n1~a", "n2~a");
      company.write(0, 50);
      restart(company, "n1~a");
      restart(company, "n2~a");
      company.write(50, 100);
      CountDownLatch copied = new CountDownLatch(1);
      CountDownLatch written = new CountDownLatch(1);
      company.link.onTheWay =
          () -> {
            copied.countDown();
            await(written);
          };
      company.seat("n3~a").start(false, false);
      Thread adding = Thread.ofPlatform().start(() -> company.add("n3~a", null));
      copied.await();
      company.write(100, 200);
      company.fill(40);
      written.countDown();
      adding.join();
      company.awaitWritten("n3~a", 200);
      assertEquals(1, company.link.downloads.get());
    }
  }

  /// The new leader's log was never compacted, so it has no reason to request a snapshot.
  @Test
  void aNodeGetsTheLogAgainWhenTheLeadershipMovesWhileItDownloads() throws Exception {
    try (Company company = new Company(directory, Company.tiny())) {
      company.seat("n2~a").limits = ConsensusOptions.Limits.DEFAULT;
      company.form("n1~a", "n2~a", "n3~a");
      company.write(0, 20);
      company.awaitWritten("n3~a", 20);
      company.seat("n3~a").stop();
      // Each term begins a segment, and compaction drops whole segments.
      lead(company, "n2~a");
      lead(company, "n1~a");
      TestNodes.await(() -> silence(company, "n3~a").toSeconds() > 2);
      company.write(20, 60);
      assertTrue(begins(company, "n1~a") > company.seat("n3~a").machine.applied().index() + 1);
      assertEquals(0, begins(company, "n2~a"));
      Company.Seat away = company.seat("n3~a");
      company.link.onTheWay =
          () -> {
            lead(company, "n2~a");
            TestNodes.await(() -> away.node != null && isInstalling(away.node()));
          };
      RatisReplicator node = away.start(false, false);
      company.awaitWritten("n3~a", 60);
      company.write(60, 80);
      company.awaitWritten("n3~a", 80);
      TestNodes.await(() -> node.view().trouble() == null);
      assertEquals(1, company.link.downloads.get());
    }
  }

  /// Returns whether the node is unready because it is installing a snapshot.
  private static boolean isInstalling(RatisReplicator node) {
    return "this node is installing a snapshot from the leader".equals(node.view().trouble());
  }

  private static void lead(Company company, String id) {
    company.leader().node().membership().transfer(id, Company.WAIT_TIMEOUT);
    TestNodes.await(company.seat(id)::leads);
  }

  private static long begins(Company company, String id) {
    return company.seat(id).node().division().getRaftLog().getStartIndex();
  }

  @Test
  void aFailedDownloadIsRetried() throws Exception {
    try (Company company = new Company(directory, Company.tiny())) {
      company.form("n1~a");
      company.write(0, 50);
      restart(company, "n1~a");
      company.write(50, 60);
      company.link.cut("http-n1~a");
      company.seat("n2~a").start(false, false);
      Thread adding = Thread.ofPlatform().start(() -> company.add("n2~a", null));
      TestNodes.await(() -> company.link.attempts.get() > 0);
      company.link.mend("http-n1~a");
      adding.join();
      company.awaitWritten("n2~a", 60);
      assertTrue(company.link.downloads.get() > 0);
    }
  }

  private static Duration silence(Company company, String id) {
    Member member = company.leader().node().view().member(id);
    Duration silence = member == null ? null : member.lastContact();
    return silence == null ? Duration.ZERO : silence;
  }

  private static void restart(Company company, String id) {
    company.seat(id).stop();
    company.seat(id).start(true, false);
    TestNodes.await(() -> company.seat(id).node().view().leader() != null);
  }

  private static void await(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }
}
