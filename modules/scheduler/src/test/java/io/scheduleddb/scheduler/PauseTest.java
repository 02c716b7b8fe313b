package io.scheduleddb.scheduler;

import static io.scheduleddb.scheduler.Simulation.in;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.delivery.CallSender.Delivery;
import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobMetadata;
import io.scheduleddb.api.job.JobNotifications;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Pause;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.Policies.Guarantee;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.job.StoredReason;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.LogFormat;
import io.scheduleddb.api.log.PauseCommand;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.api.schedule.JobExclusions;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.scheduler.policy.MisfireRules;
import io.scheduleddb.testkit.simulation.SimulatedCallSender;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Pauses, and the executions that become due during them. The jobs are due every ten seconds.
class PauseTest {
  private static final Duration TEN = Duration.ofSeconds(10);
  private static final Precondition ANY = Precondition.none();

  @TempDir Path directory;
  private Simulation simulation;

  @BeforeEach
  void boot() {
    simulation = new Simulation(directory, 1);
    simulation.advance(Duration.ofMillis(1_500));
  }

  @AfterEach
  void close() {
    simulation.close();
  }

  private void advance(int seconds) {
    simulation.advance(Duration.ofSeconds(seconds));
  }

  private void every(Bounds bounds) {
    simulation.apply(JobSamples.every("r", TEN, in(0), JobSamples.RECURRING, bounds));
  }

  private void pause(@Nullable Instant until, @Nullable Misfire misfire) {
    simulation.askServices(
        services -> services.pauses().pause(new JobId("r"), until, misfire, "wait", ANY));
  }

  private void resume(@Nullable Misfire misfire) {
    simulation.askServices(
        services -> services.pauses().resume(new JobId("r"), misfire, "on", ANY));
  }

  private List<Instant> dues() {
    return simulation.history("r").stream().map(Execution::due).toList();
  }

  @Test
  void aPauseWithSkipMissesItsTimes() {
    every(Bounds.NONE);
    pause(null, Misfire.SKIP);
    advance(34);
    resume(null);
    advance(10);
    assertEquals(List.of(in(40)), simulation.arrivals("r"));
    assertEquals(List.of(in(10), in(20), in(30), in(40)), dues());
    assertEquals(
        List.of(Outcome.MISSED, Outcome.MISSED, Outcome.MISSED, Outcome.COMPLETED),
        simulation.outcomes("r"));
    assertEquals(StoredReason.DUE_DURING_PAUSE.text(), simulation.history("r").getFirst().reason());
    assertNull(simulation.job("r").pause(), "nothing is left of it");
  }

  @Test
  void fireLastAndFireAllDeliverSequentially() {
    simulation.receiver = _ -> new SimulatedCallSender.Response(200, Duration.ofSeconds(1));
    every(Bounds.NONE);
    pause(null, null);
    advance(34);
    resume(Misfire.FIRE_ALL);
    advance(4);
    assertEquals(
        List.of(Outcome.COMPLETED, Outcome.COMPLETED, Outcome.COMPLETED), simulation.outcomes("r"));
    pause(null, Misfire.FIRE_LAST);
    advance(30);
    resume(null);
    advance(2);
    assertEquals(
        List.of(Outcome.MISSED, Outcome.MISSED, Outcome.COMPLETED),
        simulation.outcomes("r").subList(3, 6));
  }

  @Test
  void aTimedPauseEndsExactlyOnceDespiteACrash() {
    every(Bounds.NONE);
    pause(in(34), Misfire.FIRE_LAST);
    advance(20);
    simulation.crash();
    advance(12);
    assertEquals(JobStatus.PAUSED, simulation.job("r").status());
    advance(1);
    assertEquals(JobStatus.PENDING, simulation.job("r").status());
    assertEquals(in(40), simulation.job("r").nextDue());
    assertEquals(
        List.of(in(34)), simulation.arrivals("r").stream().map(PauseTest::second).toList());
    advance(10);
    assertEquals(2, simulation.deliveries().size());
  }

  private static Instant second(Instant instant) {
    return Instant.ofEpochSecond(instant.getEpochSecond());
  }

