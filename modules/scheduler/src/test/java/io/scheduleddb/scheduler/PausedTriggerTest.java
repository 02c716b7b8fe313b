package io.scheduleddb.scheduler;

import static io.scheduleddb.scheduler.Simulation.in;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.api.log.PauseCommand;
import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.api.schedule.Schedule;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A paused job is triggered in the millisecond in which its next execution is due.
class PausedTriggerTest {
  private static final JobId ID = new JobId("job");

  @TempDir Path directory;
  private Simulation simulation;

  @BeforeEach
  void boot() {
    simulation = new Simulation(directory, 1);
  }

  @AfterEach
  void close() {
    simulation.close();
  }

  private void triggerWhilePausedAndResume(JobCommand.CreateJob create) {
    simulation.apply(create);
    simulation.apply(new PauseCommand.PauseJob(ID, null, List.of()));
    simulation.advance(Duration.between(simulation.now(), create.firstDue()));
    simulation.apply(
        new ManualRunCommand.TriggerJob(ID, create.firstDue(), null, null, null, List.of(), null));
    simulation.advance(Duration.ofSeconds(1));
    simulation.apply(new PauseCommand.EndPause(ID, null, null, null));
    simulation.advance(Duration.ofMinutes(1));
  }

  @Test
  void theTriggerDoesNotCountTowardMaxOccurrences() {
    Schedule schedule = new Schedule.FixedDelay(Duration.ofSeconds(10));
    triggerWhilePausedAndResume(
        JobSamples.create(
            "job", schedule, in(30), JobSamples.RECURRING, new Bounds(null, null, 2)));
    assertEquals(3, simulation.arrivals("job").size());
    assertEquals(JobStatus.COMPLETED, simulation.job("job").status());
  }

  @Test
  void aOneTimeJobRunsOnlyForTheTrigger() {
    triggerWhilePausedAndResume(JobSamples.once("job", in(30)));
    assertEquals(1, simulation.arrivals("job").size());
  }
}
