package io.scheduleddb.consensus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.log.ClusterView.Member;
import io.scheduleddb.api.log.ClusterView.Role;
import io.scheduleddb.api.log.Peer;
import io.scheduleddb.consensus.config.ConsensusOptions;
import io.scheduleddb.testkit.cluster.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(90)
@Tag("extended")
class RatisMembershipTest {
  @TempDir Path directory;

  private TestCluster cluster() {
    return new TestCluster(directory, ConsensusOptions.Limits.DEFAULT);
  }

  @Test
  void growsFromOneToThreeAndSurvivesTheLossOfItsLeader() throws Exception {
    try (TestCluster cluster = cluster()) {
      cluster.form("n1~a", "n2~a", "n3~a");
      assertEquals(List.of("n1~a", "n2~a", "n3~a"), cluster.members());
      cluster.write(0, 20);
      TestCluster.Node first = cluster.leader();
      first.crash();
      cluster.write(20, 40);
      first.start(false);
      for (String id : cluster.nodes.keySet()) {
        cluster.awaitWritten(id, 40);
      }
    }
  }

  @Test
  void aRestartOfAllNodesKeepsTheMembersAndTheLog() throws Exception {
    try (TestCluster cluster = cluster()) {
      cluster.form("n1~a", "n2~a", "n3~a");
      cluster.write(0, 10);
      cluster.stop();
      cluster.nodes.values().forEach(each -> each.start(true));
      cluster.write(10, 20);
      assertEquals(List.of("n1~a", "n2~a", "n3~a"), cluster.members());
      for (String id : cluster.nodes.keySet()) {
        cluster.awaitWritten(id, 20);
      }
    }
  }

  @Test
  void aNodeThatLostItsDiskReplacesItsOldPeerInOneStep() throws Exception {
    try (TestCluster cluster = cluster()) {
      cluster.form("n1~a", "n2~a", "n3~a");
      cluster.write(0, 10);
      cluster.node("n3~a").crash();
      cluster.node("n3~b").start(false);
      cluster.add("n3~b", "n3~a");
      assertEquals(List.of("n1~a", "n2~a", "n3~b"), cluster.members());
      cluster.write(10, 20);
      cluster.awaitWritten("n3~b", 20);
    }
  }

  /// The leader keeps sending requests for the old peer to that address.
  @Test
  void aNodeThatLostItsDiskRejectsRequestsForItsOldPeer() throws Exception {
    try (TestCluster cluster = cluster()) {
      cluster.form("n1~a", "n2~a", "n3~a");
      cluster.write(0, 10);
      TestCluster.Node old =
          cluster.nodes.values().stream().filter(each -> !each.leads()).findFirst().orElseThrow();
      old.crash();
      TestCluster.Node reborn = cluster.nodeAtAddressOf(old, "n9~b");
      reborn.start(false);
      Await.SHORT.until(
          "the old peer has been silent for 4 s",
          () -> silence(cluster, old).compareTo(Duration.ofSeconds(4)) > 0);
      assertFalse(reborn.removed.isDone());
      assertEquals(-1, reborn.replicator().view().appliedIndex());
      assertEquals(0, reborn.replicator().division().getRaftLog().getNextIndex());

      cluster.add(reborn.self.id(), old.self.id());
      cluster.write(10, 20);
      cluster.awaitWritten(reborn.self.id(), 20);
      assertFalse(reborn.failed.isDone());
    }
  }

  private static Duration silence(TestCluster cluster, TestCluster.Node node) {
    Member member =
        Objects.requireNonNull(cluster.leader().replicator().view().member(node.self.id()));
    return Objects.requireNonNull(member.lastContact());
  }

