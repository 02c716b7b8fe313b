package io.scheduleddb.scheduler;

import static io.scheduleddb.scheduler.NightlyJob.night;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.job.JobHealth;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.log.LogFormat;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.service.JobService;
import io.scheduleddb.api.service.PauseService;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Whatever holds a job's scheduled times, its misfire policy decides, and losses are reported.
class HeldTimesTest {
  enum Hold {
    OUTAGE,
    PAUSE,
    PAUSE_AFTER_THE_FIRST_NIGHT,
    NO_WORKER
  }

  @TempDir Path directory;
  private Simulation simulation;
  private NightlyJob job;

  @BeforeEach
  void boot() {
    simulation = new Simulation(directory, 1);
    job = new NightlyJob(simulation);
  }

  @AfterEach
  void close() {
    simulation.close();
  }

  private void holdForFourNights(Hold hold) {
    switch (hold) {
      case OUTAGE -> {
        simulation.sleep(Duration.between(simulation.now(), night(4).plusSeconds(60)));
        simulation.crash();
        simulation.advance(Duration.ofSeconds(5));
      }
      case PAUSE, PAUSE_AFTER_THE_FIRST_NIGHT -> {
        job.waitThrough(hold == Hold.PAUSE ? 0 : 1);
        job.pause(null);
        job.waitThrough(4);
        job.resume(null);
      }
      case NO_WORKER -> job.waitThrough(4);
    }
  }

  @ParameterizedTest
  @EnumSource
  void theNewestTimeRunsAndTheOthersAreReported(Hold hold) {
    job.put();
    holdForFourNights(hold);
    assertEquals(List.of(night(4)), job.work());
    assertEquals(3, job.missed().values().stream().mapToInt(Integer::intValue).sum());
    assertEquals(night(1), Collections.min(job.missed().keySet()));
    assertTrue(JobHealth.of(simulation.job("job")).isHealthy());
    assertNull(simulation.job("job").healthRecord().dropped());
  }

  @ParameterizedTest
  @EnumSource
  void fireAllLosesNothing(Hold hold) {
    job.set(JobSchema.MISFIRE_POLICY, Misfire.FIRE_ALL).put();
    holdForFourNights(hold);
    assertEquals(List.of(night(1), night(2), night(3), night(4)), job.work());
    assertEquals(Map.of(), job.missed());
  }

  @Test
  void theNewestTimeWaitsForAnOlderOneThatAWorkerTookFirst() {
    job.put();
    job.waitThrough(1);
    simulation.sleep(Duration.between(simulation.now(), night(3).plusSeconds(60)));
    GrantedLease oldest = new LeaseFixture(simulation).take();
    assertEquals(List.of(), job.work());
    job.report(oldest, LeaseFixture.COMPLETE);
    assertEquals(List.of(night(3)), job.work());
    assertEquals(Map.of(night(2), 1), job.missed());
  }

  @Test
  void aLongOutageIsOneEventAndAShortOneNone() {
    job.set(JobSchema.CRON_EXPRESSION, "* * * * *").put();
    simulation.sleep(Duration.ofMinutes(30));
    simulation.crash();
    simulation.advance(Duration.ofSeconds(5));
    job.work();
    assertEquals(Map.of(), job.missed());
    simulation.sleep(Duration.ofDays(2));
    simulation.crash();
    simulation.advance(Duration.ofSeconds(5));
    job.work();
    assertEquals(Map.of(Simulation.in(31 * 60), 2 * 24 * 60 - 1), job.missed());
  }

  @Test
  void aMissThatCountsAsAFailureIsOneEvent() {
    job.set(JobSchema.MISFIRE_POLICY, Misfire.SKIP).put();
    holdForFourNights(Hold.OUTAGE);
    assertEquals(List.of(), job.work());
    assertEquals(Map.of(night(1), 4), job.missed());
  }

  @Test
  void waitingForAWorkerIsNoMisfire() {
    job.set(JobSchema.MISFIRE_POLICY, Misfire.SKIP).put();
    job.waitThrough(1);
    assertEquals(List.of(night(1)), job.work());
  }

  @Test
  void aTimeThatWasSkippedOnRequestIsNotReported() {
    job.put();
    job.waitThrough(1);
    job.pause(null);
    job.waitThrough(3);
    job.resume(Misfire.SKIP);
    assertEquals(List.of(), job.work());
    assertEquals(Map.of(), job.missed());
  }

  @Test
  void aShortPauseKeepsAnExecutionThatWaitsForAWorker() {
    job.put();
    job.waitThrough(1);
    job.pause(null);
    assertEquals(List.of(), job.work());
    assertEquals(new PauseService.Forecast(1, 0), job.forecast());
    job.resume(null);
    assertEquals(List.of(night(1)), job.work());
  }

