package io.scheduleddb.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.audit.AuditMode;
import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.AttemptOutput;
import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.job.IdOrigin;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.LogFormat;
import io.scheduleddb.api.log.NamespaceCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.namespace.Quota;
import io.scheduleddb.api.store.AuditStore;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.scheduler.config.AuditSummaries;
import io.scheduleddb.scheduler.config.EarlyPurge;
import io.scheduleddb.testkit.simulation.SimulatedCallSender.Response;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What early purging gives up, and in which order, on SQLite.
@Tag("extended")
class HistoryBudgetTest {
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

  private void fail(GrantedLease lease) {
    LeaseReport report =
        new LeaseReport(
            lease.token(), LeaseFixture.FAIL, new AttemptOutput("log", "trace".repeat(500), null));
    simulation.askServices(it -> it.leases().report(List.of(report)));
  }

  /// Runs a worker job that fails this many of its three attempts.
  private void failAttempts(String id, int attempts) {
    LeaseFixture workers = new LeaseFixture(simulation);
    workers.enqueue(id);
    for (int i = 0; i < attempts; i++) {
      fail(workers.take());
      workers.advance(11);
    }
  }

  private void cancel(String id) {
    simulation.apply(new JobCommand.CancelJob(new JobId(id), null, List.of(), List.of()));
  }

  private List<String> output(String id) {
    long job = simulation.job(id).number();
    Instant due = simulation.history(id).getFirst().due();
    return IntStream.rangeClosed(1, 3)
        .boxed()
        .flatMap(attempt -> ExecutionNote.output(attempt).stream())
        .filter(note -> store.notes().note(job, due, note) != null)
        .map(ExecutionNote::key)
        .toList();
  }

  private void createHistory() {
    failAttempts("failed", 3);
    simulation.apply(JobSamples.once("done", simulation.now().plusSeconds(1)));
    simulation.apply(JobSamples.once("cancelled", simulation.now().plusSeconds(5)));
    cancel("cancelled");
    simulation.advance(Duration.ofSeconds(70));
  }

  private String remains() {
    return Stream.of("done", "cancelled").filter(this::exists).toList() + " " + output("failed");
  }

  @Test
  void theLeastValuableHistoryGoesFirstAndAFailedJobKeepsItsError() {
    createHistory();
    simulation.diskPressure = true;
    List<String> states = new ArrayList<>();
    for (int i = 0; i < 1_800; i++) {
      states.add(remains());
      simulation.advance(Duration.ofMillis(50));
    }
    assertEquals(
        List.of(
            "[done, cancelled] [!log:1, !trace:1, !log:2, !trace:2, !log:3, !trace:3]",
            "[done, cancelled] [!log:3, !trace:3]",
            "[cancelled] [!log:3, !trace:3]",
            "[] [!log:3, !trace:3]",
            "[] [!trace:3]",
            "[] []"),
        states.stream().distinct().toList());
    List<Attempt> attempts = simulation.history("failed").getFirst().attempts();
    assertEquals(3, attempts.size());
    assertEquals("broken", attempts.getLast().result().errorMessage());
  }

  @Test
  void aShortPeriodOfPressureCostsNothingMoreValuableThanSuccesses() {
    createHistory();
    simulation.diskPressure = true;
    simulation.advance(Duration.ofMinutes(1));
    simulation.diskPressure = false;
    simulation.advance(Duration.ofMinutes(1));
    assertEquals("[cancelled] [!log:3, !trace:3]", remains());
  }

  @Test
  void atTheStorageLimitEverythingGoesWithinSeconds() {
    createHistory();
    simulation.apply(JobSamples.once("recent", simulation.now().plusSeconds(1)));
    simulation.diskPressure = true;
    simulation.shortage = "the limit is reached";
    simulation.advance(Duration.ofSeconds(10));
    assertEquals("[] []", remains());
    assertFalse(exists("recent"));
  }

  @Test
  void anOpenExecutionKeepsTheOutputOfItsLastAttempt() {
    failAttempts("open", 2);
    simulation.diskPressure = true;
    simulation.advance(Duration.ofMinutes(2));
    assertEquals(List.of("!log:2", "!trace:2"), output("open"));
    assertEquals(3, new LeaseFixture(simulation).take().attempt());
  }

