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
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.consensus.codec.PeerMessages;
import io.scheduleddb.consensus.config.ConsensusOptions;
import io.scheduleddb.testkit.cluster.Await;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(90)
class TrioTest {
  @TempDir Path directory;

  private static Command delete(int number) {
    return new JobCommand.DeleteJob(new JobId("j" + number));
  }

  @Test
  void anyNodeAcceptsACommandAndRespondsAfterApplyingIt() throws Exception {
    try (Trio trio = new Trio(directory)) {
      for (int i = 0; i < 3; i++) {
        assertEquals(new Reply.Done(), trio.nodes.get(i).submit(delete(i)).join());
        assertTrue(trio.machines.get(i).applications().contains(delete(i)));
      }
      for (int i = 0; i < 3; i++) {
        long index = trio.nodes.get(i).readable(Consistency.LINEARIZABLE).join();
        assertTrue(trio.machines.get(i).applications().size() == 3, "read at " + index);
      }
    }
  }

  @Test
  void aCommandThatCanNotBeWrittenIsRefusedByAnyNode() throws Exception {
    try (Trio trio = new Trio(directory)) {
      Command half = new JobCommand.CancelJob(new JobId("a"), "\ud83d", List.of(), List.of());
      for (RatisReplicator node : trio.nodes) {
        CompletableFuture<Reply> good = node.submit(delete(1));
        CompletableFuture<Reply> bad = node.submit(half);
        Exception failure = assertThrows(CompletionException.class, bad::join);
        assertInstanceOf(IllegalStateException.class, failure.getCause());
        assertEquals(new Reply.Done(), good.join());
        assertEquals(new Reply.Done(), node.submit(delete(2)).join());
      }
      trio.company.seats.values().forEach(seat -> assertFalse(seat.failed.isDone()));
    }
  }

  @Test
  void aCommandInFlightSurvivesAFailoverAndIsAppliedOnce() throws Exception {
    try (Trio trio = new Trio(directory)) {
      List<CompletableFuture<Reply>> responses = new ArrayList<>();
      RatisReplicator follower = trio.follower();
      int leader = trio.leader();
      int sent = 0;
      for (; sent < 2_000; sent++) {
        responses.add(follower.submit(delete(sent)));
      }
      trio.nodes.get(leader).division().getRaftServer().close();
      for (; sent < 4_000; sent++) {
        responses.add(follower.submit(delete(sent)));
      }
      responses.forEach(CompletableFuture::join);
      CountingStateMachine machine = trio.machines.get((leader + 1) % 3);
      assertEquals(4_000, machine.applications().size());
      assertEquals(4_000, machine.applications().stream().distinct().count());
    }
  }

  /// Otherwise a client would wait ten seconds, although another node may know the leader.
  @Test
  void aNodeThatFindsNoLeaderAfterStartupRejectsCommandsImmediately() throws Exception {
    try (Company company = new Company(directory, ConsensusOptions.Limits.DEFAULT)) {
      company.form("n1~x", "n2~x");
      company.stop();
      RatisReplicator node = company.seat("n1~x").start(false, false);
      Exception write =
          assertThrows(CompletionException.class, () -> node.submit(delete(1)).join());
      Exception read =
          assertThrows(
              CompletionException.class, () -> node.readable(Consistency.LINEARIZABLE).join());
      assertEquals(
          "UNAVAILABLE: this node has just started and has not found the leader yet",
          write.getCause().getMessage());
      assertInstanceOf(ProblemException.class, read.getCause());
    }
  }

  /// Otherwise a client would wait until the node has applied everything that it missed.
  @Test
  void aNodeThatIsFarBehindAfterStartupRejectsRequestsUntilItHasCaughtUp() throws Exception {
    try (Company company = new Company(directory, ConsensusOptions.Limits.DEFAULT)) {
      company.form("n1~x", "n2~x", "n3~x");
      Company.Seat seat =
          company.seats.values().stream().filter(each -> !each.leads()).findFirst().orElseThrow();
      seat.stop();
      company.write(0, 100);
      RatisReplicator node;
      // The state machine can't apply anything while this lock is held.
      synchronized (seat.machine.commands) {
        node = seat.start(false, false);
        Await.until(
            Company.WAIT_TIMEOUT,
            () -> failure(node.submit(delete(500))).endsWith("is catching up with the leader"),
            () -> "no rejection");
        assertEquals(
            "UNAVAILABLE: this node has just started and is catching up with the leader",
            failure(node.readable(Consistency.LINEARIZABLE)));
      }
      company.awaitWritten(seat.self.id(), 100);
      node.submit(delete(100)).join();
      assertFalse(seat.machine.applications().contains(delete(500)));
    }
  }

  private static String failure(CompletableFuture<?> response) {
    return String.valueOf(
        assertThrows(CompletionException.class, response::join).getCause().getMessage());
  }

  @Test
  void theStoredConfigurationHasThePortsOfAllMembers() throws Exception {
    Company company;
    try (Trio trio = new Trio(directory)) {
      company = trio.company;
      trio.nodes.forEach(node -> node.submit(delete(1)).join());
    }
    for (Company.Seat seat : company.seats.values()) {
      Map<String, Integer> ports = StoredMembers.of(seat.raft(), company.cluster).ports();
      assertEquals(company.seats.keySet(), ports.keySet());
      assertTrue(seat.self.raftAddress().endsWith(":" + ports.get(seat.self.id())));
    }
    assertEquals(Map.of(), StoredMembers.of(directory, company.cluster).ports());
  }

  @Test
  void aLaggingFollowerReportsItsLag() throws Exception {
    try (Trio trio = new Trio(directory)) {
      RatisReplicator follower = trio.follower();
      ClusterView before = follower.view();
      long committed = before.commitIndex() + 1_000;
      byte[] pulse =
          PeerMessages.write(
              new PeerMessages.Pulse(
                  trio.company.cluster.toString(),
                  before.term(),
                  "n1~x",
                  "http-n1~x",
                  PeerMessages.Content.NONE,
                  Instant.EPOCH,
                  Instant.EPOCH,
                  committed,
                  PeerMessages.Formats.UNREPORTED));
      follower.linkHandler().respond(PeerLink.Topic.PULSE, pulse).join();
      assertEquals(committed, follower.view().commitIndex());
      assertTrue(follower.view().appliedIndex() < committed);
    }
  }

  @Test
  void aPartitionedLeaderServesNoReadsAndStopsDeliveringWhenItsLeaseEnds() throws Exception {
    try (Trio trio = new Trio(directory)) {
      trio.follower();
      RatisReplicator leader = trio.nodes.get(trio.leader());
      TestNodes.await(leader::mayDeliver);
      trio.cut();
      CompletableFuture<Long> read = leader.readable(Consistency.LINEARIZABLE);
      TestNodes.await(() -> !leader.mayDeliver());
      assertTrue(read.isCompletedExceptionally() || !read.isDone());
      assertTrue(leader.view().leads(), "Ratis still reaches the others");
      trio.mend();
      TestNodes.await(leader::mayDeliver);
      assertFalse(trio.follower().mayDeliver());
    }
  }
}
