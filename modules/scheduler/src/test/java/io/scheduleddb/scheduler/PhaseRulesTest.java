package io.scheduleddb.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.RedeliveryOptions;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Policies.Guarantee;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.log.HistoryCommand;
import io.scheduleddb.api.log.LogFormat;
import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.api.log.PauseCommand;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.scheduler.ScenarioJob.Kind;
import io.scheduleddb.scheduler.ScenarioJob.Operation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The rules of `docs/reference/phases.md` that involve several operations, recurring jobs or
/// failovers.
@Tag("extended")
class PhaseRulesTest {
  @TempDir Path directory;
  private Simulation simulation;
  private ObservedJob observed;
  private ScenarioJob job;

  @BeforeEach
  void boot() {
    simulation = new Simulation(directory, 1);
  }

  @AfterEach
  void close() {
    simulation.close();
  }

  private ScenarioJob define(Kind kind, boolean recurring) {
    observed = new ObservedJob(simulation, kind, recurring);
    job = observed.job;
    return job;
  }

  @ParameterizedTest
  @EnumSource
  void aCancelOutlastsAReplacementAndAFailover(Kind kind) {
    define(kind, false).put();
    observed.start(6);
    job.perform(Operation.CANCEL);
    job.dueIn(3600).put();
    simulation.crash();
    observed.fail();
    observed.workUntil(90);
    assertEquals(1, observed.starts.size());
    assertEquals(List.of(Outcome.CANCELLED), observed.outcomes());
  }

  @ParameterizedTest
  @EnumSource
  void aCancelledExecutionIsNotRetriedButCanBeRedelivered(Kind kind) {
    define(kind, false).put();
    observed.start(6);
    job.perform(Operation.CANCEL);
    job.dueIn(3600).put();
    observed.fail();
    observed.workUntil(60);
    assertEquals(List.of(Outcome.CANCELLED), observed.outcomes());
    job.perform(Operation.REDELIVER);
    observed.workUntil(65);
    assertEquals(List.of(Outcome.COMPLETED), observed.outcomes());
  }

