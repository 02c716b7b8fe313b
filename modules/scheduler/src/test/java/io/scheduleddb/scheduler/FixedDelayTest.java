package io.scheduleddb.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.testkit.simulation.SimulatedCallSender;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A job has a fixed delay of 10 seconds, and each of its calls takes 20 seconds.
class FixedDelayTest {
  private static final JobId ID = new JobId("poll");

  @TempDir Path directory;
  private Simulation simulation;
  private int status = 200;
  private final JobValues job =
      new JobValues()
          .set(JobSchema.ID, "poll")
          .set(JobSchema.WEBHOOK_URL, "http://receiver.test/")
          .set(JobSchema.FIXED_DELAY, Duration.ofSeconds(10));

  @BeforeEach
  void boot() {
    simulation = new Simulation(directory, 1);
    simulation.receiver = _ -> new SimulatedCallSender.Response(status, Duration.ofSeconds(20));
  }

  @AfterEach
  void close() {
    simulation.close();
  }

  private void put() {
    simulation.ask(jobs ->
        jobs.replace(new JobDraft(job, null, null, NamespaceName.DEFAULT), Precondition.none()));
  }

  private List<Long> callsUntil(int second) {
    simulation.advance(Duration.between(simulation.now(), Simulation.in(second)));
    return simulation.arrivals("poll").stream()
        .map(at -> Duration.between(Simulation.in(0), at).toSeconds())
        .toList();
  }

  @Test
  void theDelayBeginsWhenAnExecutionEnds() {
    put();
    assertEquals(List.of(0L, 30L, 60L), callsUntil(70));
    assertNull(simulation.job("poll").nextDue());
  }

  @Test
  void aFailureDoesNotEndTheSchedule() {
    status = 400;
    put();
    assertEquals(List.of(0L, 30L), callsUntil(55));
    assertEquals(List.of(Outcome.FAILED, Outcome.FAILED), simulation.outcomes("poll"));
  }

  @Test
  void theBoundsApply() {
    job.set(JobSchema.START_DATE, Simulation.in(5)).set(JobSchema.LAST_DATE, Simulation.in(60));
    put();
    assertEquals(List.of(5L, 35L), callsUntil(200));
    assertEquals(JobStatus.COMPLETED, simulation.job("poll").status());
  }

  @Test
  void aNewDelayAppliesAfterTheRunningExecution() {
    put();
    callsUntil(5);
    job.set(JobSchema.FIXED_DELAY, Duration.ofSeconds(3));
    put();
    assertEquals(List.of(0L, 23L, 46L), callsUntil(50));
  }

  @Test
  void repeatingTheDeclarationChangesNothing() {
    put();
    callsUntil(25);
    put();
    assertEquals(List.of(0L, 30L), callsUntil(40));
  }

  @Test
  void aTriggerDoesNotMoveTheSchedule() {
    job.set(JobSchema.FIXED_DELAY, Duration.ofSeconds(60));
    put();
    callsUntil(25);
    simulation.ask(jobs -> jobs.trigger(ID, null, null, null, Precondition.none()));
    assertEquals(List.of(0L, 25L, 80L), callsUntil(90));
  }

  @Test
  void theScheduleContinuesAfterATriggerHasReplacedTheRunningExecution() {
    status = 503;
    job.set(JobSchema.OVERLAP_POLICY, Policies.Overlap.REPLACE)
        .set(JobSchema.INITIAL_BACKOFF, Duration.ofMinutes(1));
    put();
    callsUntil(21);
    status = 200;
    simulation.ask(jobs -> jobs.trigger(ID, null, null, null, Precondition.none()));
    assertEquals(3, callsUntil(55).size());
  }

  @Test
  void aCancelledJobIsNotScheduledAgain() {
    put();
    callsUntil(5);
    simulation.ask(jobs -> jobs.cancel(ID, null, Precondition.none()));
    assertEquals(List.of(0L), callsUntil(90));
  }

  @Test
  void calendarsAreRejected() {
    job.set(JobSchema.EXCLUDE_CALENDARS, List.of("holidays"));
    assertEquals(
        "/exclude_calendars: is allowed only with cron_expression, interval or rrule",
        assertThrows(ProblemException.class, this::put).problem().detail());
  }

  @Test
  void aReplacementFromALaggingNodeOpensNoSecondExecution() {
    put();
    callsUntil(29);
    JobCommand.CreateJob other =
        JobSamples.create(
            "poll",
            new Schedule.FixedDelay(Duration.ofSeconds(5)),
            Simulation.in(36),
            JobSamples.RECURRING,
            Bounds.NONE);
    // The node still knows the due time that an earlier replacement has withdrawn.
    List<Instant> withdrawn = List.of(Simulation.in(30).plusMillis(500));
    simulation.apply(
        new JobCommand.ReplaceJob(other, Simulation.in(31), List.of(), withdrawn, List.of()));
    assertEquals(1, simulation.store().reader().entries(simulation.job("poll").number()).size());
  }

  @Test
  void aStartDateThatIsSetDuringAnExecutionPostponesTheNextOne() {
    put();
    callsUntil(5);
    job.set(JobSchema.START_DATE, Simulation.in(100));
    put();
    assertEquals(List.of(0L, 100L, 130L), callsUntil(140));
  }
}
