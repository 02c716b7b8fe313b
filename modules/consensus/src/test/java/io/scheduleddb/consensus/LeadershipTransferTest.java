package io.scheduleddb.consensus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.Membership;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.consensus.config.ConsensusOptions;
import io.scheduleddb.testkit.cluster.Await;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/// Tests leadership transfers in which the request to start an election fails, as it does while the
/// leader's channel to a restarted node is reconnecting.
@Timeout(90)
@Tag("extended")
class LeadershipTransferTest {
  private final AtomicInteger electionRequests = new AtomicInteger();

  /// How many of the first election requests fail.
  private volatile int failingRequests;

  private TestCluster cluster;
  private TestCluster.Node leader;
  private TestCluster.Node successor;
  private TestCluster.Node other;
  private Membership membership;

  @BeforeEach
  void formCluster(@TempDir Path directory) {
    cluster = new TestCluster(directory, ConsensusOptions.Limits.DEFAULT);
    cluster.form("n1~a", "n2~a", "n3~a");
    cluster.write(0, 1);
    cluster.nodes.keySet().forEach(id -> cluster.awaitWritten(id, 1));
    leader = cluster.leader();
    membership = leader.replicator().membership();
    List<TestCluster.Node> followers =
        cluster.nodes.values().stream().filter(each -> each != leader).toList();
    successor = followers.getFirst();
    other = followers.getLast();
    CodeInjectionForTesting.put(
        GrpcServicesImpl.GRPC_SEND_SERVER_REQUEST,
        (_, _, arguments) -> {
          if (arguments[0] instanceof StartLeaderElectionRequestProto
              && electionRequests.incrementAndGet() <= failingRequests) {
            throw Status.UNAVAILABLE.withDescription("connection refused").asRuntimeException();
          }
          return true;
        });
  }

  @AfterEach
  void stopCluster() {
    CodeInjectionForTesting.remove(GrpcServicesImpl.GRPC_SEND_SERVER_REQUEST);
    cluster.close();
  }

  @Test
  void aFailedElectionRequestIsRetried() {
    failingRequests = 2;
    transferTo(successor);
    assertSame(successor, cluster.leader());
  }

  @Test
  void aStoppingLeaderRetriesAFailedElectionRequest() {
    failingRequests = 1;
    leader.stop();
    assertTrue(electionRequests.get() > 1, "the request was not retried");
    cluster.write(1, 2);
  }

  @Test
  void aLeaderAcceptsWritesAndTransfersAfterATransferThatFailedImmediately() throws Exception {
    failingRequests = Integer.MAX_VALUE;
    ExecutorService original = replaceServerExecutor(new SameThreadExecutor());
    // The caller's timeout is longer, and a conflict isn't retried.
    Problem problem = assertThrows(ProblemException.class, () -> transferTo(successor)).problem();
    assertEquals(Problem.Kind.CONFLICT, problem.kind());
    assertTrue(problem.detail().matches(".*after 3000 ms.*connection refused"), problem.detail());
    replaceServerExecutor(original).shutdown();
    failingRequests = 0;

    assertInstanceOf(Reply.Done.class, submitToLeader().join());
    transferTo(successor);
    assertSame(successor, cluster.leader());
  }

  @Test
  void aTransferDelaysWritesAndExcludesOtherChanges() {
    failingRequests = Integer.MAX_VALUE;
    CompletableFuture<Void> first = inBackground(() -> transferTo(successor));
    awaitElectionRequests(1);
    CompletableFuture<Void> second = inBackground(() -> transferTo(successor));
    CompletableFuture<Reply> write = submitToLeader();
    assertUnavailable("is in progress", () -> transferTo(other));
    assertUnavailable(
        "is in progress", () -> membership.remove(other.self.id(), TestCluster.WAIT_TIMEOUT));
    awaitElectionRequests(electionRequests.get() + 3);
    assertFalse(write.isDone());

    failingRequests = 0;
    first.join();
    second.join();
    assertInstanceOf(Reply.Done.class, write.join());
    assertEquals(List.of("j0", "j1"), leader.machine.deleted());
  }

  @Test
  void aTransferIsRejectedOnAFollowerAndDuringAMembershipChange() {
    assertUnavailable(
        "not the leader",
        () ->
            other
                .replicator()
                .membership()
                .transfer(successor.self.id(), TestCluster.WAIT_TIMEOUT));

    // Ratis keeps trying to add the stopped node after the caller's timeout.
    TestCluster.Node stopped = cluster.node("n4~a");
    stopped.start(false);
    stopped.stop();
    assertUnavailable(
        "Timeout", () -> membership.add(stopped.self, true, null, Duration.ofMillis(1)));
    assertUnavailable("a membership change is in progress", () -> transferTo(successor));
    assertEquals(0, electionRequests.get());
  }

  private void transferTo(TestCluster.Node target) {
    membership.transfer(target.self.id(), TestCluster.WAIT_TIMEOUT);
  }

  private CompletableFuture<Reply> submitToLeader() {
    return leader.replicator().submit(new JobCommand.DeleteJob(new JobId("j1")));
  }

  private void awaitElectionRequests(int count) {
    Await.SHORT.untilValue(
        count + " election requests are sent", () -> electionRequests.get(), it -> it >= count);
  }

  private static CompletableFuture<Void> inBackground(Runnable task) {
    return CompletableFuture.runAsync(task, Thread::startVirtualThread);
  }

  private static void assertUnavailable(String reason, Executable call) {
    Problem problem = assertThrows(ProblemException.class, call).problem();
    assertEquals(Problem.Kind.UNAVAILABLE, problem.kind());
    assertTrue(problem.detail().contains(reason), problem.detail());
  }

  /// Replaces the executor on which Ratis' own transfer sends the election request, and returns the
  /// previous one. That transfer never ends if the request fails before the calling thread
  /// continues, and a [SameThreadExecutor] forces this order.
  private ExecutorService replaceServerExecutor(ExecutorService executor)
      throws ReflectiveOperationException {
    RaftServer.Division division = leader.replicator().division();
    Field field = division.getClass().getDeclaredField("serverExecutor");
    field.setAccessible(true);
    ExecutorService previous = (ExecutorService) field.get(division);
    field.set(division, executor);
    return previous;
  }

  private static final class SameThreadExecutor extends ScheduledThreadPoolExecutor {
    SameThreadExecutor() {
      super(0);
    }

    @Override
    public void execute(Runnable task) {
      task.run();
    }
  }
}
