package io.scheduleddb.scheduler;

import static io.scheduleddb.scheduler.Simulation.in;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.api.delivery.RedeliveryOptions;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.testkit.simulation.SimulatedCallSender.Response;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A replacement lists a scheduled time as missed, but the job has advanced past that time before
/// the replacement is applied.
class LateReplacementTest {
  @TempDir Path directory;
  private Simulation simulation;
  private int status = 503;

  @BeforeEach
  void boot() {
    simulation = new Simulation(directory, 1);
    simulation.receiver = _ -> new Response(status, Duration.ofMillis(3));
    simulation.apply(JobSamples.every("job", Duration.ofMinutes(1), in(0)));
  }

  @AfterEach
  void close() {
    simulation.close();
  }

  private void replace() {
    status = 200;
    JobCommand.CreateJob hourly = JobSamples.every("job", Duration.ofHours(1), in(0));
    simulation.apply(
        new JobCommand.ReplaceJob(hourly, simulation.now(), List.of(), List.of(), List.of(in(60))));
    simulation.advance(Duration.ofSeconds(30));
  }

  @Test
  void anAcceptedRedeliveryIsStillMade() {
    simulation.advance(Duration.between(simulation.now(), in(90)));
    assertEquals(List.of(Outcome.FAILED), simulation.outcomes("job"));
    simulation.apply(
        new ManualRunCommand.RedeliverExecution(
            new JobId("job"), in(60), RedeliveryOptions.because(null), null));
    replace();
    assertEquals(List.of(Outcome.COMPLETED), simulation.outcomes("job"));
  }

  @Test
  void aPendingRetryIsStillMade() {
    simulation.advance(Duration.between(simulation.now(), in(60).plusMillis(500)));
    assertEquals(1, simulation.arrivals("job").size());
    replace();
    assertEquals(List.of(Outcome.COMPLETED), simulation.outcomes("job"));
  }
}
