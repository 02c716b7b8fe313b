package io.scheduleddb.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.NotificationRule;
import io.scheduleddb.api.log.LogFormat;
import io.scheduleddb.api.log.NamespaceCommand;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.namespace.Quota;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.scheduler.config.AuditSummaries;
import io.scheduleddb.scheduler.config.EarlyPurge;
import io.scheduleddb.testkit.simulation.SimulatedCallSender.Response;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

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
    run("new", 18);
    assertEquals(18, jobs());
    assertFalse(exists("old0") || exists("old1") || exists("new0"));
    assertEquals(Simulation.in(31), simulation.history("recurring").getFirst().due());
    assertEquals(
        Problem.Code.JOB_PURGED,
        assertThrows(
                ProblemException.class, () -> simulation.ask(jobs -> jobs.create(draft("old0"))))
            .problem()
            .code());
  }

  @Test
  void deliveredNotificationsMakeRoomAtMaxJobs() {
    limitNamespace(10);
    simulation.receiver =
        call -> new Response(call.job().isNotification() ? 200 : 400, Duration.ofMillis(3));
    for (int i = 0; i < 10; i++) {
      JobDraft failing =
          draft("a" + i).with(JobSchema.ON_FAILURE, new NotificationRule("http://alarms.test/"));
      simulation.ask(jobs -> jobs.create(failing));
      simulation.advance(Duration.ofSeconds(80));
    }

    assertTrue(IntStream.range(0, 10).allMatch(i -> exists("a" + i)));
    assertEquals(
        10, simulation.deliveries().stream().filter(call -> call.job().isNotification()).count());
  }

  @Test
  void completedJobsMakeRoomAtMaxJobs() {
    limitNamespace(10);
    run("a", 10);
    run("b", 1);
    assertEquals(9, jobs());
  }

  private void limit(boolean ofCluster, int jobs) {
    if (ofCluster) {
      simulation.restart(jobs, EarlyPurge.AUTO, AuditSummaries.AUTO);
    } else {
      limitNamespace(jobs);
    }
  }

  private List<JobDraft> batch(String prefix, int count) {
    return IntStream.range(0, count).mapToObj(i -> draft(prefix + i)).toList();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aFullStoreLosesNothingUntilACreateNeedsRoom(boolean ofCluster) {
    limit(ofCluster, 10);
    run("a", 10);
    simulation.crash();
    simulation.advance(Duration.ofMinutes(2));
    assertEquals(10, jobs());

    simulation.ask(jobs -> jobs.create(draft("posted")));
    simulation.ask(jobs -> jobs.replace(draft("put"), Precondition.none()));

    assertEquals(10, jobs());
    assertFalse(exists("a0") || exists("a1"));
  }

  @Test
  void theCreatesOfAReplayedLogNeedNoRoom() {
    simulation.format = LogFormat.VERSION_1_2;
    limitNamespace(10);
    run("a", 9);
    simulation.lose();
    simulation.apply(JobSamples.once("last", simulation.now().plusSeconds(1)));
    simulation.format = LogFormat.NEWEST;
    simulation.depose();
    simulation.advance(Duration.ofMinutes(2));

    assertEquals(10, jobs());
  }

  @Test
  void aRepeatedCreateNeedsNoRoomAtMaxJobs() {
    limitNamespace(3);
    run("a", 2);
    JobDraft last = new JobDraft(draft("last").values(), "same", null, NamespaceName.DEFAULT);
    simulation.ask(jobs -> jobs.create(last));

    assertFalse(simulation.ask(jobs -> jobs.create(last)).created());
    simulation.advance(Duration.ofSeconds(10));
    assertEquals(3, jobs());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aBatchGetsTheRoomThatItNeedsAndATenthMore(boolean ofCluster) {
    limit(ofCluster, 20);
    run("a", 18);

    assertEquals(12, simulation.ask(jobs -> jobs.createAll(batch("b", 12), null)).size());
    assertEquals(20, jobs());
    simulation.advance(Duration.ofMinutes(3));
    assertEquals(18, jobs());
    run("c", 2);
    assertEquals(20, jobs());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void concurrentCreatesEachGetRoomAndKeepTheirOrder(boolean ofCluster) {
    limit(ofCluster, 10);
    run("a", 10);
    JobValues dependent =
        new JobValues()
            .set(JobSchema.QUEUE, "q")
            .set(JobSchema.HANDLER, "h")
            .set(JobSchema.AFTER, List.of("b0"));
    List<JobDraft> drafts = new ArrayList<>(batch("b", 5));
    drafts.add(new JobDraft(dependent, null, null, NamespaceName.DEFAULT));

    var replies = drafts.stream().map(simulation.scheduler().services().jobs()::propose).toList();
    simulation.applyLog();

    replies.forEach(reply -> assertTrue(reply.join().created()));
    assertEquals(10, jobs());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aJobThatHasJustCompletedMakesNoRoom(boolean ofCluster) {
    limit(ofCluster, 1);
    simulation.ask(jobs -> jobs.create(draft("a")));
    simulation.advance(Duration.ofSeconds(30));

    refusal(batch("b", 1));
    assertTrue(exists("a"));
  }

  @Test
  void createsKeepATenthFreeDuringARollingUpgrade() {
    simulation.format = LogFormat.VERSION_1_3;
    limitNamespace(20);
    run("a", 19);

    assertEquals(18, jobs());
  }

  /// Stores two completed jobs and ten that aren't due.
  private void createBacklog() {
    run("a", 2);
    IntStream.range(0, 10)
        .forEach(i -> simulation.apply(JobSamples.once("later" + i, Simulation.in(9_000))));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aLimitThatUnfinishedJobsFillCostsNoHistory(boolean ofCluster) {
    createBacklog();
    limit(ofCluster, 10);

    refusal(batch("b", 1));
    simulation.advance(Duration.ofSeconds(20));
    assertEquals(12, jobs());
  }

  @ParameterizedTest
  @CsvSource({"70, 12", "87, 10"})
  void aByteQuotaCostsHistoryOnlyIfTheRestFits(int percent, int left) {
    createBacklog();
    long bytes = store.namespaces().usage(NamespaceName.DEFAULT).total() * percent / 100;
    simulation.apply(
        new NamespaceCommand.PutNamespace(
            NamespaceName.DEFAULT, new Quota(0, null, null, 0, bytes)));
    simulation.advance(Duration.ofSeconds(20));

    assertEquals(left, jobs());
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