  @Test
  void theMaxAgeAppliesInAPause() {
    job.set(JobSchema.MISFIRE_MAX_AGE, Duration.ofSeconds(30)).put();
    job.pause(null);
    job.waitThrough(1);
    assertEquals(new PauseService.Forecast(0, 1), job.forecast());
    job.resume(null);
    assertEquals(List.of(), job.work());
    assertEquals(Map.of(night(1), 1), job.missed());
  }

  @ParameterizedTest
  @EnumSource(names = {"FIRE_LAST", "FIRE_ALL"})
  void heldTimesOutlastANewSchedule(Misfire policy) {
    job.set(JobSchema.MISFIRE_POLICY, policy).put();
    job.pause(null);
    job.waitThrough(2);
    job.set(JobSchema.CRON_EXPRESSION, "0 1 * * *").put();
    job.resume(null);
    boolean keepsAll = policy == Misfire.FIRE_ALL;
    assertEquals(keepsAll ? List.of(night(1), night(2)) : List.of(night(2)), job.work());
    assertEquals(keepsAll ? Map.of() : Map.of(night(1), 1), job.missed());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aTriggerDuringAPauseStandsInForTheHeldTime(boolean wasWaiting) {
    job.put();
    job.waitThrough(wasWaiting ? 1 : 0);
    job.pause(null);
    job.waitThrough(1);
    Instant triggered = job.trigger(null);
    assertEquals(List.of(triggered), job.work());
    assertEquals(new PauseService.Forecast(0, 1), job.forecast());
    job.resume(null);
    assertEquals(List.of(), job.work());
    assertEquals(Map.of(), job.missed());
    assertEquals(0, job.backfill(night(1)));
  }

  @ParameterizedTest
  @CsvSource({"0,1,false", "1,1,false", "0,2,false", "1,2,false", "0,1,true", "1,1,true"})
  void aTimeThatATriggerReplacedIsNotReportedIfALaterOneFollows(
      int pausedAfter, int triggeredAfter, boolean isEdited) {
    job.put();
    job.waitThrough(pausedAfter);
    job.pause(null);
    job.waitThrough(triggeredAfter);
    Instant triggered = job.trigger(null);
    assertEquals(List.of(triggered), job.work());
    job.waitThrough(triggeredAfter + 1);
    if (isEdited) {
      job.set(JobSchema.CRON_EXPRESSION, "0 2 * 1-12 *").put();
    }
    job.resume(null);
    assertEquals(List.of(night(triggeredAfter + 1)), job.work());
    assertEquals(triggeredAfter == 1 ? Map.of() : Map.of(night(1), 1), job.missed());
    assertEquals(0, job.backfill(night(triggeredAfter)));
  }

  @Test
  void triggersThatWaitForTheirTurnAreNotOverdueEntries() {
    job.put();
    job.trigger("first");
    job.take();
    job.trigger("second");
    job.trigger("third");
    simulation.advance(Duration.ofSeconds(25));
    assertEquals(0, simulation.ask(JobService::backlog).overdue());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theHeldTimeWaitsForTheOutcomeOfATrigger(boolean succeeds) {
    job.put();
    job.pause(null);
    job.waitThrough(1);
    job.trigger(null);
    job.report(job.take(), LeaseFixture.FAIL);
    job.resume(null);
    simulation.advance(Duration.ofSeconds(10));
    GrantedLease retry = job.take();
    job.report(
        retry,
        succeeds ? LeaseFixture.COMPLETE : new LeaseReport.Fail("broken", true, null, null, null));
    assertEquals(succeeds ? List.of() : List.of(night(1)), job.work());
  }

  @Test
  void aBackfillRefusesTheTimesThatAPauseMayDrop() {
    job.put();
    job.pause(null);
    job.waitThrough(3);
    String message =
        assertThrows(ProblemException.class, () -> job.backfill(night(1))).getMessage();
    assertTrue(message.contains("holds the times from " + night(1)), message);
  }

  @Test
  void skipAppliesToTheTimesThatAPausedQueueHolds() {
    job.set(JobSchema.MISFIRE_POLICY, Misfire.SKIP).put();
    simulation.apply(new QueueCommand.PauseQueue("work", true, null));
    job.waitThrough(2);
    simulation.apply(new QueueCommand.PauseQueue("work", false, null));
    assertEquals(List.of(), job.work());
    assertEquals(Map.of(night(1), 1, night(2), 1), job.missed());
  }

  private JobHealth healthAfterASuccessInAnAutomaticPause() {
    job.set(JobSchema.PAUSE_AFTER_FAILURES, 1L).put();
    job.waitThrough(1);
    job.report(job.take(), new LeaseReport.Fail("broken", true, null, null, null));
    job.trigger(null);
    assertEquals(1, job.work().size());
    return JobHealth.of(simulation.job("job"));
  }

  @Test
  void aJobThatTheServerHasPausedIsUnhealthyUntilItIsResumed() {
    assertEquals(JobHealth.Reason.PAUSED, healthAfterASuccessInAnAutomaticPause().reason());
    assertEquals(1, simulation.deliveries().size(), "only the pause is reported");
    job.resume(null);
    assertTrue(JobHealth.of(simulation.job("job")).isHealthy());
    job.waitThrough(2);
    job.work();
    assertTrue(simulation.deliveries().getLast().target().payload().contains("recovered"));
  }

  @Test
  void aSuccessEndsTheTroubleOfAPausedJobDuringARollingUpgrade() {
    simulation.format = LogFormat.VERSION_1_5;
    assertTrue(healthAfterASuccessInAnAutomaticPause().isHealthy());
  }

  @ParameterizedTest
  @CsvSource({"FIRE_LAST, false", "FIRE_LAST, true", "FIRE_ALL, false", "FIRE_ALL, true"})
  void aTriggerStandsInForARetryUnlessEachTimeMatters(Misfire policy, boolean isPaused) {
    job.set(JobSchema.MISFIRE_POLICY, policy).put();
    job.waitThrough(1);
    for (int attempt = 1; attempt <= 7; attempt++) {
      simulation.sleep(Duration.ofMinutes(10));
      job.report(job.take(), LeaseFixture.FAIL);
    }
    if (isPaused) {
      job.pause(null);
    }
    Instant triggered = job.trigger(null);
    List<Instant> ran = new ArrayList<>(job.work());
    if (isPaused) {
      job.resume(null);
    }
    simulation.sleep(Duration.ofHours(1));
    ran.addAll(job.work());
    assertEquals(
        policy == Misfire.FIRE_ALL ? List.of(night(1), triggered) : List.of(triggered),
        ran.stream().sorted().toList());
  }

  @Test
  void aTriggerThatFailsOrHasAPayloadStandsInForNothing() {
    job.put();
    job.pause(null);
    job.waitThrough(1);
    job.trigger(null);
    job.report(job.take(), new LeaseReport.Fail("broken", true, null, null, null));
    job.trigger("42");
    GrantedLease running = job.take();
    job.resume(null);
    assertEquals(List.of(), job.work(), "the held time waits for the trigger");
    job.report(running, LeaseFixture.COMPLETE);
    assertEquals(List.of(night(1)), job.work());
  }

  @ParameterizedTest
  @EnumSource
  void triggersAndAScheduledTimeAllRunInOrder(Misfire policy) {
    job.set(JobSchema.MISFIRE_POLICY, policy).put();
    simulation.sleep(Duration.between(simulation.now(), night(1).minusSeconds(20)));
    List<Instant> expected = new ArrayList<>(List.of(job.trigger("1"), job.trigger("2")));
    job.waitThrough(1);
    expected.addAll(List.of(night(1), job.trigger(null), job.trigger(null)));
    assertEquals(expected, job.work());
    assertEquals(Map.of(), job.missed());
  }

  @Test
  void waitingTriggersDoNotCutTheRetriesOfAnEarlierOneShort() {
    job.put();
    Instant first = job.trigger("1");
    Instant second = job.trigger("2");
    for (int attempt = 1; attempt <= 7; attempt++) {
      GrantedLease lease = job.take();
      assertEquals(first, lease.due());
      job.report(lease, LeaseFixture.FAIL);
      simulation.sleep(Duration.ofMinutes(30));
      simulation.advance(Duration.ofSeconds(1));
    }
    assertEquals(List.of(first, second), job.work());
  }

  @Test
  void aPauseFromBeforeTheUpgradeStillSkips() {
    simulation.format = LogFormat.VERSION_1_5;
    job.put();
    job.pause(null);
    simulation.format = LogFormat.NEWEST;
    job.waitThrough(2);
    job.pause(null);
    job.resume(null);
    assertEquals(List.of(), job.work());
    assertEquals(Map.of(), job.missed());
  }

  @Test
  void theOldestTimeRunsUnreportedDuringARollingUpgrade() {
    simulation.format = LogFormat.VERSION_1_5;
    job.put();
    job.waitThrough(2);
    job.trigger(null);
    assertEquals(List.of(night(1)), job.work());
    assertEquals(Map.of(), job.missed());
  }

  @Test
  void aTriggerStandsInForNothingDuringARollingUpgrade() {
    simulation.format = LogFormat.VERSION_1_5;
    job.put();
    job.pause(Misfire.FIRE_LAST);
    job.waitThrough(1);
    job.trigger(null);
    job.work();
    job.resume(null);
    assertEquals(List.of(night(1)), job.work());
  }
}
