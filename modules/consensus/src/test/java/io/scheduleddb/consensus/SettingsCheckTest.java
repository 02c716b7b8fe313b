package io.scheduleddb.consensus;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.log.CalendarCommand;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.CredentialCommand;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.NamespaceCommand;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.log.SettingsCheck;
import io.scheduleddb.testkit.cluster.Await;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Checks which commands the leader refuses because their node knew outdated settings.
@Timeout(90)
@Tag("extended")
final class SettingsCheckTest {
  private static final Command WRITE = new JobCommand.DeleteJob(new JobId("a"));
  private static final Command REVOCATION = new CredentialCommand.DeleteKey("key");

  @TempDir Path directory;

  @Test
  void aCheckFailsOnlyIfSettingsHaveChangedSinceItBegan() {
    try (ThreeNodeCluster nodes = new ThreeNodeCluster(directory)) {
      RatisReplicator follower = nodes.follower();
      RatisReplicator leader = nodes.replicators.get(nodes.leader());
      List<Command> changes =
          List.of(
              REVOCATION,
              new CredentialCommand.DeleteSecret("secret"),
              new QueueCommand.DeleteQueue("queue"),
              new CalendarCommand.DeleteCalendar("calendar"),
              new NamespaceCommand.DeleteNamespace(new NamespaceName("team"), true));
      for (RatisReplicator node : List.of(follower, leader)) {
        for (Command change : changes) {
          SettingsCheck outdated = begin(node);
          leader.submit(change).join();
          assertRefused(outdated, node);
        }
        SettingsCheck current = begin(node);
        leader.submit(WRITE).join();
        leader.submit(new CredentialCommand.NoteKeyUse("key", Instant.EPOCH)).join();
        current.submit(WRITE, node::submit).join();
        assertTrue(current.hasPassed());

        // The request has been authorized, so its further commands aren't checked.
        leader.submit(REVOCATION).join();
        current.submit(WRITE, node::submit).join();
      }
    }
  }

  @Test
  void aNewLeaderRefusesACheckFromBeforeItsPredecessorsChange() {
    try (ThreeNodeCluster nodes = new ThreeNodeCluster(directory)) {
      RatisReplicator follower = nodes.follower();
      RatisReplicator leader = nodes.replicators.get(nodes.leader());
      SettingsCheck outdated = begin(follower);
      leader.submit(REVOCATION).join();
      leader.close();
      Await.LONG.until("the next leader commits", () -> commits(follower));
      assertRefused(outdated, follower);
      begin(follower).submit(WRITE, follower::submit).join();
    }
  }

  private static boolean commits(RatisReplicator node) {
    return node.submit(WRITE).handle((_, failure) -> failure == null).join();
  }

  private static SettingsCheck begin(RatisReplicator node) {
    Await.SHORT.until(
        "the log has the newest format", () -> commits(node) && node.beginSettingsCheck() != null);
    node.readable(Consistency.LINEARIZABLE).join();
    return requireNonNull(node.beginSettingsCheck());
  }

  private static void assertRefused(SettingsCheck check, RatisReplicator node) {
    Throwable refusal =
        assertThrows(CompletionException.class, check.submit(WRITE, node::submit)::join).getCause();
    assertEquals(
        Problem.Kind.CONFLICT, assertInstanceOf(ProblemException.class, refusal).problem().kind());
    assertFalse(check.hasPassed());
  }
}
