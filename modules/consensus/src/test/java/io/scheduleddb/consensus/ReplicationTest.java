package io.scheduleddb.consensus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.cluster.PeerLink;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.log.ClusterView;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.Replicator;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.log.WaitingClient;
import io.scheduleddb.consensus.codec.PeerMessages;
import io.scheduleddb.consensus.config.ConsensusOptions;
import io.scheduleddb.testkit.cluster.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(90)
@Tag("extended")
class ReplicationTest {
  @TempDir Path directory;

  private static Command delete(int number) {
    return new JobCommand.DeleteJob(new JobId("j" + number));
  }

  @Test
  void anyNodeAcceptsACommandAndRespondsAfterApplyingIt() throws Exception {
    try (ThreeNodeCluster threeNodes = new ThreeNodeCluster(directory)) {
      for (int i = 0; i < 3; i++) {
        assertEquals(new Reply.Done(), threeNodes.replicators.get(i).submit(delete(i)).join());
        assertTrue(threeNodes.machines.get(i).applications().contains(delete(i)));
      }
      for (int i = 0; i < 3; i++) {
        long index = threeNodes.replicators.get(i).readable(Consistency.LINEARIZABLE).join();
        assertTrue(threeNodes.machines.get(i).applications().size() == 3, "read at " + index);
      }
      assertFollowerAndLeaderPiggyback(threeNodes);
    }
  }

  private static void assertFollowerAndLeaderPiggyback(ThreeNodeCluster threeNodes) {
    RatisReplicator follower = threeNodes.follower();
    FileStateMachine sender = threeNodes.machines.get(threeNodes.replicators.indexOf(follower));
    FileStateMachine leader = threeNodes.machines.get(threeNodes.leader());
    int entries = sender.entries.get();
    sender.toPiggyback.add(delete(4));
    leader.toPiggyback.add(delete(5));
    assertEquals(new Reply.Done(), follower.submit(delete(3)).join());
    assertEquals(new Reply.Done(), sender.piggybacked.remove().join());
    assertEquals(new Reply.Done(), leader.piggybacked.remove().join());
    assertEquals(entries + 1, sender.entries.get());
    assertEquals(List.of(delete(3), delete(4), delete(5)), sender.applications().subList(3, 6));

    long start = System.nanoTime();
    assertEquals(new Reply.Done(), follower.submitDeferred(delete(6)).join());
    assertTrue(System.nanoTime() - start >= Replicator.MAX_DEFERRAL.toNanos());
  }

  @Test
  void aCommandThatCanNotBeWrittenIsRefusedByAnyNode() throws Exception {
    try (ThreeNodeCluster threeNodes = new ThreeNodeCluster(directory)) {
      Command half = new JobCommand.CancelJob(new JobId("a"), "\ud83d", List.of(), List.of());
      for (RatisReplicator replicator : threeNodes.replicators) {
        CompletableFuture<Reply> good = replicator.submit(delete(1));
        CompletableFuture<Reply> bad = replicator.submit(half);
        Exception failure = assertThrows(CompletionException.class, bad::join);
        assertInstanceOf(IllegalStateException.class, failure.getCause());
        assertEquals(new Reply.Done(), good.join());
        assertEquals(new Reply.Done(), replicator.submit(delete(2)).join());
      }
      threeNodes.cluster.nodes.values().forEach(node -> assertFalse(node.failed.isDone()));
    }
  }

  @Test
  void messagesThatAFrozenLeaderNeverAnswersDoNotDelayItsSuccessor() throws Exception {
    try (ThreeNodeCluster threeNodes = new ThreeNodeCluster(directory)) {
      threeNodes.replicators.forEach(each -> each.submit(delete(0)).join());
      TestCluster.Node leader = threeNodes.cluster.leader();
      DirectLink link = threeNodes.cluster.link;
      link.freeze(leader.self.httpAddress());
      List<RatisReplicator> followers = new ArrayList<>(threeNodes.replicators);
      followers.remove(leader.replicator());
      List<CompletableFuture<Reply>> responses = new ArrayList<>();
      for (int i = 0; i < 4; i++) {
        responses.add(followers.get(i % 2).submit(delete(1 + i)));
        Await.SHORT.until("the command is sent", () -> link.unanswered.get() == responses.size());
      }
      // Each follower has reached its limit of unanswered messages.
      followers.forEach(each -> responses.add(each.submit(delete(5))));
      leader.replicator().division().getRaftServer().close();
      responses.forEach(response -> assertEquals(new Reply.Done(), response.join()));
    }
  }