  /// Pauses the job until second 20, and has no leader from then until second 61.
  private void pauseIntoOutage(Misfire ofJob, Overlap overlap, @Nullable Misfire ofPause) {
    Policies policies = new Policies(ofJob, overlap, Guarantee.AT_LEAST_ONCE);
    simulation.apply(JobSamples.every("r", TEN, in(0), policies, Bounds.NONE));
    pause(in(20), ofPause);
    simulation.sleep(Duration.ofSeconds(60));
    simulation.crash();
  }

  private List<Instant> delivered() {
    return simulation.deliveries().stream().map(Delivery::due).toList();
  }

  @Test
  void theJobsPolicyAppliesAfterAPauseThatEndedDuringAnOutage() {
    pauseIntoOutage(Misfire.FIRE_ALL, Overlap.SKIP, Misfire.SKIP);
    advance(5);
    assertEquals(List.of(in(30), in(40), in(50), in(60)), delivered());
    assertEquals(List.of(Outcome.MISSED, Outcome.MISSED), simulation.outcomes("r").subList(0, 2));
  }

  @Test
  void thePolicyOfAPauseDoesNotApplyToTheOutageAfterIt() {
    pauseIntoOutage(Misfire.FIRE_LAST, Overlap.QUEUE, Misfire.FIRE_ALL);
    advance(5);
    assertEquals(List.of(in(10), in(20), in(60)), delivered());
    assertEquals(MisfireRules.OUTAGE_REASON, simulation.history("r").get(2).reason());
  }

  @Test
  void theLastTimeOfAnOutageOverlapsTheBacklogOfThePauseBeforeIt() {
    pauseIntoOutage(Misfire.FIRE_LAST, Overlap.SKIP, Misfire.FIRE_ALL);
    advance(5);
    assertEquals(List.of(in(10), in(20)), delivered());
    assertEquals(Outcome.SKIPPED, simulation.outcomes("r").getLast());
  }

  @Test
  void aResumeThatOvertakesTheTimerDoesNotExtendThePause() {
    pauseIntoOutage(Misfire.FIRE_ALL, Overlap.SKIP, null);
    simulation.post(new PauseCommand.EndPause(new JobId("r"), null, Misfire.SKIP, "on"));
    simulation.applyLog();
    assertEquals("on", simulation.job("r").reason());
    advance(5);
    assertEquals(List.of(in(30), in(40), in(50), in(60)), delivered());
  }

  @Test
  void aOneTimeJobThatIsDueAfterItsPauseRunsAfterAnOutage() {
    simulation.apply(JobSamples.once("r", in(30)));
    pause(in(20), Misfire.SKIP);
    simulation.sleep(Duration.ofSeconds(60));
    simulation.crash();
    advance(5);
    assertEquals(List.of(Outcome.COMPLETED), simulation.outcomes("r"));
  }

  @Test
  void aPauseCoversTheOutageAfterItDuringARollingUpgrade() {
    simulation.format = LogFormat.VERSION_1_4;
    pauseIntoOutage(Misfire.FIRE_ALL, Overlap.SKIP, null);
    advance(5);
    assertEquals(JobStatus.PENDING, simulation.job("r").status());
    assertEquals(Collections.nCopies(6, Outcome.MISSED), simulation.outcomes("r"));
  }

  @Test
  void aLaterPauseChangesWhenItEnds() {
    every(Bounds.NONE);
    pause(in(15), null);
    pause(in(35), null);
    advance(30);
    assertEquals(JobStatus.PAUSED, simulation.job("r").status());
    pause(null, null);
    advance(30);
    assertEquals(JobStatus.PAUSED, simulation.job("r").status());
    simulation.apply(new PauseCommand.EndPause(new JobId("r"), in(35), null, null));
    assertEquals(JobStatus.PAUSED, simulation.job("r").status(), "that was of an earlier one");
    assertThrows(ProblemException.class, () -> pause(in(10), null));
  }

  @Test
  @Tag("extended")
  void manyPausesEndTogether() {
    for (int i = 0; i < 1_500; i++) {
      simulation.post(JobSamples.once("a" + i, in(100)));
      simulation.post(
          new PauseCommand.PauseJob(new JobId("a" + i), null, List.of(), new Pause(in(10), null)));
    }
    simulation.advance(Duration.ofMillis(8_700));
    assertEquals(0, simulation.store().reader().counts().get(JobStatus.PAUSED));
  }