  @ParameterizedTest
  @EnumSource
  void earlierTriggersWaitForTheResumeWhileANewOneRuns(Kind kind) {
    define(kind, true).withoutSchedule().set(JobSchema.MANUAL, true).put();
    job.perform(Operation.PAUSE_QUEUE);
    job.trigger(null);
    job.trigger(Overlap.QUEUE);
    job.trigger(Overlap.ALLOW);
    observed.idle(1);
    job.perform(Operation.PAUSE);
    job.perform(Operation.RESUME_QUEUE);
    simulation.crash();
    observed.workUntil(30);
    assertEquals(List.of(), observed.starts);
    job.trigger(null);
    observed.workUntil(40);
    assertEquals(
        List.of(Simulation.in(30)), observed.starts.stream().map(ObservedJob.Start::due).toList());
    job.perform(Operation.RESUME);
    observed.workUntil(50);
    assertEquals(Collections.nCopies(4, Outcome.COMPLETED), observed.outcomes());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aLeaseThatIsReleasedDuringAPauseWaitsWithItsCheckpoint(boolean recurring) {
    define(Kind.WORKER, recurring).put();
    observed.start(6);
    job.perform(Operation.PAUSE);
    observed.report(new LeaseReport.Release(Duration.ZERO, "7"));
    observed.workUntil(60);
    assertEquals(1, observed.starts.size());
    job.perform(Operation.RESUME);
    observed.workUntil(62);
    assertEquals(new ObservedJob.Start(61, Simulation.in(5), "1", "7"), observed.starts.get(1));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aPauseDuringAFailoverHoldsForWorkers(boolean recurring) {
    define(Kind.WORKER, recurring).put();
    observed.idle(4);
    simulation.crash();
    job.perform(Operation.PAUSE);
    observed.workUntil(60);
    assertEquals(List.of(), observed.starts);
  }

  @ParameterizedTest
  @EnumSource
  void anExecutionIsPostponedDuringAFailover(Kind kind) {
    define(kind, false).put();
    observed.idle(4);
    simulation.crash();
    job.dueIn(30).put();
    observed.workUntil(60);
    assertEquals(1, observed.starts.size());
  }

  @ParameterizedTest
  @CsvSource({"SKIP,1", "REPLACE,1", "ALLOW,2", "QUEUE,2"})
  void onlyAllowAndQueueKeepAWaitingExecution(Overlap overlap, int starts) {
    define(Kind.WORKER, false).set(JobSchema.OVERLAP_POLICY, overlap).put();
    observed.idle(6);
    job.dueIn(10).put();
    observed.workUntil(30);
    assertEquals(starts, observed.starts.size());
  }

  @Test
  void anExecutionThatATriggerHasTakenOverIsNeitherMissedNorMoved() {
    define(Kind.WORKER, false).set(JobSchema.MISFIRE_MAX_AGE, Duration.ofSeconds(10)).put();
    observed.idle(6);
    job.trigger(null);
    observed.idle(30);
    job.dueIn(3600).put();
    observed.workUntil(40);
    assertEquals(JobStatus.PENDING, simulation.job("job").status());
    assertEquals(List.of(Outcome.COMPLETED), observed.outcomes());
  }

  @ParameterizedTest
  @EnumSource
  void aTriggerEndsTheJitter(Kind kind) {
    define(kind, false).set(JobSchema.JITTER, Duration.ofHours(6)).put();
    observed.workUntil(10);
    assertEquals(List.of(), observed.starts);
    job.trigger(null);
    observed.workUntil(12);
    assertEquals(JobStatus.COMPLETED, simulation.job("job").status());
  }

  @ParameterizedTest
  @EnumSource
  void theBackfillOfACompletedJobCanBePausedAndCancelled(Kind kind) {
    define(kind, true).set(JobSchema.MAX_OCCURRENCES, 1L).put();
    observed.workUntil(10);
    job.perform(Operation.BACKFILL);
    assertNull(job.perform(Operation.PAUSE));
    observed.workUntil(20);
    job.perform(Operation.RESUME);
    assertEquals(JobStatus.COMPLETED, simulation.job("job").status());
    assertNull(job.perform(Operation.CANCEL));
    observed.workUntil(30);
    assertEquals(1, observed.starts.size());
    assertEquals(Collections.nCopies(3, Outcome.CANCELLED), observed.outcomes());
  }

  @ParameterizedTest
  @EnumSource(names = {"CALLBACK", "WORKER"})
  void aLeasedJobIsInProgressAfterAResume(Kind kind) {
    define(kind, false).put();
    observed.start(6);
    job.perform(Operation.PAUSE);
    assertEquals(JobStatus.IN_PROGRESS, simulation.resume("job").status());
  }

  @ParameterizedTest
  @CsvSource({
    "WORKER,true,2,false,",
    "WORKER,true,2,true,",
    "CALLBACK,true,2,false,",
    "CALLBACK,true,2,true,",
    "WORKER,false,2,true,7",
    "WORKER,true,1,false,7"
  })
  void onlyANewTimeWithANewPayloadClearsTheCheckpoint(
      Kind kind, boolean newTime, String payload, boolean whileRunning, String checkpoint) {
    define(kind, false).put();
    observed.start(6);
    if (!whileRunning) {
      observed.fail();
    }
    (newTime ? job.dueIn(40) : job).set(JobSchema.PAYLOAD, payload).put();
    observed.fail();
    observed.workUntil(60);
    assertEquals(checkpoint, observed.starts.get(1).checkpoint());
  }

  @ParameterizedTest
  @CsvSource({"WORKER,true,7", "CALLBACK,true,7", "WORKER,false,"})
  void aRedeliveryResumesOnRequest(Kind kind, boolean resume, String checkpoint) {
    define(kind, false).set(JobSchema.MAX_ATTEMPTS, 1L).put();
    observed.start(6);
    observed.fail();
    observed.idle(1);
    simulation.apply(
        new ManualRunCommand.RedeliverExecution(
            ObservedJob.ID, Simulation.in(5), new RedeliveryOptions(null, resume, false), null));
    observed.workUntil(15);
    assertEquals(checkpoint, observed.starts.get(1).checkpoint());
  }

  @ParameterizedTest
  @EnumSource
  void anAttemptThatBeganAtMostOnceIsNotRetried(Kind kind) {
    define(kind, false).set(JobSchema.DELIVERY, Guarantee.AT_MOST_ONCE).put();
    observed.start(6);
    job.change(JobSchema.DELIVERY, null);
    observed.fail();
    assertEquals(List.of(Outcome.FAILED), observed.outcomes());
  }

  @Test
  void aTriggerOfAPausedOneTimeJobStartsItsReleasedLease() {
    define(Kind.WORKER, false).put();
    observed.start(6);
    job.perform(Operation.PAUSE);
    observed.report(new LeaseReport.Release(Duration.ofHours(6), null));
    job.trigger(null);
    observed.start(1);
    observed.report(LeaseFixture.RELEASE);
    observed.workUntil(20);
    assertEquals(List.of(Outcome.COMPLETED), observed.outcomes());
    assertEquals(JobStatus.COMPLETED, simulation.job("job").status());
  }

  @Test
  void anExecutionThatAResumeAsksForOutlastsItsMaxAgeAndANewPayload() {
    define(Kind.WORKER, false).set(JobSchema.MISFIRE_MAX_AGE, Duration.ofSeconds(10)).put();
    job.perform(Operation.PAUSE);
    observed.idle(30);
    simulation.apply(new PauseCommand.EndPause(ObservedJob.ID, null, Misfire.FIRE_ALL, null));
    observed.idle(2);
    job.change(JobSchema.PAYLOAD, "2");
    observed.workUntil(40);
    assertEquals("2", observed.starts.getFirst().payload());
  }

  @Test
  void inFormat18AnyReplacementRenewsTheDeadlineOfATicket() {
    simulation.format = LogFormat.VERSION_1_1;
    define(Kind.WORKER, false).set(JobSchema.MISFIRE_MAX_AGE, Duration.ofSeconds(10)).put();
    job.perform(Operation.PAUSE);
    observed.idle(30);
    job.perform(Operation.RESUME);
    observed.idle(2);
    job.change(JobSchema.PAYLOAD, "2");
    assertEquals(1, simulation.store().reader().leases().ticketDeadlines(2).size());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aReleaseUnblocksATriggerOfThePauseAndOutlastsItsMaxAge(boolean recurring) {
    define(Kind.WORKER, recurring)
        .set(JobSchema.OVERLAP_POLICY, Overlap.QUEUE)
        .set(JobSchema.MAX_OCCURRENCES, 1L)
        .set(JobSchema.MISFIRE_MAX_AGE, Duration.ofSeconds(10))
        .put();
    observed.start(6);
    job.perform(Operation.PAUSE);
    job.trigger(null);
    observed.idle(1);
    observed.report(LeaseFixture.RELEASE);
    observed.workUntil(60);
    assertEquals(List.of(Outcome.COMPLETED), observed.outcomes());
    simulation.apply(new PauseCommand.EndPause(ObservedJob.ID, null, Misfire.FIRE_ALL, null));
    observed.workUntil(65);
    assertEquals(List.of(Outcome.COMPLETED, Outcome.COMPLETED), observed.outcomes());
  }

  @ParameterizedTest
  @EnumSource
  void anAutomaticPauseHoldsQueuedTriggers(Kind kind) {
    queueTriggers(kind);
    observed.fail();
    observed.workUntil(30);
    assertEquals(List.of(Outcome.FAILED), observed.outcomes());
    job.perform(Operation.RESUME);
    observed.workUntil(40);
    assertEquals(5, observed.starts.size());
  }

  @ParameterizedTest
  @EnumSource
  void aPauseAfterAFailoverHoldsQueuedTriggers(Kind kind) {
    queueTriggers(kind);
    simulation.crash();
    job.perform(Operation.PAUSE);
    observed.workUntil(30);
    // A lease continues, but a call that the failover has cut off is repeated only after the
    // resume.
    assertEquals(
        kind == Kind.WEBHOOK ? List.of() : List.of(Outcome.COMPLETED), observed.outcomes());
    job.perform(Operation.RESUME);
    observed.workUntil(40);
    assertEquals(Collections.nCopies(5, Outcome.COMPLETED), observed.outcomes());
  }

  private void queueTriggers(Kind kind) {
    define(kind, true)
        .withoutSchedule()
        .set(JobSchema.MANUAL, true)
        .set(JobSchema.MAX_ATTEMPTS, 1L)
        .set(JobSchema.PAUSE_AFTER_FAILURES, 1L)
        .put();
    for (int i = 0; i < 5; i++) {
      job.trigger(Overlap.QUEUE);
    }
    observed.start(1);
  }

  @ParameterizedTest
  @EnumSource
  void aResumedTriggerWaitsForTheRetryOfALaterOne(Kind kind) {
    define(kind, true).withoutSchedule().set(JobSchema.MANUAL, true).put();
    job.trigger(null);
    job.perform(Operation.PAUSE);
    observed.idle(1);
    job.trigger(null);
    observed.start(1);
    observed.fail();
    job.perform(Operation.RESUME);
    observed.workUntil(50);
    assertEquals(
        List.of(Simulation.in(1), Simulation.in(1), Simulation.in(0)),
        observed.starts.stream().map(ObservedJob.Start::due).toList());
  }

  @Test
  void postponingAPausedJobRecordsNoMiss() {
    define(Kind.WORKER, false).put();
    observed.idle(6);
    job.perform(Operation.PAUSE);
    job.dueIn(5).put();
    job.perform(Operation.RESUME);
    observed.workUntil(20);
    assertEquals(List.of(Outcome.COMPLETED), observed.outcomes());
  }

  @Test
  void theExplanationNamesTheWaitOfASuspendedExecution() {
    LeaseFixture workers = new LeaseFixture(simulation);
    workers.enqueue("parent");
    GrantedLease lease = workers.take();
    JobDraft child =
        new JobDraft(
            new JobValues().set(JobSchema.DELAY, Duration.ofMinutes(1)),
            null,
            null,
            NamespaceName.DEFAULT);
    simulation.askServices(it ->
        it.steps()
            .createChildren(
                lease.token(), NamespaceName.DEFAULT, "sync", new TreeMap<>(Map.of("a", child))));
    workers.report(lease, new LeaseReport.AwaitChildren("sync", Duration.ofHours(1)));
    String text =
        simulation
            .askServices(it -> it.insight().explain(lease.job(), lease.due(), Consistency.LOCAL))
            .toString();
    assertTrue(text.contains("waiting for 1 of the 1 children in group \"sync\""), text);
  }

  @Test
  void anExecutionWhoseStepsArePartlyPurgedCanOnlyRestart() {
    LeaseFixture workers = new LeaseFixture(simulation);
    workers.enqueue("a");
    GrantedLease lease = workers.take();
    workers.report(lease, new LeaseReport.SaveStep("mail", "1"));
    workers.report(lease, new LeaseReport.Fail("broken", true, null, null, null));
    workers.advance(1);
    simulation.apply(new HistoryCommand.PurgeHistory(simulation.now(), simulation.now(), 2, null));
    Function<RedeliveryOptions.Steps, Reply> redeliver =
        steps ->
            simulation.apply(
                new ManualRunCommand.RedeliverExecution(
                    lease.job(),
                    lease.due(),
                    new RedeliveryOptions(null, false, false, steps),
                    null));
    assertInstanceOf(Reply.Refused.class, redeliver.apply(RedeliveryOptions.Steps.KEEP));
    assertInstanceOf(Reply.Placed.class, redeliver.apply(RedeliveryOptions.Steps.RESTART));
  }
}
