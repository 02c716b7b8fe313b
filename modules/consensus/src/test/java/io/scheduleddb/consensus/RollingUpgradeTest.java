package io.scheduleddb.consensus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.IdempotencyKey;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.LogFormat;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.consensus.config.ConsensusOptions;
import io.scheduleddb.consensus.leadership.FormatNegotiation;
import io.scheduleddb.testkit.cluster.Await;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Tests three nodes, some of which act like a version that doesn't report its log format.
@Timeout(90)
@Tag("extended")
class RollingUpgradeTest {
  private static final Command COMMAND = new JobCommand.UseKey(new IdempotencyKey("k", "f"));

  @TempDir Path directory;

  private static String refusal(TestCluster.Node node) {
    try {
      return node.replicator().submit(COMMAND).join().toString();
    } catch (CompletionException e) {
      return ((ProblemException) e.getCause()).problem().detail();
    }
  }

  @Test
  void aSilentMemberDoesNotLowerTheFormatBelowThatOfRelease15() {
    FormatNegotiation formats = new FormatNegotiation(() -> List.of("n2~x"));
    formats.observe(LogFormat.VERSION_1_4);
    assertEquals(LogFormat.VERSION_1_5, formats.next());
  }

  @Test
  void aCommandIsNotForwardedToALeaderThatWouldIgnoreAField() {
    try (TestCluster cluster = new TestCluster(directory, ConsensusOptions.Limits.DEFAULT)) {
      cluster.link.age("http-n1~x");
      cluster.form("n1~x", "n2~x", "n3~x");
      assertEquals("n1~x", cluster.leader().self.id());
      Await.SHORT.untilValue(
          "the follower refuses the command",
          () -> refusal(cluster.node("n2~x")),
          it -> it.startsWith("n1 runs a version"));
    }
  }

  @Test
  void aNodeThatCanNotReadTheLogDoesNotBecomeAMember() {
    try (TestCluster cluster = new TestCluster(directory, ConsensusOptions.Limits.DEFAULT)) {
      cluster.form("n1~x");
      assertEquals(new Reply.Done(), cluster.leader().replicator().submit(COMMAND).join());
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