  @Test
  void missedExecutionsDoNotCountTowardMaxOccurrences() {
    every(new Bounds(null, null, 2));
    pause(null, null);
    advance(60);
    resume(null);
    advance(60);
    assertEquals(List.of(in(60), in(70)), delivered());
    assertEquals(JobStatus.COMPLETED, simulation.job("r").status());
  }

  @Test
  void aJobWhoseLastExecutionWasSkippedCompletesOnResume() {
    simulation.apply(new QueueCommand.PauseQueue("mail", true, null));
    JobCommand.CreateJob once =
        JobSamples.every("r", TEN, in(0), JobSamples.RECURRING, new Bounds(null, null, 1));
    simulation.apply(JobSamples.in(new QueuePlacement("mail", 5, null), once));
    advance(10);
    pause(null, Misfire.SKIP);
    assertEquals(List.of(Outcome.SKIPPED), simulation.outcomes("r"), "it waited for its queue");
    resume(null);
    assertEquals(JobStatus.COMPLETED, simulation.job("r").status());
  }

  @Test
  void theMaxAgeDoesNotApplyToABacklogThatAResumeAsksFor() {
    simulation.apply(new QueueCommand.PutQueue(new Queue("mail", null, 1, 1, false, null), false));
    Policies policies =
        new Policies(
            Misfire.SKIP, Overlap.SKIP, Guarantee.AT_LEAST_ONCE, Duration.ofSeconds(20), 0);
    Schedule.Once once = new Schedule.Once(in(10));
    JobCommand.CreateJob create = JobSamples.create("r", once, in(10), policies, Bounds.NONE);
    simulation.apply(JobSamples.in(new QueuePlacement("mail", 5, null), create));
    pause(null, null);
    advance(60);
    resume(Misfire.FIRE_ALL);
    advance(1);
    assertEquals(List.of(Outcome.COMPLETED), simulation.outcomes("r"));
  }

  @Test
  void recordsThousandsOfMissedExecutionsInSeveralLogEntries() {
    simulation.apply(JobSamples.every("r", Duration.ofSeconds(1), in(0)));
    pause(null, null);
    simulation.sleep(Duration.ofSeconds(2_500));
    resume(Misfire.FIRE_LAST);
    simulation.advance(Duration.ofMillis(100));
    assertEquals(1, simulation.deliveries().size());
    assertEquals(in(2_501), simulation.deliveries().getFirst().due());
    assertEquals(2_502, simulation.job("r").nextDue().getEpochSecond() - in(0).getEpochSecond());
    int recorded = simulation.store().reader().executions(1, null, 10_000).size();
    assertEquals(2_501, recorded);
  }

  @Test
  void anExecutionDelayedByJitterIsNotMissed() {
    JobCommand.CreateJob plain = JobSamples.every("r", Duration.ofMinutes(10), in(0));
    JobSpec spec = plain.spec();
    JobSpec spread =
        spec.copy(it -> {
          it.metadata = new JobMetadata(null, null, spec.labels());
          it.jitter = Duration.ofMinutes(5);
          it.exclude = JobExclusions.NOTHING;
          it.placement = QueuePlacement.NONE;
          it.notifications = JobNotifications.NONE;
        });
    simulation.apply(new JobCommand.CreateJob(spread, in(600), null, null));
    advance(600);
    pause(null, Misfire.SKIP);
    advance(1);
    resume(null);
    advance(300);
    assertEquals(List.of(spread.startOf(in(600))), simulation.arrivals("r"));
    advance(300);
    pause(null, Misfire.SKIP);
    advance(400);
    resume(null);
    advance(1);
    assertEquals(List.of(Outcome.COMPLETED, Outcome.MISSED), simulation.outcomes("r"));
  }

  @Test
  void aOneTimeJobIsDeliveredLateUnlessItIsSkipped() {
    for (@Nullable Misfire misfire : new @Nullable Misfire[] {null, Misfire.SKIP}) {
      simulation.apply(JobSamples.once("r", simulation.now().plusSeconds(5)));
      pause(null, null);
      advance(60);
      resume(misfire);
      advance(1);
      assertEquals(
          misfire == null ? JobStatus.COMPLETED : JobStatus.FAILED, simulation.job("r").status());
      simulation.apply(new JobCommand.DeleteJob(new JobId("r")));
    }
    assertEquals(1, simulation.deliveries().size());
  }

