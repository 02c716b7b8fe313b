package io.scheduleddb.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.job.DeclarationState;
import io.scheduleddb.api.job.Declarations;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.LogFormat;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.api.log.NamespaceCommand;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.namespace.Quota;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.scheduler.restore.BackupRestorer;
import io.scheduleddb.storage.SqliteJobStore;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What purging leaves of a declaration, on SQLite.
class DeclarationMarkerTest {
  private static final NamespaceName TEAM = new NamespaceName("team");
  private static final Duration TWO_MINUTES = Duration.ofMinutes(2);

  private Simulation simulation;

  @BeforeEach
  void start(@TempDir Path directory) {
    simulation = new Simulation(directory, 1);
  }

  @AfterEach
  void stop() {
    simulation.close();
  }

  private static JobDraft once(String id, int second) {
    JobValues job =
        new JobValues().set(JobSchema.ID, id).set(JobSchema.TIMESTAMP, Simulation.in(second));
    return new JobDraft(job, id, null, NamespaceName.of(id));
  }

  private Job put(JobDraft draft) {
    return simulation.ask(jobs -> jobs.replace(draft, Precondition.none())).job();
  }

  private @Nullable Job job(String id) {
    return simulation.store().reader().job(new JobId(id));
  }

  private void limit(int jobs, long bytes) {
    simulation.apply(
        new NamespaceCommand.PutNamespace(TEAM, new Quota(jobs, null, null, 0, bytes)));
  }

  private void passRetention() {
    simulation.advance(TWO_MINUTES);
    simulation.sleep(Duration.ofDays(31));
    simulation.advance(TWO_MINUTES);
  }

  @ParameterizedTest
  @ValueSource(strings = {"retention", "disk", "max_bytes", "max_jobs"})
  void everyPurgeLeavesAMarkerOnlyForADeclaration(String cause) {
    limit(2, 0);
    JobDraft declared = once("team/declared", 5).asDeclaration();
    put(declared);
    put(once("team/ordinary", 5));
    simulation.advance(TWO_MINUTES);
    switch (cause) {
      case "disk" -> simulation.diskPressure = true;
      case "max_bytes" -> limit(2, 1);
      case "max_jobs" -> List.of("team/a", "team/b").forEach(id -> put(once(id, 9_000)));
      default -> passRetention();
    }
    simulation.advance(TWO_MINUTES);

    assertNull(job("team/ordinary"));
    assertEquals(List.of(), simulation.outcomes("team/declared"));
    assertEquals(0, simulation.store().reader().counts().get(JobStatus.COMPLETED));
    passRetention();
    assertTrue(put(declared).isDeclarationMarker());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aRestoreKeepsAMarker(boolean hasRanUntil, @TempDir Path restored) {
    JobDraft declared = once("declared", 5).asDeclaration();
    put(declared);
    passRetention();
    Job marker = simulation.job("declared");
    Instant now = simulation.now().plusSeconds(60);
    simulation.store().copyTo(restored.resolve("scheduled.db"));
    simulation.close();
    LogPosition held;
    try (SqliteJobStore store = TestStores.open(restored.resolve("scheduled.db"))) {
      var options =
          Simulation.options("node-1", new Simulation.Limits(Duration.ofSeconds(10), 8, 8));
      new BackupRestorer(options, store, new LogPosition(9, 1_000_000), now)
          .run(hasRanUntil ? now : null);
      held = store.applied();
    }
    simulation = Simulation.resumed(restored, held, now);

    assertEquals(marker, job("declared"));
    assertTrue(put(declared).isDeclarationMarker());
    simulation.advance(TWO_MINUTES);
    assertEquals(List.of(), simulation.outcomes("declared"));
  }

  @Test
  void aMarkerTakesBytesUntilItIsDeletedAndNeedsRoomToRunAgain() {
    limit(1, 0);
    put(once("team/a", 5).asDeclaration());
    passRetention();
    put(once("team/b", 9_000_000));

    assertEquals(
        Problem.Code.MAX_JOBS_REACHED,
        assertThrows(ProblemException.class, () -> put(once("team/a", 9_000_000)))
            .problem()
            .code());
    assertTrue(put(once("team/old", 5).asDeclaration()).isDeclarationMarker());
    simulation.apply(new JobCommand.DeleteJob(new JobId("team/b")));
    assertEquals(DeclarationState.DECLARED, put(once("team/a", 9_000_000)).declaration());
    assertEquals(1, simulation.store().reader().counts().get(JobStatus.PENDING));

    simulation.apply(new JobCommand.DeleteJob(new JobId("team/a")));
    assertTrue(simulation.store().reader().namespaces().usage(TEAM).total() > 0);
    simulation.apply(new NamespaceCommand.DeleteNamespace(TEAM, false));
    assertNull(job("team/old"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aJobThatWasPurgedWithoutAMarkerRunsNeitherItselfNorItsDependentAgain(boolean isEarly) {
    simulation.format = LogFormat.VERSION_1_3;
    simulation.diskPressure = isEarly;
    JobDraft first = once("first", 5).asDeclaration();
    JobDraft second =
        once("second", 0)
            .with(JobSchema.TIMESTAMP, null)
            .with(JobSchema.AFTER, List.of("first"))
            .with(JobSchema.DELAY, Duration.ofDays(20));
    put(first);
    put(second);
    simulation.advance(TWO_MINUTES);
    if (!isEarly) {
      passRetention();
    }
    assertNull(job("first"));
    simulation.format = LogFormat.NEWEST;
    limit(0, 0);

    assertTrue(Declarations.wasCreatedEnded(put(first)));
    assertEquals(job("second"), put(second));
  }

  @Test
  void aPutThatIsRepeatedAfterTheRetentionDoesNotRunAgain() {
    JobDraft welcome = once("welcome", 5);
    put(welcome);
    passRetention();
    assertNull(job("welcome"));

    for (int start = 0; start < 2; start++) {
      assertTrue(Declarations.wasCreatedEnded(put(welcome)));
      simulation.advance(TWO_MINUTES);
      assertEquals(List.of(), simulation.outcomes("welcome"));
      passRetention();
    }
  }

  @Test
  void aLatePutRunsWithinTheRetentionOrItsOwnMaximumAge() {
    passRetention();
    put(once("recent", 2 * 86_400));
    put(once("imported", 5).with(JobSchema.MISFIRE_MAX_AGE, Duration.ofDays(365)));
    simulation.advance(TWO_MINUTES);

    assertEquals(Outcome.COMPLETED, simulation.job("recent").lastOutcome());
    assertEquals(Outcome.COMPLETED, simulation.job("imported").lastOutcome());
  }

  @Test
  void markersAreLeftOnlyAfterARollingUpgrade() {
    simulation.format = LogFormat.VERSION_1_3;
    cancelSchedule("before");
    passRetention();
    assertNull(job("before"));

    String generated = "0190a1b2-0000-7000-8000-000000000001";
    cancelSchedule(generated);
    cancelSchedule("after");
    simulation.format = LogFormat.NEWEST;
    passRetention();
    assertNull(job(generated));
    assertTrue(Objects.requireNonNull(job("after")).isDeclarationMarker());
  }

  private void cancelSchedule(String id) {
    put(once(id, 0).with(JobSchema.TIMESTAMP, null).with(JobSchema.CRON_EXPRESSION, "0 9 * * *"));
    simulation.apply(new JobCommand.CancelJob(new JobId(id), null, List.of()));
  }
}