  @Test
  void aRemovedNodeStaysUpAndReportsItsRemoval() throws Exception {
    try (TestCluster cluster = cluster()) {
      cluster.form("n1~a", "n2~a", "n3~a");
      TestCluster.Node removed =
          cluster.nodes.values().stream().filter(each -> !each.leads()).findFirst().orElseThrow();
      cluster
          .leader()
          .replicator()
          .membership()
          .remove(removed.self.id(), TestCluster.WAIT_TIMEOUT);
      removed.removed.get(20, TimeUnit.SECONDS);
      String trouble = String.valueOf(removed.replicator().view().trouble());
      assertTrue(trouble.contains("removed"), trouble);
      assertEquals(Role.NONE, removed.replicator().view().role());
      assertFalse(removed.failed.isDone());
      assertFalse(cluster.members().contains(removed.self.id()));
      cluster.write(0, 5);
    }
  }

  @Test
  void aLeaderHandsOverBeforeItIsRemoved() throws Exception {
    try (TestCluster cluster = cluster()) {
      cluster.form("n1~a", "n2~a", "n3~a");
      TestCluster.Node old = cluster.leader();
      ProblemException again =
          assertThrows(
              ProblemException.class,
              () -> old.replicator().membership().remove(old.self.id(), TestCluster.WAIT_TIMEOUT));
      assertEquals(Problem.Kind.UNAVAILABLE, again.problem().kind());
      Await.SHORT.until("the old leader steps down", () -> !old.replicator().view().leads());
      cluster.leader().replicator().membership().remove(old.self.id(), TestCluster.WAIT_TIMEOUT);
      old.removed.get(20, TimeUnit.SECONDS);
      cluster.write(0, 5);
    }
  }

  @Test
  void leadershipGoesToTheNamedNode() throws Exception {
    try (TestCluster cluster = cluster()) {
      cluster.form("n1~a", "n2~a", "n3~a");
      for (String id : List.of("n2~a", "n3~a", "n1~a")) {
        cluster.leader().replicator().membership().transfer(id, TestCluster.WAIT_TIMEOUT);
        Await.SHORT.until(id + " leads", () -> cluster.node(id).leads());
      }
      // It may have missed the second of the three leader changes.
      Await.SHORT.untilValue(
          "n1 has seen two leader changes",
          () -> cluster.node("n1~a").leaderChanges.get(),
          it -> it >= 2);
      assertThrows(
          ProblemException.class,
          () ->
              cluster
                  .leader()
                  .replicator()
                  .membership()
                  .transfer("n9~z", TestCluster.WAIT_TIMEOUT));
    }
  }

  @Test
  void aSixthNodeJoinsAsAListenerAndIsPromotedWhenAVoterLeaves() throws Exception {
    try (TestCluster cluster = cluster()) {
      cluster.form("n1~a", "n2~a", "n3~a", "n4~a", "n5~a");
      cluster.node("n6~a").start(false);
      Peer sixth = cluster.node("n6~a").self;
      cluster.leader().replicator().membership().add(sixth, false, null, TestCluster.WAIT_TIMEOUT);
      awaitRole(cluster.node("n6~a"), Role.LISTENER);
      cluster.write(0, 10);
      cluster.awaitWritten("n6~a", 10);
      assertEquals(Role.LISTENER, role(cluster, "n6~a"));

      cluster.node("n6~a").stop();
      cluster.node("n6~a").start(false);
      cluster.write(10, 20);
      cluster.awaitWritten("n6~a", 20);
      assertEquals(Role.LISTENER, cluster.node("n6~a").replicator().view().role());

      cluster.node("n5~a").stop();
      cluster.leader().replicator().membership().remove("n5~a", TestCluster.WAIT_TIMEOUT);
      cluster.leader().replicator().membership().promote("n6~a", TestCluster.WAIT_TIMEOUT);
      Await.SHORT.untilValue(
          "n6 is a follower",
          () -> cluster.node("n6~a").replicator().view().role(),
          it -> it == Role.FOLLOWER);
      cluster.leader().replicator().membership().transfer("n6~a", TestCluster.WAIT_TIMEOUT);
      Await.SHORT.until("n6 leads", () -> cluster.node("n6~a").leads());
      cluster.write(20, 30);
    }
  }

