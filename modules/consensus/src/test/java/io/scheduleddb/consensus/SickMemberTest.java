package io.scheduleddb.consensus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.cluster.PeerLink;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.MemberStatus;
import io.scheduleddb.api.log.Membership;
import io.scheduleddb.api.store.Capacity;
import io.scheduleddb.consensus.config.ConsensusOptions;
import io.scheduleddb.testkit.cluster.Await;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// One of three nodes is alive, but short of space or hard to reach.
@Timeout(120)
@Tag("extended")
class SickMemberTest {
  private static final Command DELETION = new JobCommand.DeleteJob(new JobId("late"));

  private TestCluster cluster;
  private TestCluster.Node leader;
  private TestCluster.Node healthy;
  private TestCluster.Node sick;

  @BeforeEach
  void form(@TempDir Path directory) {
    cluster = new TestCluster(directory, ConsensusOptions.Limits.DEFAULT);
    cluster.form("n1~x", "n2~x", "n3~x");
    leader = cluster.leader();
    List<TestCluster.Node> followers =
        cluster.nodes.values().stream().filter(each -> !each.equals(leader)).toList();
    healthy = followers.getFirst();
    sick = followers.getLast();
    followers.forEach(SickMemberTest::awaitReady);
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  private static void awaitReady(TestCluster.Node node) {
    Await.SHORT.untilEquals("the node's problem", null, () -> node.replicator().view().trouble());
  }

  private static void fill(TestCluster.Node node) {
    node.isFull = true;
    Await.SHORT.untilValue(
        "the node is excluded",
        () -> String.valueOf(node.replicator().view().trouble()),
        trouble -> trouble.contains("short of disk space"));
  }

  @Test
  void aFullFollowerGetsNoEntriesUntilItHasRoomOrIsNeeded() {
    fill(sick);
    cluster.write(0, 5);
    cluster.awaitWritten(healthy.self.id(), 5);
    assertEquals(List.of(), sick.machine.deleted());
    assertTrue(sick.replicator().submit(DELETION).isCompletedExceptionally());
    awaitStatus(MemberStatus.LOW_DISK, 0);
    assertTransferIsRefused("is short of disk space");

    sick.isFull = false;
    cluster.awaitWritten(sick.self.id(), 5);
    awaitReady(sick);

    fill(sick);
    cluster.write(5, 10);
    healthy.stop();
    cluster.link.cut(healthy.self.httpAddress());
    cluster.write(10, 11);
    cluster.awaitWritten(sick.self.id(), 11);
    awaitReady(sick);
    assertEquals(Capacity.FULL, sick.replicator().localCapacity().shortage());
  }

  @Test
  void everyNodeKnowsWhoIsDownOrBehindAndATransferToItInterruptsNothing() throws Exception {
    awaitStatus(MemberStatus.UP, 1);
    cluster.kill(sick.self.id());

    assertTransferIsRefused("did not acknowledge a log entry");
    awaitStatus(MemberStatus.DOWN, 0);
    assertTransferIsRefused(sick.self.node() + " is down");

    cluster.link.restore(sick.self.httpAddress());
    // The state machine can't apply anything while this lock is held.
    synchronized (sick.machine.commands) {
      sick.start(false);
      awaitStatus(MemberStatus.BEHIND, 0);
      assertTransferIsRefused("is far behind");
    }
    awaitStatus(MemberStatus.UP, 1);
  }

  /// Waits until the other two nodes report this status for the sick one.
  private void awaitStatus(MemberStatus status, int failureTolerance) {
    for (TestCluster.Node node : List.of(leader, healthy)) {
      Await.SHORT.untilValue(
          node.self.id() + " reports " + status,
          () -> node.replicator().view(),
          view ->
              Objects.requireNonNull(view.member(sick.self.id())).status() == status
                  && view.failureTolerance().equals(OptionalInt.of(failureTolerance)));
    }
  }

  /// A transfer asks whether the calls are recorded as soon as it has suspended them, and it
  /// suspends writes only after that.
  private void assertTransferIsRefused(String cause) {
    AtomicBoolean suspended = new AtomicBoolean();
    leader
        .replicator()
        .handOverWhen(() -> {
          suspended.set(true);
          return true;
        });
    Membership membership = leader.replicator().membership();
    Problem problem =
        assertThrows(
                ProblemException.class,
                () -> membership.transfer(sick.self.id(), TestCluster.WAIT_TIMEOUT))
            .problem();
    assertFalse(suspended.get(), "calls were suspended");
    assertEquals(Problem.Kind.CONFLICT, problem.kind());
    assertTrue(problem.detail().contains(cause), problem.detail());
  }

  @Test
  void aStoppedFollowerCopiesAStoreThatHasShrunk() {
    fill(sick);
    cluster.write(0, 5);
    Await.SHORT.until(
        "the follower knows of the entries",
        () -> sick.replicator().view().commitIndex() == leader.replicator().view().commitIndex());
    leader.storeBytes = 100;
    cluster.awaitWritten(sick.self.id(), 5);
    assertEquals(1, cluster.link.downloads.get());

    sick.isFull = false;
    cluster.write(5, 10);
    cluster.awaitWritten(sick.self.id(), 10);
    awaitReady(sick);
  }

  @Test
  void aFullLeaderGivesWay() {
    fill(leader);
    Await.SHORT.until("another node leads", () -> healthy.leads() || sick.leads());
  }

  @Test
  void aLeaderThatTheOthersCannotReachGivesWay() {
    cluster.link.cut(leader.self.httpAddress());
    Await.LONG.until("another node leads", () -> healthy.leads() || sick.leads());
  }

  @Test
  void aCommandThatArrivesAfterItsRefusalIsDropped() {
    cluster.link.freeze(leader.self.httpAddress());
    CompletionException timeout =
        assertThrows(CompletionException.class, sick.replicator().submit(DELETION)::join);
    assertTrue(timeout.getMessage().contains("may or may not take effect"), timeout::getMessage);

    leader
        .replicator()
        .linkHandler()
        .respond(PeerLink.Topic.PROPOSE, cluster.link.held.remove())
        .join();

    cluster.write(0, 1);
    assertEquals(List.of("j0"), leader.machine.deleted());
  }
}
