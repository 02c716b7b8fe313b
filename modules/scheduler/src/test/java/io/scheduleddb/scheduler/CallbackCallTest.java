package io.scheduleddb.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.delivery.CallSender;
import io.scheduleddb.api.job.ErrorType;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.LeaseTerms;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.lease.LeaseId;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.ReportResult;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.LeaseCommand;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.service.Explanation;
import io.scheduleddb.testkit.simulation.SimulatedCallSender;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The calls of jobs with `completion: callback`, and the leases that they open.
class CallbackCallTest {
  private static final Instant DUE = Simulation.in(5);
  private static final int TIMED_OUT = 0;
  private static final Target TARGET =
      new Target.Http(
          "http://a.test/",
          "POST",
          List.of(),
          null,
          Target.Body.ENVELOPE,
          Duration.ofSeconds(30),
          Target.Proof.NONE,
          LeaseFixture.TERMS);

  @TempDir Path directory;
  private Simulation simulation;
  private LeaseFixture leases;

  @BeforeEach
  void boot() {
    simulation = new Simulation(directory, 1);
    leases = new LeaseFixture(simulation);
    leases.advance(1);
  }

  @AfterEach
  void close() {
    simulation.close();
  }

  /// Creates the job, and advances until a second after its first call has started.
  private void call(int status, Duration responseTime) {
    simulation.receiver = _ -> new SimulatedCallSender.Response(status, responseTime);
    simulation.apply(LeaseFixture.with(TARGET, QueuePlacement.NONE, JobSamples.once("job", DUE)));
    leases.advance(5);
  }

  private CallSender.Callback callback() {
    return Objects.requireNonNull(simulation.deliveries().getLast().callback());
  }

  private String token() {
    return callback().url().substring("/leases/".length());
  }

  private Explanation explain() {
    return simulation
        .scheduler()
        .services()
        .insight()
        .explain(new JobId("job"), DUE, Consistency.LOCAL);
  }

  @Test
  void a202OpensALeaseThatSurvivesARestart() {
    call(202, Duration.ZERO);
    assertEquals(List.of(DUE), simulation.arrivals("job"));
    assertTrue(simulation.scheduler().isSettled());
    assertTrue(explain().summary().contains("the receiver has been working on attempt 1"));
    simulation.crash();
    leases.advance(20);
    assertEquals(
        LeaseFixture.applied(Outcome.COMPLETED), leases.report(token(), LeaseFixture.COMPLETE));
    assertEquals(1, simulation.deliveries().size());
  }

  @Test
  void a200CompletesTheExecution() {
    call(200, Duration.ZERO);
    assertEquals(List.of(Outcome.COMPLETED), simulation.outcomes("job"));
  }

  @Test
  void aRetryGetsANewTokenAndTheLastCheckpoint() {
    call(202, Duration.ZERO);
    String first = token();
    assertNull(callback().checkpoint());
    leases.report(first, new LeaseReport.Heartbeat(null, null, "{\"page\":2}"));
    leases.advance(75);
    assertEquals(2, simulation.deliveries().size());
    assertEquals("{\"page\":2}", callback().checkpoint());
    assertNotEquals(first, token());
    assertTrue(explain().summary().contains("ended with lease_expired"), explain().summary());
  }

  @Test
  void aCallThatIsRepeatedAfterACrashHasTheSameToken() {
    call(202, Duration.ofSeconds(10));
    String first = token();
    simulation.crash();
    leases.advance(5);
    assertEquals(2, simulation.deliveries().size());
    assertEquals(first, token());
  }

  @Test
  void aCompletionBeforeThe202Counts() {
    call(202, Duration.ofSeconds(10));
    leases.report(token(), LeaseFixture.COMPLETE);
    leases.advance(120);
    assertEquals(List.of(Outcome.COMPLETED), simulation.outcomes("job"));
    assertEquals(1, leases.attempts("job").size());
  }

  @Test
  void anErrorResponseEndsALeaseThatAHeartbeatHasOpened() {
    call(500, Duration.ofSeconds(10));
    leases.report(token(), LeaseFixture.HEARTBEAT);
    leases.advance(10);
    assertEquals(500, leases.attempts("job").getFirst().result().httpStatus());
  }

  @Test
  void aLeaseThatAHeartbeatHasOpenedOutlastsTheTimeoutOfItsCall() {
    call(TIMED_OUT, TARGET.timeout());
    leases.report(token(), LeaseFixture.HEARTBEAT);
    leases.advance(50);
    assertEquals(List.of(), simulation.store().reader().attempts(1, DUE));
    assertEquals(
        LeaseFixture.applied(Outcome.COMPLETED), leases.report(token(), LeaseFixture.COMPLETE));
  }

