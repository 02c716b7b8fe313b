package io.scheduleddb.scheduler;

import static io.scheduleddb.scheduler.Simulation.in;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.Policies.Guarantee;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.testkit.checker.RecordedEvents;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Jobs whose time zone has been removed from the time zone data.
class StrandedTest {
  private static final String WHY = "the leader's time zone data does not include " + MovingZone.ID;

  @TempDir Path directory;
  private Simulation simulation;

  @BeforeEach
  void boot() {
    MovingZone.set(2);
    simulation = new Simulation(directory, 1);
    simulation.advance(Duration.ofSeconds(1));
  }

  @AfterEach
  void close() {
    simulation.close();
  }

  private static Policies policies(Misfire misfire, Overlap overlap, Guarantee guarantee) {
    return new Policies(misfire, overlap, guarantee);
  }

  /// Creates a job that is due every minute, from 60 s on.
  private void minutely(String id, Policies policies) {
    Schedule schedule = new Schedule.Cron("* * * * *", MovingZone.ID);
    simulation.apply(JobSamples.create(id, schedule, in(60), policies, Bounds.NONE));
  }

  @Test
  void theDueExecutionIsDeliveredAndOnlyThatJobIsPaused() {
    minutely("job", JobSamples.RECURRING);
    simulation.apply(JobSamples.every("other", Duration.ofMinutes(1), in(0)));
    MovingZone.forget();
    try (RecordedEvents recorded = new RecordedEvents()) {
      simulation.advance(Duration.ofSeconds(200));
      assertEquals(List.of("job-paused"), recorded.names());
      assertEquals(Map.of("job", "job"), recorded.events().getFirst().fields());
    }
    assertEquals(List.of(in(60)), simulation.arrivals("job"));
    assertEquals(List.of(Outcome.COMPLETED), simulation.outcomes("job"));
    assertEquals(JobStatus.PAUSED, simulation.job("job").status());
    assertEquals(WHY, simulation.job("job").reason());
    assertEquals(3, simulation.arrivals("other").size());
  }

  @Test
  void theJobCanBeResumedOnceTheZoneIsKnown() {
    minutely("job", JobSamples.RECURRING);
    MovingZone.forget();
    simulation.advance(Duration.ofSeconds(100));
    ProblemException refusal = assertThrows(ProblemException.class, () -> simulation.resume("job"));
    assertEquals(Problem.Kind.CONFLICT, refusal.problem().kind());
    assertTrue(refusal.getMessage().contains(MovingZone.ID), refusal.getMessage());
    MovingZone.set(2);
    simulation.resume("job");
    simulation.advance(Duration.ofSeconds(100));
    assertEquals(List.of(in(60), in(120), in(180)), simulation.arrivals("job"));
    assertEquals(3, simulation.history("job").size());
  }

  @Test
  void everyOutcomeOfTheDueExecutionIsRecorded() {
    minutely("skip", policies(Misfire.SKIP, Overlap.SKIP, Guarantee.AT_LEAST_ONCE));
    minutely("last", policies(Misfire.FIRE_LAST, Overlap.SKIP, Guarantee.AT_LEAST_ONCE));
    minutely("once", policies(Misfire.FIRE_ALL, Overlap.SKIP, Guarantee.AT_MOST_ONCE));
    simulation.advance(Duration.ofSeconds(58));
    simulation.sleep(Duration.ofSeconds(31));
    MovingZone.forget();
    simulation.crash();
    simulation.advance(Duration.ofSeconds(30));
    assertEquals(List.of(Outcome.MISSED), simulation.outcomes("skip"));
    assertEquals(List.of(Outcome.COMPLETED), simulation.outcomes("last"));
    assertEquals(List.of(Outcome.COMPLETED), simulation.outcomes("once"));
    for (String job : List.of("skip", "last", "once")) {
      assertEquals(JobStatus.PAUSED, simulation.job(job).status(), job);
      assertEquals(1, simulation.job(job).executions(), job);
    }
  }

  @Test
  void thePauseHoldsAWaitingExecution() {
    simulation.receiver = _ -> null;
    minutely("job", policies(Misfire.FIRE_LAST, Overlap.QUEUE, Guarantee.AT_LEAST_ONCE));
    simulation.advance(Duration.ofSeconds(100));
    MovingZone.forget();
    simulation.advance(Duration.ofSeconds(60));
    assertEquals(List.of(), simulation.outcomes("job"));
    assertEquals(in(120), simulation.job("job").nextDue());
    assertEquals(JobStatus.PAUSED, simulation.job("job").status());
  }

  @Test
  void aTriggerNeedsNoZone() {
    minutely("job", JobSamples.RECURRING);
    MovingZone.forget();
    Reply.Placed triggered =
        simulation.ask(
            jobs -> jobs.trigger(new JobId("job"), null, null, null, Precondition.none()));
    simulation.advance(Duration.ofSeconds(1));
    assertEquals(List.of(triggered.due()), simulation.arrivals("job"));
    assertEquals(JobStatus.PENDING, simulation.job("job").status());
  }

  @Test
  void aCancelNeedsNoZone() {
    minutely("job", JobSamples.RECURRING);
    MovingZone.forget();
    simulation.apply(new JobCommand.CancelJob(new JobId("job"), null, List.of()));
    assertEquals(List.of(Outcome.CANCELLED), simulation.outcomes("job"));
    var scheduling = simulation.scheduler().services().jobs();
    assertEquals(JobStatus.CANCELLED, scheduling.job(new JobId("job"), Consistency.LOCAL).status());
  }
}
