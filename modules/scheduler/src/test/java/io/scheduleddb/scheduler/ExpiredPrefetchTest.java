package io.scheduleddb.scheduler;

import static io.scheduleddb.scheduler.LeaseFixture.COMPLETE;
import static io.scheduleddb.scheduler.LeaseFixture.FAIL;
import static io.scheduleddb.scheduler.LeaseFixture.HEARTBEAT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Policies.Guarantee;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.lease.ReportResult;
import io.scheduleddb.api.log.LogFormat;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.api.service.Explanation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A worker crashes while it runs `a` and holds `b`.
class ExpiredPrefetchTest {
  private static final LeaseRequest POLL =
      new LeaseRequest("work", List.of("run"), "w1", 1, null, 3);
  private static final JobId B = new JobId("b");
  private static final Precondition ALWAYS = Precondition.none();

  @TempDir Path directory;
  private Simulation simulation;
  private LeaseFixture workers;

  @BeforeEach
  void start() {
    simulation = new Simulation(directory, 1);
    workers = new LeaseFixture(simulation);
    workers.advance(1);
  }

  @AfterEach
  void stop() {
    simulation.close();
  }

  private GrantedLease hold() {
    workers.enqueue("a", "b");
    return workers.poll(POLL).getLast();
  }

  /// Ends before the backoff of `a` does.
  private void expire() {
    workers.advance(62);
  }

  /// Returns each lease of a poll as its job and attempt.
  private String poll() {
    return workers.poll(POLL).stream()
        .map(lease -> lease.job().value() + lease.attempt())
        .collect(Collectors.joining(" "));
  }

  @Test
  void theHeldJobReturnsAtOnceWithoutUsingAnAttempt() {
    hold();
    expire();
    assertEquals("b1", poll());
    assertEquals(
        List.of(), simulation.history("b").stream().flatMap(it -> it.attempts().stream()).toList());
    workers.advance(10);
    assertEquals("a2", poll());
  }

  @Test
  void itUsesAnAttemptDuringARollingUpgrade() {
    simulation.format = LogFormat.VERSION_1_5;
    hold();
    expire();
    assertEquals("", poll());
    workers.advance(10);
    assertEquals(List.of("a2", "b2"), List.of(poll(), poll()));
  }

  @Test
  void aJobThatCrashesItsWorkerStillRunsOutOfAttempts() {
    hold();
    StringBuilder leases = new StringBuilder();
    for (int crash = 0; crash < 12; crash++) {
      workers.advance(75);
      leases.append(poll());
    }
    assertEquals("b1b2b3", leases.toString().replaceAll("a\\d", ""));
    assertEquals(List.of(Outcome.TIMEOUT), simulation.outcomes("b"));
  }

  @Test
  void itIsNeverHeldAgainAndPutsNoOtherJobAtRisk() {
    workers.enqueue("a", "b", "c");
    workers.report(workers.poll(POLL).getFirst(), COMPLETE);
    expire();
    workers.enqueue("d", "e");
    assertEquals(List.of("b1", "c1", "d1 e1"), List.of(poll(), poll(), poll()));
  }

  @Test
  void aJobThatCanBeMissedIsNotHeld() {
    workers.enqueue("a");
    workers.request("b", new JobValues().set(JobSchema.MISFIRE_MAX_AGE, Duration.ofSeconds(30)));
    workers.advance(1);
    assertEquals(List.of("a1", "b1"), List.of(poll(), poll()));
  }

  @Test
  void theNewExclusionsWaitForARollingUpgrade() {
    simulation.format = LogFormat.VERSION_1_5;
    workers.enqueue("a");
    workers.take();
    workers.advance(75);
    workers.request("b", new JobValues().set(JobSchema.MISFIRE_MAX_AGE, Duration.ofSeconds(30)));
    workers.advance(1);
    assertEquals("a2 b1", poll());
  }

  @Test
  void aHeartbeatShowsThatTheAttemptHasStarted() {
    workers.report(hold(), HEARTBEAT);
    workers.advance(75);
    assertEquals(List.of("a2", "b2"), List.of(poll(), poll()));
  }

  @Test
  void aLateCompletionCounts() {
    GrantedLease held = hold();
    expire();
    assertEquals(LeaseFixture.applied(Outcome.COMPLETED), workers.report(held, COMPLETE));
    assertEquals(
        new ReportResult.Accepted(false, Outcome.COMPLETED, null), workers.report(held, COMPLETE));
    assertEquals("", poll());
    assertEquals(1, workers.attempts("b").size());
  }

  @Test
  void otherLateReportsAreRefused() {
    GrantedLease held = hold();
    expire();
    assertInstanceOf(ReportResult.Ended.class, workers.report(held, HEARTBEAT));
    assertInstanceOf(ReportResult.Ended.class, workers.report(held, FAIL));
    assertEquals("b1", poll());
    assertInstanceOf(ReportResult.Ended.class, workers.report(held, COMPLETE));
  }

  @Test
  void aPauseBeforeTheExpiryHoldsIt() {
    hold();
    pause();
    expire();
    assertWaitsForResume();
  }

  @Test
  void aPauseAfterTheExpiryHoldsIt() {
    hold();
    expire();
    pause();
    assertWaitsForResume();
  }

  private void pause() {
    simulation.askServices(services -> services.pauses().pause(B, null, null, null, ALWAYS));
  }

  private void assertWaitsForResume() {
    assertEquals("", poll());
    simulation.resume("b");
    workers.advance(1);
    assertEquals("b1", poll());
  }

  @Test
  void aJobThatHasBecomeAtMostOnceIsNotRepeated() {
    GrantedLease held = hold();
    JobValues once =
        new JobValues()
            .set(JobSchema.ID, "b")
            .set(JobSchema.TIMESTAMP, held.due())
            .set(JobSchema.QUEUE, "work")
            .set(JobSchema.HANDLER, "run")
            .set(JobSchema.DELIVERY, Guarantee.AT_MOST_ONCE);
    simulation.ask(
        jobs -> jobs.replace(new JobDraft(once, null, null, NamespaceName.DEFAULT), ALWAYS));
    expire();
    assertEquals(List.of(Outcome.UNKNOWN), simulation.outcomes("b"));
  }

  @Test
  void aCancelledJobIsExplainedAsUncertain() {
    GrantedLease held = hold();
    simulation.ask(jobs -> jobs.cancel(B, null, ALWAYS));
    expire();
    assertEquals(List.of(Outcome.CANCELLED), simulation.outcomes("b"));
    Explanation explanation =
        simulation.askServices(
            services -> services.insight().explain(B, held.due(), Consistency.LOCAL));
    assertEquals(Explanation.Verdict.UNKNOWN, explanation.verdict());
    assertTrue(explanation.summary().contains("the handler may have run"), explanation.summary());
  }
}