  @Test
  void aWebhookKeepsOnlyItsLastResponse() {
    simulation.receiver = _ -> new Response(503, Duration.ofMillis(1));
    simulation.apply(JobSamples.once("hook", Simulation.in(1)));
    simulation.advance(Duration.ofMinutes(2));
    long job = simulation.job("hook").number();
    List<Attempt> attempts = simulation.history("hook").getFirst().attempts();
    simulation
        .store()
        .write(writer -> {
          for (Attempt each : attempts) {
            Attempt.Result result =
                new Attempt.Result(
                    each.result().startedAt(),
                    each.result().endedAt(),
                    503,
                    "x".repeat(1_000),
                    each.result().errorType(),
                    null,
                    null);
            writer.record(
                job,
                Simulation.in(1),
                new Attempt(each.number(), each.node(), each.fence(), each.lateness(), result));
          }
          return job;
        });
    simulation.diskPressure = true;
    simulation.advance(Duration.ofSeconds(10));
    List<Attempt> left = simulation.history("hook").getFirst().attempts();
    assertNull(left.getFirst().result().excerpt());
    assertEquals(503, left.getFirst().result().httpStatus());
    assertEquals(1_000, left.get(attempts.size() - 1).result().excerpt().length());
  }

  @Test
  void aCancelledJobWithACallersIdStaysUntilItsTimeAndThenLeavesAMark() {
    JobCommand.CreateJob own = JobSamples.once("own", Simulation.in(200));
    simulation.apply(own);
    simulation.apply(
        new JobCommand.CreateJob(
            JobSamples.once("generated", Simulation.in(9_000)).spec(),
            Simulation.in(9_000),
            null,
            null,
            null,
            IdOrigin.SERVER));
    cancel("own");
    cancel("generated");
    simulation.diskPressure = true;
    simulation.advance(Duration.ofMinutes(2));
    assertEquals(List.of("own"), Stream.of("own", "generated").filter(this::exists).toList());
    simulation.sleep(Duration.ofHours(1));
    simulation.advance(Duration.ofMinutes(2));
    assertFalse(exists("own"));
    assertInstanceOf(Reply.Refused.class, simulation.apply(own));
    assertEquals(List.of(), simulation.arrivals("own"));
  }

  @Test
  void aCancelledParentKeepsItsStepsAndTheChildrenThatARedeliveryRepeats() {
    ParentFixture parents = new ParentFixture(simulation);
    parents.create("parent", ParentFixture.job(null));
    GrantedLease parent = parents.take();
    JobId child = parents.createChild(parent, "parts", "a", ParentFixture.job(null));
    cancel("parent");
    parents.workers().report(parent, LeaseFixture.FAIL);
    simulation.diskPressure = true;
    simulation.advance(Duration.ofMinutes(3));
    assertEquals(List.of(Outcome.CANCELLED), simulation.outcomes("parent"));
    assertEquals(List.of(Outcome.CANCELLED), simulation.outcomes(child.value()));
  }

  @Test
  void aClusterFromRelease12PurgesAndSummarizesLikeANewOne() {
    simulation.format = LogFormat.VERSION_1_2;
    createHistory();
    simulation.format = LogFormat.NEWEST;
    assertEquals(AuditStore.FirstRelease.V1_2, store.audit().settings().firstRelease());
    simulation.restart(1_000, EarlyPurge.AUTO, AuditSummaries.AUTO);
    simulation.diskPressure = true;
    simulation.advance(Duration.ofMinutes(2));
    assertEquals("[] []", remains());
    assertEquals(AuditMode.ALL_SUMMARIES_NEAR_QUOTA, store.audit().settings().mode());
  }

  /// Lets only the byte quota purge, which is exceeded.
  private void exceedQuota() {
    simulation.restart(1_000, EarlyPurge.OFF, AuditSummaries.OFF);
    simulation.apply(
        new NamespaceCommand.PutNamespace(NamespaceName.DEFAULT, new Quota(0, null, null, 0, 100)));
    simulation.sleep(Duration.ofMinutes(10));
    simulation.advance(Duration.ofMinutes(2));
  }

  @Test
  void aByteQuotaKeepsTheLastErrorOfAFailedJobAndLeavesMarks() {
    createHistory();
    exceedQuota();
    assertEquals(List.of(), output("failed"));
    assertEquals(
        "broken",
        simulation.history("failed").getFirst().attempts().getLast().result().errorMessage());
    assertEquals(List.of(), simulation.outcomes("done"));
    assertNotNull(store.earlyPurge().purgedThrough(new JobId("done")));
  }

  @Test
  void aByteQuotaPurgesFailuresDuringARollingUpgrade() {
    simulation.format = LogFormat.VERSION_1_2;
    createHistory();
    exceedQuota();
    assertEquals(List.of(), simulation.outcomes("failed"));
  }
}
