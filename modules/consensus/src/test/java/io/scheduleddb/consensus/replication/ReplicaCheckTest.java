package io.scheduleddb.consensus.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.log.ClusterView;
import io.scheduleddb.api.log.HistoryCommand;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.consensus.Company;
import io.scheduleddb.consensus.RatisReplicator;
import io.scheduleddb.consensus.TestNodes;
import io.scheduleddb.consensus.Trio;
import io.scheduleddb.consensus.codec.PeerMessages.Content;
import io.scheduleddb.consensus.logfile.CopyMark;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(90)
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
    try (Trio trio = new Trio(directory)) {
      List<CopyMark> marks =
          trio.company.seats.keySet().stream()
              .map(id -> new CopyMark(directory.resolve(id).resolve("raft")))
              .toList();
      marks.forEach(CopyMark::set);
      check(trio);
      TestNodes.await(() -> marks.stream().noneMatch(CopyMark::isSet));
      assertNoNodeStops(trio);
    }
  }

  @Test
  void noReplicaStopsWhenTheMajorityConsistsOfUnconfirmedCopies() throws Exception {
    try (Trio trio = new Trio(directory)) {
      stray(trio);
      new CopyMark(directory.resolve(trio.company.leader().self.id()).resolve("raft")).set();
      check(trio);
      TestNodes.await(() -> trio.nodes.stream().allMatch(node -> node.view().content() != null));
      // A consistent read makes the leader poll the members: once to compare, once to send the
      // result.
      for (int poll = 0; poll < 3; poll++) {
        trio.company.leader().node().readable(Consistency.LINEARIZABLE).join();
      }
      assertNoNodeStops(trio);
    }
  }

  @Test
  void aReplicaThatDiffersFromTheMajorityStops() throws Exception {
    try (Trio trio = new Trio(directory)) {
      Company.Seat stray = stray(trio);
      check(trio);
      TestNodes.await(stray.failed::isDone);
      assertTrue(stray.failed.join().contains("differs from the majority"), stray.failed.join());
      assertEquals(
          1, trio.company.seats.values().stream().filter(each -> each.failed.isDone()).count());
    }
  }

  @Test
  void equalReplicasKeepRunningAndReportTheSameDigest() throws Exception {
    try (Trio trio = new Trio(directory)) {
      trio.company.write(0, 3);
      check(trio);
      TestNodes.await(() -> trio.nodes.stream().allMatch(node -> node.view().content() != null));
      List<ClusterView.Content> reported =
          trio.nodes.stream().map(node -> Objects.requireNonNull(node.view().content())).toList();
      assertEquals(1, reported.stream().distinct().count(), reported.toString());
      assertNoNodeStops(trio);
    }
  }

  @Test
  void replicasOfTwoSchemasAreNotCompared() throws Exception {
    try (Trio trio = new Trio(directory)) {
      stray(trio).machine.schema = 2;
      check(trio);
      TestNodes.await(() -> trio.nodes.stream().allMatch(node -> node.view().content() != null));
      assertNoNodeStops(trio);
    }
  }

  /// Returns a follower whose content differs from the others'.
  private static Company.Seat stray(Trio trio) {
    Company.Seat leader = trio.company.leader();
    Company.Seat stray =
        trio.company.seats.values().stream()
            .filter(each -> each != leader)
            .findFirst()
            .orElseThrow();
    stray.machine.commands.add(new JobCommand.DeleteJob(new JobId("stray")));
    return stray;
  }

  private static void check(Trio trio) {
    trio.company.leader().node().submit(new HistoryCommand.CheckContent()).join();
  }

  /// Runs two checks in sequence. Once the second is done, every node has compared the first.
  private static void assertNoNodeStops(Trio trio) {
    long first = index(trio.company.leader().node());
    check(trio);
    TestNodes.await(() -> trio.nodes.stream().allMatch(node -> index(node) > first));
    check(trio);
    trio.company.seats.values().forEach(seat -> assertFalse(seat.failed.isDone()));
  }

  private static long index(RatisReplicator node) {
    return Objects.requireNonNull(node.view().content()).index();
  }
}
