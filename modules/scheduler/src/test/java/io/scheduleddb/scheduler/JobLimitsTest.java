package io.scheduleddb.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.log.HistoryCommand;
import io.scheduleddb.api.log.LogFormat;
import io.scheduleddb.api.log.NamespaceCommand;
import io.scheduleddb.api.namespace.Quota;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.scheduler.config.AuditSummaries;
import io.scheduleddb.scheduler.config.EarlyPurge;
import io.scheduleddb.testkit.simulation.SimulatedCallSender.Response;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Finished jobs make room at `QUEUE_JOB_LIMIT` and `max_jobs`.
@Tag("extended")
class JobLimitsTest {
  @TempDir private Path directory;
  private Simulation simulation;
  private JobStore.Reader store;

  @BeforeEach
  void start() {
    simulation = new Simulation(directory, 1);
    store = simulation.store().reader();
  }

  @AfterEach
  void stop() {
    simulation.close();
  }

  private boolean exists(String id) {
    return store.job(new JobId(id)) != null;
  }

  private JobDraft draft(String id) {
    return JobSamples.draft(id, simulation.now().plusSeconds(1));
  }

  private void run(String prefix, int count) {
    IntStream.range(0, count).forEach(i -> simulation.ask(jobs -> jobs.create(draft(prefix + i))));
    simulation.advance(Duration.ofSeconds(80));
  }

  private long jobs() {
    return store.counts().values().stream().mapToLong(Long::longValue).sum();
  }

  private void limitNamespace(long maxJobs) {
    simulation.apply(
        new NamespaceCommand.PutNamespace(
            NamespaceName.DEFAULT, new Quota(maxJobs, null, null, 0, 0)));
  }

  private Problem refusal(List<JobDraft> batch) {
    return assertThrows(
            ProblemException.class, () -> simulation.ask(jobs -> jobs.createAll(batch, null)))
        .problem();
  }

  @Test
  void theOldestCompletedJobsMakeRoomAtTheLimitOfAnUpgradedCluster() {
    simulation.format = LogFormat.VERSION_1_2;
    simulation.restart(20, EarlyPurge.AUTO, AuditSummaries.AUTO);
    simulation.apply(JobSamples.every("recurring", Duration.ofSeconds(30), Simulation.in(1)));
    run("old", 2);
    simulation.format = LogFormat.NEWEST;
    run("new", 17);
    assertEquals(18, jobs());
    assertFalse(exists("old0") || exists("old1"));
    assertEquals(Simulation.in(31), simulation.history("recurring").getFirst().due());
    assertEquals(
        Problem.Code.JOB_PURGED,
        assertThrows(
                ProblemException.class, () -> simulation.ask(jobs -> jobs.create(draft("old0"))))
            .problem()
            .code());
  }

  @Test
  void completedJobsMakeRoomAtMaxJobs() {
    limitNamespace(10);
    run("a", 10);
    run("b", 1);
    assertEquals(9, jobs());
  }

  @Test
  void aRefusedBatchGetsTheRoomThatItNeeds() {
    limitNamespace(20);
    run("a", 18);
    List<JobDraft> batch = IntStream.range(0, 12).mapToObj(i -> draft("b" + i)).toList();
    assertEquals(Problem.Code.MAX_JOBS_REACHED, refusal(batch).code());
    simulation.advance(Duration.ofSeconds(1));
    assertEquals(8, jobs());
    assertEquals(12, simulation.ask(jobs -> jobs.createAll(batch, null)).size());
  }

  @Test
  void aBatchThatTheClusterRefusesGetsRoomThroughTheLog() {
    simulation.restart(20, EarlyPurge.AUTO, AuditSummaries.AUTO);
    run("a", 18);
    List<JobDraft> batch = IntStream.range(0, 12).mapToObj(i -> draft("b" + i)).toList();
    assertEquals(Problem.Kind.CAPACITY, refusal(batch).kind());
    simulation.advance(Duration.ofSeconds(2));
    assertEquals(8, jobs());
    // This is all that the leader sees of a follower's refusal.
    simulation.apply(new HistoryCommand.RequestRoom(15));
    simulation.advance(Duration.ofSeconds(2));
    assertEquals(5, jobs());
  }

  @Test
  void aBatchThatCanNeverFitCostsNoHistory() {
    simulation.restart(10, EarlyPurge.AUTO, AuditSummaries.AUTO);
    run("a", 9);
    refusal(IntStream.range(0, 11).mapToObj(i -> draft("b" + i)).toList());
    simulation.advance(Duration.ofSeconds(10));
    assertEquals(9, jobs());
  }

  @Test
  void failedJobsMakeNoRoom() {
    simulation.restart(3, EarlyPurge.AUTO, AuditSummaries.AUTO);
    simulation.receiver = _ -> new Response(400, Duration.ofMillis(1));
    run("a", 3);
    assertEquals(
        "limit: 3 jobs, current: 3; 0 are unfinished, 0 completed, 0 cancelled and 3 failed; delete jobs or raise QUEUE_JOB_LIMIT",
        refusal(List.of(draft("b"))).detail());
  }

  @Test
  void withoutEarlyPurgingTheRefusalNamesTheSetting() {
    simulation.restart(3, EarlyPurge.OFF, AuditSummaries.AUTO);
    run("a", 3);
    assertTrue(refusal(List.of(draft("b"))).detail().contains("set EARLY_HISTORY_PURGE=on"));
  }
}
