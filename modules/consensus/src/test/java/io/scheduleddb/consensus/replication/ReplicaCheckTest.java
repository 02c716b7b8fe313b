package io.scheduleddb.consensus.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.log.ClusterView;
import io.scheduleddb.api.log.HistoryCommand;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.consensus.RatisReplicator;
import io.scheduleddb.consensus.TestCluster;
import io.scheduleddb.consensus.ThreeNodeCluster;
import io.scheduleddb.consensus.codec.PeerMessages.Content;
import io.scheduleddb.consensus.logfile.CopyMark;
import io.scheduleddb.testkit.cluster.Await;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(90)
@Tag("extended")
class ReplicaCheckTest {
  private static final Content ONE = new Content(9, 1, "aa", false);
  private static final Content OTHER = new Content(9, 1, "bb", false);
  private static final Content PROVISIONAL = new Content(9, 1, "aa", true);

  @TempDir Path directory;

  @Test
  void aMajorityIsMoreThanHalfOfAllVoters() {
    assertEquals(PROVISIONAL, ReplicaCheck.majority(List.of(OTHER, ONE, ONE), 3));
    assertEquals(PROVISIONAL, ReplicaCheck.majority(List.of(ONE, ONE), 3));
    assertEquals(ONE, ReplicaCheck.majority(List.of(ONE, ONE, ONE), 3));
    assertEquals(Content.NONE, ReplicaCheck.majority(List.of(ONE, OTHER), 2));
    assertEquals(Content.NONE, ReplicaCheck.majority(List.of(ONE, ONE), 4));
    assertEquals(Content.NONE, ReplicaCheck.majority(List.of(Content.NONE, Content.NONE), 3));
    Content upgraded = new Content(9, 2, "aa", false);
    assertEquals(Content.NONE, ReplicaCheck.majority(List.of(ONE, upgraded), 3));
  }

  @Test
  void aCopyDoesNotHelpItsSourceToOutvoteAThirdReplica() {
    assertEquals(Content.NONE, ReplicaCheck.majority(List.of(ONE, PROVISIONAL, OTHER), 3));
    assertEquals(ONE, ReplicaCheck.majority(List.of(ONE, PROVISIONAL, PROVISIONAL), 3));
  }

  @Test
  void aCopyIsConfirmedWhenAllVotersAreEqual() throws Exception {
    try (ThreeNodeCluster threeNodes = new ThreeNodeCluster(directory)) {
      List<CopyMark> marks =
          threeNodes.cluster.nodes.keySet().stream()
              .map(id -> new CopyMark(directory.resolve(id).resolve("raft")))
              .toList();
      marks.forEach(CopyMark::set);
      check(threeNodes);
      Await.SHORT.until(
          "all copy marks are cleared", () -> marks.stream().noneMatch(CopyMark::isSet));
      assertNoNodeStops(threeNodes);
    }
  }

  @Test
  void noReplicaStopsWhenTheMajorityConsistsOfUnconfirmedCopies() throws Exception {
    try (ThreeNodeCluster threeNodes = new ThreeNodeCluster(directory)) {
      stray(threeNodes);
      new CopyMark(directory.resolve(threeNodes.cluster.leader().self.id()).resolve("raft")).set();
      check(threeNodes);
      Await.SHORT.until(
          "all nodes have a digest",
          () ->
              threeNodes.replicators.stream()
                  .allMatch(replicator -> replicator.view().content() != null));
      // A consistent read makes the leader poll the members: once to compare, once to send the
      // result.
      for (int poll = 0; poll < 3; poll++) {
        threeNodes.cluster.leader().replicator().readable(Consistency.LINEARIZABLE).join();
      }
      assertNoNodeStops(threeNodes);
    }
  }

  @Test
  void aReplicaThatDiffersFromTheMajorityStops() throws Exception {
    try (ThreeNodeCluster threeNodes = new ThreeNodeCluster(directory)) {
      TestCluster.Node stray = stray(threeNodes);
      check(threeNodes);
      Await.SHORT.until("the diverged node fails", stray.failed::isDone);
      assertTrue(stray.failed.join().contains("differs from the majority"), stray.failed.join());
      assertEquals(
          1,
          threeNodes.cluster.nodes.values().stream().filter(each -> each.failed.isDone()).count());
    }
  }

  @Test
  void equalReplicasKeepRunningAndReportTheSameDigest() throws Exception {
    try (ThreeNodeCluster threeNodes = new ThreeNodeCluster(directory)) {
      threeNodes.cluster.write(0, 3);
      check(threeNodes);
      Await.SHORT.until(
          "all nodes have a digest",
          () ->
              threeNodes.replicators.stream()
                  .allMatch(replicator -> replicator.view().content() != null));
      List<ClusterView.Content> reported =
          threeNodes.replicators.stream()
              .map(replicator -> Objects.requireNonNull(replicator.view().content()))
              .toList();
      assertEquals(1, reported.stream().distinct().count(), reported.toString());
      assertNoNodeStops(threeNodes);
    }
  }

  @Test
  void replicasOfTwoSchemasAreNotCompared() throws Exception {
    try (ThreeNodeCluster threeNodes = new ThreeNodeCluster(directory)) {
      stray(threeNodes).machine.schema = 2;
      check(threeNodes);
      Await.SHORT.until(
          "all nodes have a digest",
          () ->
              threeNodes.replicators.stream()
                  .allMatch(replicator -> replicator.view().content() != null));
      assertNoNodeStops(threeNodes);
    }
  }

  /// Returns a follower whose content differs from the others'.
  private static TestCluster.Node stray(ThreeNodeCluster threeNodes) {
    TestCluster.Node leader = threeNodes.cluster.leader();
    TestCluster.Node stray =
        threeNodes.cluster.nodes.values().stream()
            .filter(each -> each != leader)
            .findFirst()
            .orElseThrow();
    stray.machine.commands.add(new JobCommand.DeleteJob(new JobId("stray")));
    return stray;
  }

  private static void check(ThreeNodeCluster threeNodes) {
    threeNodes.cluster.leader().replicator().submit(new HistoryCommand.CheckContent()).join();
  }

  /// Runs two checks in sequence. Once the second is done, every node has compared the first.
  private static void assertNoNodeStops(ThreeNodeCluster threeNodes) {
    long first = index(threeNodes.cluster.leader().replicator());
    check(threeNodes);
    Await.SHORT.until(
        "all nodes have a newer digest",
        () -> threeNodes.replicators.stream().allMatch(replicator -> index(replicator) > first));
    check(threeNodes);
    threeNodes.cluster.nodes.values().forEach(node -> assertFalse(node.failed.isDone()));
  }

  private static long index(RatisReplicator replicator) {
    return Objects.requireNonNull(replicator.view().content()).index();
  }
}
