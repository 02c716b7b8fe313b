package io.scheduleddb.consensus;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.cluster.PeerLink;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.consensus.codec.PeerMessages;
import io.scheduleddb.consensus.leadership.CommitDelay;
import io.scheduleddb.testkit.cluster.Await;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import org.apache.ratis.server.RaftServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Checks when followers learn of commits, and who confirms the leader for their reads.
@Timeout(90)
@Tag("extended")
final class CommitNotificationTest {
  private static final Command COMMAND = new JobCommand.DeleteJob(new JobId("a"));

  @TempDir Path directory;

  @Test
  void onlyAFollowerOnWhichNothingWaitsLearnsOfACommitLater() {
    try (ThreeNodeCluster nodes = new ThreeNodeCluster(directory)) {
      RatisReplicator follower = nodes.follower();
      RatisReplicator leader = nodes.replicators.get(nodes.leader());
      Runnable writeAndWatch =
          () -> {
            long index = write(leader);
            Await.SHORT.until("the follower applies", () -> applied(follower) >= index);
          };
      Await.SHORT.until("a commit is delayed", () -> !isPrompt(writeAndWatch));
      assertPrompt("a forwarded command", () -> follower.submit(COMMAND).join());
      assertPrompt(
          "a read",
          () -> {
            long index = write(leader);
            assertTrue(follower.readable(Consistency.LINEARIZABLE).join() >= index);
          });
      assertPrompt(
          "a wait for an index",
          () -> follower.reached(write(leader), TestCluster.WAIT_TIMEOUT).join());
      nodes.machines.forEach(machine -> machine.hasUrgentEffects = true);
      assertPrompt("an urgent effect", writeAndWatch);
      nodes.machines.forEach(machine -> machine.hasUrgentEffects = false);
      CompletableFuture<Boolean> wait = new CompletableFuture<>();
      follower.expedite(wait);
      assertPrompt("an announced wait", writeAndWatch);
      wait.complete(true);
    }
  }

  @Test
  void aFollowersReadConfirmsTheLeaderOfThreeVoters() throws Exception {
    try (ThreeNodeCluster nodes = new ThreeNodeCluster(directory)) {
      RatisReplicator follower = nodes.follower();
      TestCluster.Node leader = nodes.cluster.leader();
      long index = write(leader.replicator());
      nodes.cut();
      nodes.cluster.link.restore(leader.self.httpAddress());
      assertTrue(follower.readable(Consistency.LINEARIZABLE).get() >= index);

      var unconfirmed = leader.replicator().readable(Consistency.LINEARIZABLE);
      assertThrows(TimeoutException.class, () -> unconfirmed.get(200, TimeUnit.MILLISECONDS));
      assertTrue(isAnsweredWithoutPoll(nodes, follower, 0));
      assertFalse(isAnsweredWithoutPoll(nodes, follower, 1), "a member in another term");
      assertFalse(isAnsweredWithoutPoll(nodes, leader.replicator(), 0), "the leader itself");
      nodes.restore();
    }
  }

  private static boolean isAnsweredWithoutPoll(
      ThreeNodeCluster nodes, RatisReplicator sender, int termsAhead) {
    RaftServer.Division division = sender.division();
    PeerMessages.Read read =
        new PeerMessages.Read(
            division.getGroup().getGroupId().getUuid().toString(),
            false,
            0,
            division.getId().toString(),
            division.getInfo().getCurrentTerm() + termsAhead);
    PeerLink.Handler leader = nodes.cluster.leader().replicator().linkHandler();
    return leader.respond(PeerLink.Topic.READ, PeerMessages.write(read)).state()
        == Future.State.SUCCESS;
  }

  private static long write(RatisReplicator leader) {
    leader.submit(COMMAND).join();
    return applied(leader);
  }

  private static long applied(RatisReplicator node) {
    return node.readable(Consistency.LOCAL).join();
  }

  /// Allows many tries, because a busy machine can slow down any of them.
  private static void assertPrompt(String cause, Runnable action) {
    Await.SHORT.until(
        cause + " avoids the delay", () -> IntStream.range(0, 3).allMatch(_ -> isPrompt(action)));
  }

  private static boolean isPrompt(Runnable action) {
    long start = System.nanoTime();
    action.run();
    return System.nanoTime() - start < CommitDelay.MAX.toNanos() / 2;
  }
}