  @Test
  void aCommandInFlightSurvivesAFailoverAndIsAppliedOnce() throws Exception {
    try (ThreeNodeCluster threeNodes = new ThreeNodeCluster(directory)) {
      List<CompletableFuture<Reply>> responses = new ArrayList<>();
      RatisReplicator follower = threeNodes.follower();
      int leader = threeNodes.leader();
      int sent = 0;
      for (; sent < 2_000; sent++) {
        responses.add(follower.submit(delete(sent)));
      }
      threeNodes.replicators.get(leader).division().getRaftServer().close();
      for (; sent < 4_000; sent++) {
        responses.add(follower.submit(delete(sent)));
      }
      responses.forEach(CompletableFuture::join);
      CountingStateMachine machine = threeNodes.machines.get((leader + 1) % 3);
      assertEquals(4_000, machine.applications().size());
      assertEquals(4_000, machine.applications().stream().distinct().count());
    }
  }

  /// Otherwise a client would wait ten seconds, although another node may know the leader.
  @Test
  void aNodeThatFindsNoLeaderAfterStartupRejectsCommandsImmediately() throws Exception {
    try (TestCluster cluster = new TestCluster(directory, ConsensusOptions.Limits.DEFAULT)) {
      cluster.form("n1~x", "n2~x");
      cluster.stop();
      RatisReplicator replicator = cluster.node("n1~x").start(false);
      Exception write =
          assertThrows(CompletionException.class, () -> replicator.submit(delete(1)).join());
      Exception read =
          assertThrows(
              CompletionException.class,
              () -> replicator.readable(Consistency.LINEARIZABLE).join());
      assertTrue(
          write
              .getMessage()
              .contains("UNAVAILABLE: this node has just started and has not found the leader yet"),
          write::getMessage);
      assertInstanceOf(ProblemException.class, read.getCause());
    }
  }

  @Test
  void noNodeLogsACommandWhoseClientHasGone() {
    try (ThreeNodeCluster threeNodes = new ThreeNodeCluster(directory)) {
      for (RatisReplicator replicator : threeNodes.replicators) {
        var dropped =
            ScopedValue.where(WaitingClient.CURRENT, () -> () -> true)
                .call(() -> replicator.submit(delete(1)));
        Exception refusal = assertThrows(CompletionException.class, dropped::join);
        assertTrue(refusal.getMessage().contains("had no effect"), refusal::getMessage);
      }
      threeNodes.replicators.getFirst().submit(delete(2)).join();
      assertEquals(1, threeNodes.machines.getFirst().deleted().size());
    }
  }

  /// Otherwise each client would wait ten seconds, although the other nodes may have a leader.
  @Test
  void aNodeThatHasLostItsLeaderEndsItsRequestsAndRefusesNewOnesAtOnce() throws Exception {
    try (TestCluster cluster = new TestCluster(directory, ConsensusOptions.Limits.DEFAULT)) {
      cluster.form("n1~x", "n2~x");
      TestCluster.Node leader = cluster.leader();
      RatisReplicator follower =
          cluster.node(leader.self.id().equals("n1~x") ? "n2~x" : "n1~x").replicator();
      follower.submit(delete(1)).join();
      leader.crash();

      Exception waited = assertThrows(CompletionException.class, follower.submit(delete(2))::join);

      assertTrue(waited.getMessage().contains("this node has no leader; "), waited::getMessage);
      assertTrue(follower.submit(delete(3)).isCompletedExceptionally());
      assertTrue(follower.readable(Consistency.LINEARIZABLE).isCompletedExceptionally());
      assertTrue(follower.reached(1_000, Duration.ofMinutes(1)).isCompletedExceptionally());
    }
  }