  @Test
  void aCompletionAfterTheCallHasTimedOutCountsUntilTheRetryIsDue() {
    call(TIMED_OUT, TARGET.timeout());
    String first = token();
    leases.advance(45);
    String second = token();
    assertEquals(new ReportResult.Ended(null), leases.report(first, LeaseFixture.COMPLETE));
    leases.advance(28);
    assertEquals(new ReportResult.Ended(null), leases.report(second, LeaseFixture.HEARTBEAT));
    assertEquals(
        LeaseFixture.applied(Outcome.COMPLETED), leases.report(second, LeaseFixture.COMPLETE));
    leases.advance(60);
    assertEquals(2, simulation.deliveries().size());
    assertNull(leases.attempts("job").getLast().result().errorType());
  }

  @Test
  void aLateCompletionIsRefusedDuringTheRetryEvenIfTheJobNowHasAWorker() {
    call(TIMED_OUT, TARGET.timeout());
    String first = token();
    leases.advance(45);
    JobCommand.CreateJob worker =
        LeaseFixture.with(
            LeaseFixture.worker("run"), LeaseFixture.WORK, JobSamples.once("job", DUE));
    simulation.apply(
        new JobCommand.ReplaceJob(worker, simulation.now(), List.of(), List.of(), List.of()));
    assertInstanceOf(Target.Worker.class, simulation.job("job").spec().target());
    assertEquals(new ReportResult.Ended(null), leases.report(first, LeaseFixture.COMPLETE));
  }

  @Test
  void aReportCannotEndAnExecutionBeforeItsJobHasAdvanced() {
    Duration hour = Duration.ofHours(1);
    simulation.apply(
        LeaseFixture.with(TARGET, QueuePlacement.NONE, JobSamples.every("job", hour, DUE)));
    LeaseCommand.Report report =
        new LeaseCommand.Report(new LeaseId(1, DUE.plus(hour), 1, 0), LeaseFixture.COMPLETE, null);
    Reply.LeasesReported reply =
        (Reply.LeasesReported) simulation.apply(new LeaseCommand.ReportLeases(List.of(report)));
    assertEquals(
        Problem.Kind.UNAVAILABLE,
        ((ReportResult.Rejected) reply.results().getFirst()).problem().kind());
    assertEquals(List.of(), simulation.outcomes("job"));
  }

  @Test
  void aLeaseThatAHeartbeatHasOpenedGetsTheTimeoutsOfItsCall() {
    call(202, Duration.ofSeconds(10));
    simulation.apply(
        new JobCommand.ReplaceJob(
            JobSamples.once("job", DUE), simulation.now(), List.of(), List.of(), List.of()));
    leases.report(token(), LeaseFixture.HEARTBEAT);
    leases.advance(59);
    assertEquals(List.of(), simulation.store().reader().attempts(1, DUE));
    leases.advance(2);
    assertEquals(
        List.of(ErrorType.LEASE_EXPIRED),
        simulation.store().reader().attempts(1, DUE).stream()
            .map(attempt -> attempt.result().errorType())
            .limit(1)
            .toList());
  }

  /// Replaces the job during its call, whose response is then lost. A heartbeat opens the lease.
  private void openEarlyAfter(JobCommand.CreateJob... replacements) {
    call(202, Duration.ofSeconds(10));
    for (JobCommand.CreateJob other : replacements) {
      simulation.apply(
          new JobCommand.ReplaceJob(other, simulation.now(), List.of(), List.of(), List.of()));
    }
    leases.report(token(), LeaseFixture.HEARTBEAT);
    simulation.crash();
  }

  private Instant expiresAt() {
    return simulation.store().reader().leases().lease(1, DUE).timing().expiresAt();
  }

  @Test
  void anEarlyLeaseHasTheTimeoutsOfItsCallIfTheJobNoLongerHasACallback() {
    openEarlyAfter(JobSamples.once("job", DUE), JobSamples.once("job", DUE, "http://b.test/"));
    assertEquals(simulation.now().plusSeconds(60), expiresAt());
  }

  @Test
  void anEarlyLeaseIsNotShortenedByTheTimeoutsOfAReplacement() {
    Target impatient =
        new Target.Http(
            "http://a.test/",
            "POST",
            List.of(),
            null,
            Target.Body.ENVELOPE,
            Duration.ofSeconds(30),
            Target.Proof.NONE,
            new LeaseTerms(Duration.ofSeconds(20), Duration.ofSeconds(5)));
    openEarlyAfter(LeaseFixture.with(impatient, QueuePlacement.NONE, JobSamples.once("job", DUE)));
    assertEquals(simulation.now().plusSeconds(60), expiresAt());
  }
}
