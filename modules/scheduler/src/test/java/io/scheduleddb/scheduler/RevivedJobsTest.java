package io.scheduleddb.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.delivery.RedeliveryOptions;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.log.HistoryCommand;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.LogFormat;
import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.schema.JobInterval;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.testkit.simulation.SimulatedCallSender;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A finished one-time job that runs again is pending, and waits only for outcomes that can arrive.
@Tag("extended")
class RevivedJobsTest {
  @TempDir Path directory;
  private Simulation simulation;
  private String failing = "";

  @BeforeEach
  void start() {
    simulation = new Simulation(directory, 1);
    simulation.receiver =
        call ->
            new SimulatedCallSender.Response(
                call.job().value().equals(failing) ? 400 : 200, Duration.ofMillis(3));
  }

  @AfterEach
  void stop() {
    simulation.close();
  }

  @Test
  void aRepeatedJobUsesTheEarlierResultOfAPredecessorThatHasBecomeRecurring() {
    repeatAfterMakingBHourly();
    assertEquals(List.of(Outcome.COMPLETED, Outcome.COMPLETED), simulation.outcomes("c"));
    assertEquals(JobStatus.COMPLETED, simulation.job("c").status());
  }

  @Test
  void aRepeatedJobKeepsWaitingDuringARollingUpgrade() {
    simulation.format = LogFormat.VERSION_1_2;
    repeatAfterMakingBHourly();
    assertEquals(JobStatus.PENDING, simulation.job("c").status());
  }

  @Test
  void aSkippedJobDoesNotWaitForAPredecessorThatBecameRecurringBeforeItEnded() {
    skipAndMakeBHourly();
    redeliverA(false);
    assertEquals(List.of(Outcome.SKIPPED), simulation.outcomes("c"));
    assertEquals(JobStatus.FAILED, simulation.job("c").status());
    assertEquals("predecessor \"b\" has become recurring", simulation.job("c").reason());
  }

  @Test
  void aSkippedJobDoesNotWaitForARecurringPredecessorThatWasDeleted() {
    skipAndMakeBHourly();
    simulation.apply(new JobCommand.DeleteJob(new JobId("b")));
    redeliverA(false);
    assertEquals("predecessor \"b\" was deleted", simulation.job("c").reason());
  }

  @Test
  void aSkippedJobKeepsWaitingDuringARollingUpgrade() {
    simulation.format = LogFormat.VERSION_1_2;
    skipAndMakeBHourly();
    simulation.apply(new JobCommand.DeleteJob(new JobId("b")));
    redeliverA(false);
    assertEquals(JobStatus.PENDING, simulation.job("c").status());
  }

  @Test
  void aSkippedJobStillWaitsForAOneTimePredecessor() {
    failing = "a";
    createGraph(60);
    redeliverA(false);
    assertEquals(JobStatus.PENDING, simulation.job("c").status());
    simulation.advance(Duration.ofMinutes(1));
    assertEquals(List.of(Outcome.COMPLETED), simulation.outcomes("c"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aJobIsPendingIfItIsRedeliveredAtTheInstantOfItsFailure(boolean inBulk) {
    assertEquals(JobStatus.PENDING, failAndRedeliverAtOnce(inBulk));
  }

  @Test
  void anImmediateRedeliveryKeepsTheStatusDuringARollingUpgrade() {
    simulation.format = LogFormat.VERSION_1_2;
    assertEquals(JobStatus.FAILED, failAndRedeliverAtOnce(false));
  }

  private JobStatus failAndRedeliverAtOnce(boolean inBulk) {
    LeaseFixture workers = new LeaseFixture(simulation);
    workers.enqueue("a");
    GrantedLease lease = workers.take();
    workers.report(lease, new LeaseReport.Fail("broken", true, null, null, null));
    var failure =
        new HistoryCommand.Recorded(simulation.job("a").number(), lease.due(), simulation.now());
    simulation.apply(
        inBulk
            ? new ManualRunCommand.RedeliverExecutions(List.of(failure), null, false)
            : new ManualRunCommand.RedeliverExecution(
                lease.job(), lease.due(), RedeliveryOptions.because("fixed"), null));
    assertEquals(1, simulation.store().reader().entries(failure.job()).size());
    return simulation.job("a").status();
  }

  private void repeatAfterMakingBHourly() {
    createGraph(1);
    makeBHourly();
    redeliverA(true);
  }

  private void skipAndMakeBHourly() {
    failing = "a";
    createGraph(60);
    assertEquals(List.of(Outcome.SKIPPED), simulation.outcomes("c"));
    makeBHourly();
  }

  /// Creates `c` after `a` and `b`, and runs them for ten seconds.
  private void createGraph(int secondsUntilB) {
    assertTrue(job("a", false).put());
    assertTrue(job("b", false).dueIn(secondsUntilB).put());
    assertTrue(job("c", false).withoutSchedule().set(JobSchema.AFTER, List.of("a", "b")).put());
    simulation.advance(Duration.ofSeconds(10));
  }

  private void makeBHourly() {
    assertTrue(
        job("b", true).set(JobSchema.INTERVAL, new JobInterval.Exact(Duration.ofHours(1))).put());
  }

  private void redeliverA(boolean withDependents) {
    failing = "";
    Instant due = simulation.history("a").getFirst().due();
    RedeliveryOptions options = new RedeliveryOptions(null, false, withDependents);
    simulation.askServices(
        it -> it.redeliveries().redeliver(new JobId("a"), due, options, null, Precondition.none()));
    simulation.advance(Duration.ofSeconds(10));
  }

  private ScenarioJob job(String id, boolean recurring) {
    return new ScenarioJob(simulation, id, ScenarioJob.Kind.WEBHOOK, recurring);
  }
}
