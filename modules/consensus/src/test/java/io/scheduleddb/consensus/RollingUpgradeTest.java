package io.scheduleddb.consensus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.IdempotencyKey;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.consensus.config.ConsensusOptions;
import io.scheduleddb.testkit.cluster.Await;
import java.nio.file.Path;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Tests three nodes, some of which act like a version that doesn't report its log format.
@Timeout(90)
@Tag("extended")
class RollingUpgradeTest {
  private static final Command OLD = new JobCommand.DeleteJob(new JobId("a"));
  private static final Command NEW = new JobCommand.UseKey(new IdempotencyKey("k", "f"));

  @TempDir Path directory;

  private static Problem refusal(TestCluster.Node node, Command command) {
    var failure =
        assertThrows(CompletionException.class, () -> node.replicator().submit(command).join());
    return ((ProblemException) failure.getCause()).problem();
  }

  private TestCluster form(String older) {
    TestCluster cluster = new TestCluster(directory, ConsensusOptions.Limits.DEFAULT);
    cluster.link.age("http-" + older);
    cluster.form("n1~x", "n2~x", "n3~x");
    return cluster;
  }

  @Test
  void aNewCommandIsRejectedUntilEveryMemberIsUpgraded() {
    try (TestCluster cluster = form("n2~x")) {
      for (TestCluster.Node node : cluster.nodes.values()) {
        Problem problem = refusal(node, NEW);
        assertEquals(Problem.Kind.NOT_UPGRADED, problem.kind());
        assertTrue(problem.detail().startsWith("n2 runs a version"), problem.detail());
        assertEquals(new Reply.Done(), node.replicator().submit(OLD).join());
      }
      cluster
          .nodes
          .values()
          .forEach(node -> assertFalse(node.machine.applications().contains(NEW), node.self.id()));
      cluster.link.upgrade("http-n2~x");
      Await.SHORT.until(
          "the leader accepts a command in the new format", () -> isDone(cluster.leader(), NEW));
      cluster.node("n2~x").stop();
      assertEquals(new Reply.Done(), cluster.leader().replicator().submit(NEW).join());
    }
  }

  private static boolean isDone(TestCluster.Node node, Command command) {
    try {
      return node.replicator().submit(command).join() instanceof Reply.Done;
    } catch (CompletionException e) {
      return false;
    }
  }

  @Test
  void aCommandIsNotForwardedToALeaderThatWouldIgnoreAField() {
    try (TestCluster cluster = form("n1~x")) {
      assertEquals("n1~x", cluster.leader().self.id());
      Problem problem = refusal(cluster.node("n2~x"), NEW);
      assertEquals(Problem.Kind.NOT_UPGRADED, problem.kind());
      assertTrue(problem.detail().startsWith("n1 runs a version"), problem.detail());
      assertEquals(new Reply.Done(), cluster.node("n2~x").replicator().submit(OLD).join());
    }
  }

  @Test
  void aNodeThatCanNotReadTheLogDoesNotBecomeAMember() {
    try (TestCluster cluster = new TestCluster(directory, ConsensusOptions.Limits.DEFAULT)) {
      cluster.form("n1~x");
      assertEquals(new Reply.Done(), cluster.leader().replicator().submit(NEW).join());
      cluster.link.age("http-n2~x");
      cluster.node("n2~x").start(false);
      ProblemException refusal =
          assertThrows(ProblemException.class, () -> cluster.add("n2~x", null));
      assertEquals(Problem.Kind.CONFLICT, refusal.problem().kind());
      assertTrue(refusal.problem().detail().contains("upgrade it"), refusal.problem().detail());
      assertEquals(1, cluster.members().size());
    }
  }
}