  /// Otherwise a client would wait until the node has applied everything that it missed.
  @Test
  void aNodeThatIsFarBehindAfterStartupRejectsRequestsUntilItHasCaughtUp() throws Exception {
    try (TestCluster cluster = new TestCluster(directory, ConsensusOptions.Limits.DEFAULT)) {
      cluster.form("n1~x", "n2~x", "n3~x");
      TestCluster.Node node =
          cluster.nodes.values().stream().filter(each -> !each.leads()).findFirst().orElseThrow();
      node.stop();
      cluster.write(0, 100);
      RatisReplicator replicator;
      // The state machine can't apply anything while this lock is held.
      synchronized (node.machine.commands) {
        replicator = node.start(false);
        Await.within(TestCluster.WAIT_TIMEOUT)
            .untilValue(
                "the node rejects writes while it catches up",
                () -> failure(replicator.submit(delete(500))),
                it -> it.endsWith("is catching up with the leader"));
        assertEquals(
            "UNAVAILABLE: this node has just started and is catching up with the leader",
            failure(replicator.readable(Consistency.LINEARIZABLE)));
      }
      cluster.awaitWritten(node.self.id(), 100);
      replicator.submit(delete(100)).join();
      assertFalse(node.machine.applications().contains(delete(500)));
    }
  }

  private static String failure(CompletableFuture<?> response) {
    return String.valueOf(
        assertThrows(CompletionException.class, response::join).getCause().getMessage());
  }

  @Test
  void theStoredConfigurationHasThePortsOfAllMembers() throws Exception {
    TestCluster cluster;
    try (ThreeNodeCluster threeNodes = new ThreeNodeCluster(directory)) {
      cluster = threeNodes.cluster;
      threeNodes.replicators.forEach(replicator -> replicator.submit(delete(1)).join());
    }
    for (TestCluster.Node node : cluster.nodes.values()) {
      Map<String, Integer> ports = StoredMembers.of(node.raft(), cluster.clusterId).ports();
      assertEquals(cluster.nodes.keySet(), ports.keySet());
      assertTrue(node.self.raftAddress().endsWith(":" + ports.get(node.self.id())));
    }
    assertEquals(Map.of(), StoredMembers.of(directory, cluster.clusterId).ports());
  }

  @Test
  void aLaggingFollowerReportsItsLag() throws Exception {
    try (ThreeNodeCluster threeNodes = new ThreeNodeCluster(directory)) {
      RatisReplicator follower = threeNodes.follower();
      ClusterView before = follower.view();
      long committed = before.commitIndex() + 1_000;
      byte[] pulse =
          PeerMessages.write(
              new PeerMessages.Pulse(
                  threeNodes.cluster.clusterId.toString(),
                  before.term(),
                  "n1~x",
                  "http-n1~x",
                  PeerMessages.Content.NONE,
                  Instant.EPOCH,
                  Instant.EPOCH,
                  committed,
                  PeerMessages.Formats.UNREPORTED,
                  0,
                  PeerMessages.Room.UNKNOWN,
                  Map.of()));
      follower.linkHandler().respond(PeerLink.Topic.PULSE, pulse).join();
      assertEquals(committed, follower.view().commitIndex());
      assertTrue(follower.view().appliedIndex() < committed);
    }
  }

  @Test
  void aPartitionedLeaderServesNoReadsAndStopsDeliveringWhenItsFenceWindowEnds() throws Exception {
    try (ThreeNodeCluster threeNodes = new ThreeNodeCluster(directory)) {
      threeNodes.follower();
      RatisReplicator leader = threeNodes.replicators.get(threeNodes.leader());
      Await.SHORT.until("the leader may deliver", leader::mayDeliver);
      threeNodes.cut();
      CompletableFuture<Long> read = leader.readable(Consistency.LINEARIZABLE);
      Await.SHORT.until("the fence window ends", () -> !leader.mayDeliver());
      assertTrue(read.isCompletedExceptionally() || !read.isDone());
      assertTrue(leader.view().leads(), "Ratis still reaches the others");
      threeNodes.restore();
      Await.SHORT.until("the leader may deliver again", leader::mayDeliver);
      assertFalse(threeNodes.follower().mayDeliver());
    }
  }
}
