package io.scheduleddb.scheduler;

import static io.scheduleddb.scheduler.Simulation.in;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.NamespaceCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.namespace.Quota;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Purging successful history under disk pressure, on SQLite.
class EarlyPurgeTest {
  private static final Duration TWO_MINUTES = Duration.ofMinutes(2);
  private static final NamespaceName TEAM = new NamespaceName("team");

  @TempDir private Path directory;
  private Simulation simulation;

  @BeforeEach
  void start() {
    simulation = new Simulation(directory, 1);
  }

  @AfterEach
  void stop() {
    simulation.close();
  }

  private boolean exists(String id) {
    return simulation.store().reader().job(new JobId(id)) != null;
  }

  @Test
  void purgesSuccessesOnlyUnderPressureAndKeepsEverythingElse() {
    simulation.apply(JobSamples.once("done", in(5)));
    simulation.apply(JobSamples.once("cancelled", in(5)));
    simulation.apply(new JobCommand.CancelJob(new JobId("cancelled"), null, List.of(), List.of()));
    simulation.apply(JobSamples.once("recent", in(110)));
    simulation.advance(TWO_MINUTES);
    assertTrue(exists("done"));

    simulation.diskPressure = true;
    simulation.advance(Duration.ofSeconds(10));
    assertFalse(exists("done"));
    assertEquals(List.of(Outcome.CANCELLED), simulation.outcomes("cancelled"));
    assertEquals(List.of(Outcome.COMPLETED), simulation.outcomes("recent"));
  }

  @Test
  void startsWithTheLargestNamespace() {
    simulation.apply(new NamespaceCommand.PutNamespace(TEAM, Quota.NONE));
    simulation.apply(JobSamples.once("older", in(1)));
    simulation.apply(JobSamples.once("team/a", in(5)));
    simulation.apply(JobSamples.once("team/b", in(5)));
    simulation.advance(TWO_MINUTES);
    simulation.diskPressure = true;
    for (int i = 0; i < 200 && exists("team/a") && exists("older"); i++) {
      simulation.advance(Duration.ofMillis(50));
    }
    assertFalse(exists("team/a"));
    assertTrue(exists("older"));
  }

  @Test
  void purgesANamespaceAtItsByteQuotaWithoutDiskPressure() {
    simulation.apply(new NamespaceCommand.PutNamespace(TEAM, Quota.NONE));
    simulation.apply(JobSamples.once("team/a", in(5)));
    simulation.apply(JobSamples.once("other", in(5)));
    simulation.apply(new NamespaceCommand.PutNamespace(TEAM, new Quota(0, null, null, 0, 1)));
    simulation.advance(TWO_MINUTES);
    assertFalse(exists("team/a"));
    assertTrue(exists("other"));
  }

  @Test
  void theIdOfAPurgedJobStaysTakenUntilItIsDeletedOrItsRetentionEnds() {
    simulation.diskPressure = true;
    simulation.apply(JobSamples.once("a", in(5)));
    simulation.apply(JobSamples.once("b", in(5)));
    simulation.advance(TWO_MINUTES);

    Reply again = simulation.apply(JobSamples.once("a", in(5)));
    assertEquals(
        Problem.Kind.CONFLICT, assertInstanceOf(Reply.Refused.class, again).problem().kind());
    assertInstanceOf(
        Reply.Deleted.class, simulation.apply(new JobCommand.DeleteJob(new JobId("a"))));
    assertInstanceOf(Reply.Stored.class, simulation.apply(JobSamples.once("a", in(5))));

    assertNotNull(simulation.store().reader().earlyPurge().purgedThrough(new JobId("b")));
    simulation.sleep(Duration.ofDays(30));
    simulation.advance(TWO_MINUTES);
    assertNull(simulation.store().reader().earlyPurge().purgedThrough(new JobId("b")));
  }

  @Test
  void aClusterThatStoredJobsBeforeItsUpgradePurgesByDefault() {
    // The state after entries of an older format: a used job number, and no new-cluster mark.
    simulation.store().write(writer -> writer.nextNumber(NamespaceName.DEFAULT));
    simulation.diskPressure = true;
    simulation.apply(JobSamples.once("done", in(5)));
    simulation.advance(TWO_MINUTES);
    assertFalse(simulation.store().reader().earlyPurge().isNewCluster());
    assertNull(simulation.store().reader().job(new JobId("done")));
  }
}