  @Test
  void aDemotedVoterSurvivesAFailoverAndCanLeadAfterItsPromotion() throws Exception {
    try (TestCluster cluster = cluster()) {
      cluster.form("n1~a", "n2~a", "n3~a", "n4~a");
      TestCluster.Node fourth = cluster.node("n4~a");
      cluster.leader().replicator().membership().demote("n4~a", TestCluster.WAIT_TIMEOUT);
      awaitRole(fourth, Role.LISTENER);
      cluster.leader().crash();
      cluster.write(0, 5);
      cluster.awaitWritten("n4~a", 5);
      assertEquals(3, cluster.leader().replicator().view().voters());

      cluster.leader().replicator().membership().promote("n4~a", TestCluster.WAIT_TIMEOUT);
      awaitRole(fourth, Role.FOLLOWER);
      cluster.leader().replicator().membership().transfer("n4~a", TestCluster.WAIT_TIMEOUT);
      Await.SHORT.until("n4 leads", fourth::leads);
      assertFalse(fourth.failed.isDone() || fourth.removed.isDone());
    }
  }

  @Test
  void aNewListenerBecomesHealthyAndBlocksNoAdditionWhileItIsDown() {
    try (TestCluster cluster = cluster()) {
      cluster.form("n1~a", "n2~a");
      TestCluster.Node listener = cluster.node("n3~a");
      listener.start(false);
      cluster
          .leader()
          .replicator()
          .membership()
          .add(listener.self, false, null, TestCluster.WAIT_TIMEOUT);
      Await.SHORT.until("n3 is healthy", () -> listener.replicator().view().trouble() == null);
      listener.stop();
      cluster.node("n4~a").start(false);
      cluster.add("n4~a", null);
      assertEquals(List.of("n1~a", "n2~a", "n3~a", "n4~a"), cluster.members());
    }
  }

  private static void awaitRole(TestCluster.Node node, Role role) {
    Await.SHORT.untilValue(
        node.self.id() + " is a " + role, () -> node.replicator().view().role(), it -> it == role);
  }

  @Test
  void aNewHttpAddressReachesAllMembers() throws Exception {
    try (TestCluster cluster = cluster()) {
      cluster.form("n1~a", "n2~a");
      Peer known = cluster.node("n2~a").self;
      Peer moved = new Peer(known.id(), known.raftAddress(), "elsewhere:80");
      cluster.leader().replicator().membership().add(moved, true, null, TestCluster.WAIT_TIMEOUT);
      Await.SHORT.until(
          "all nodes know the new address of n2",
          () ->
              cluster.nodes.values().stream()
                  .allMatch(each -> "elsewhere:80".equals(http(each.replicator(), "n2~a"))));
      cluster.leader().replicator().membership().add(known, true, null, TestCluster.WAIT_TIMEOUT);
      cluster.write(0, 5);
    }
  }

  @Test
  void rejectsInvalidChanges() {
    try (TestCluster cluster = cluster()) {
      cluster.form("n1~a", "n2~a");
      var membership = cluster.leader().replicator().membership();
      assertEquals(
          Problem.Kind.NOT_FOUND,
          assertThrows(
                  ProblemException.class, () -> membership.remove("n9~z", TestCluster.WAIT_TIMEOUT))
              .problem()
              .kind());
      assertEquals(
          Problem.Kind.NOT_FOUND,
          assertThrows(
                  ProblemException.class,
                  () -> membership.promote("n2~a", TestCluster.WAIT_TIMEOUT))
              .problem()
              .kind());
      var follower = cluster.nodes.values().stream().filter(each -> !each.leads()).findFirst();
      assertEquals(
          Problem.Kind.UNAVAILABLE,
          assertThrows(
                  ProblemException.class,
                  () ->
                      follower
                          .orElseThrow()
                          .replicator()
                          .membership()
                          .add(cluster.node("n3~a").self, true, null, TestCluster.WAIT_TIMEOUT))
              .problem()
              .kind());
    }
  }

  private static @Nullable String http(RatisReplicator replicator, String id) {
    Member member = replicator.view().member(id);
    return member == null ? null : member.httpAddress();
  }

  private static Role role(TestCluster cluster, String id) {
    Member member = Objects.requireNonNull(cluster.leader().replicator().view().member(id));
    return member.role();
  }
}