  @Test
  void aCancelOrANewScheduleRecordsTheMissedExecutions() {
    every(Bounds.NONE);
    pause(null, Misfire.SKIP);
    advance(34);
    simulation.ask(jobs ->
        jobs.replace(JobSamples.draft("r", Duration.ofSeconds(7), in(0), Bounds.NONE), ANY));
    assertEquals(List.of(in(10), in(20), in(30)), dues());
    advance(10);
    simulation.ask(jobs -> jobs.cancel(new JobId("r"), "no", ANY));
    assertEquals(List.of(in(10), in(20), in(30), in(42), in(49)), dues());
    assertEquals(Outcome.CANCELLED, simulation.outcomes("r").getLast());
    assertEquals(4, simulation.outcomes("r").stream().filter(Outcome.MISSED::equals).count());
  }

  @Test
  void aPauseSkipsAnOverdueExecutionOfTheReplacedSchedule() {
    every(Bounds.NONE);
    simulation.sleep(Duration.ofSeconds(9));
    simulation.apply(
        new JobCommand.ReplaceJob(
            JobSamples.every("r", Duration.ofSeconds(60), in(0)),
            simulation.now(),
            List.of(),
            List.of(),
            List.of()));
    pause(null, Misfire.SKIP);
    advance(20);
    assertEquals(List.of(), simulation.arrivals("r"));
    assertEquals(List.of(in(10)), dues());
    assertEquals(List.of(Outcome.SKIPPED), simulation.outcomes("r"));
  }

  @Test
  void aJobReplacedRightAfterResumingUsesTheNewSchedule() {
    every(Bounds.NONE);
    pause(null, null);
    advance(34);
    simulation.apply(new PauseCommand.EndPause(new JobId("r"), null, Misfire.SKIP, null));
    simulation.ask(jobs ->
        jobs.replace(JobSamples.draft("r", Duration.ofSeconds(7), in(0), Bounds.NONE), ANY));
    advance(10);
    assertEquals(List.of(in(42)), simulation.arrivals("r"));
    assertEquals(List.of(in(10), in(20), in(30), in(42)), dues());
    simulation
        .history("r")
        .subList(0, 3)
        .forEach(each -> assertEquals(StoredReason.DUE_DURING_PAUSE.text(), each.reason()));
  }

  @Test
  void theBacklogWaitsForOpenExecutionsUnderEveryOverlapPolicy() {
    simulation.receiver = _ -> new SimulatedCallSender.Response(200, Duration.ofSeconds(65));
    for (Overlap overlap : List.of(Overlap.SKIP, Overlap.REPLACE, Overlap.QUEUE)) {
      Policies policies = new Policies(Misfire.FIRE_LAST, overlap, Guarantee.AT_LEAST_ONCE);
      Instant anchor = simulation.now().minusSeconds(59);
      simulation.apply(JobSamples.every("r", Duration.ofMinutes(1), anchor, policies, Bounds.NONE));
      advance(2);
      pause(null, null);
      advance(60);
      resume(Misfire.FIRE_LAST);
      advance(10);
      assertEquals(List.of(Outcome.COMPLETED), simulation.outcomes("r"), overlap.toString());
      Instant waited = simulation.deliveries().getLast().due();
      assertEquals(anchor.plusSeconds(120), waited, overlap.toString());
      simulation.apply(new JobCommand.DeleteJob(new JobId("r")));
    }
  }

  @Test
  void anExecutionThatIsBeingSkippedIsNotCalledWhenAPauseBringsItBack() {
    simulation.receiver = _ -> new SimulatedCallSender.Response(200, Duration.ofSeconds(9));
    every(Bounds.NONE);
    advance(17);
    simulation.logBehavior = () -> new Simulation.LogBehavior(true, true, Duration.ofMillis(1_500));
    advance(1);
    // When the second call is due, the log hasn't applied these or the first call's result yet.
    simulation.post(new PauseCommand.PauseJob(new JobId("r"), null, List.of(), null));
    simulation.post(new PauseCommand.EndPause(new JobId("r"), null, null, null));
    advance(15);
    assertEquals(List.of(Outcome.COMPLETED, Outcome.SKIPPED), simulation.outcomes("r"));
    assertEquals(List.of(in(10), in(30)), simulation.arrivals("r"));
  }
}
