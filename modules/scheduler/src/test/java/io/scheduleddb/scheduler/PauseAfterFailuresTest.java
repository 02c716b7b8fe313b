package io.scheduleddb.scheduler;

import static io.scheduleddb.scheduler.Simulation.in;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.Policies.Guarantee;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.scheduler.Simulation.LogBehavior;
import io.scheduleddb.testkit.simulation.SimulatedCallSender.Response;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PauseAfterFailuresTest {
  @TempDir Path directory;

  @Test
  void noExecutionStartsWhileThePauseIsBeingLogged() {
    try (Simulation simulation = new Simulation(directory, 1)) {
      Policies policies =
          new Policies(Misfire.FIRE_LAST, Overlap.ALLOW, Guarantee.AT_LEAST_ONCE, null, 1);
      simulation.apply(JobSamples.every("r", Duration.ofSeconds(2), in(0), policies, Bounds.NONE));
      simulation.receiver = _ -> new Response(400, Duration.ofMillis(1_500));
      simulation.advance(Duration.ofSeconds(3));

      // The failure at 3.5 s is applied at 4.5 s, after the next execution has become due.
      simulation.logBehavior = () -> new LogBehavior(true, true, Duration.ofSeconds(1));
      simulation.advance(Duration.ofSeconds(10));

      assertEquals(JobStatus.PAUSED, simulation.job("r").status());
      assertEquals(List.of(in(2)), simulation.arrivals("r"));
    }
  }
}
