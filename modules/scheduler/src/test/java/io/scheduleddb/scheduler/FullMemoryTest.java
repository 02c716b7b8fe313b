package io.scheduleddb.scheduler;

import static io.scheduleddb.scheduler.Simulation.in;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.Policies.Guarantee;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.testkit.simulation.SimulatedCallSender.Response;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Memory holds two entries, and two calls may be in flight. A waiting entry must never prevent
/// reading the entries that it waits for, or that are due before it.
@Tag("extended")
class FullMemoryTest {
  private static final int JOBS = 10;

  @TempDir Path directory;

  private Simulation simulation(Duration slotGap) {
    return new Simulation(directory, 1, new Simulation.Limits(slotGap, 2, 2, 500, 2));
  }

  @Test
  void readsTheBacklogEvenIfManyEntriesAreDueWithinTheHour() {
    try (Simulation simulation = simulation(Duration.ofHours(1))) {
      simulation.apply(JobSamples.once("left", in(3_590)));
      for (int i = 0; i < JOBS; i++) {
        simulation.apply(JobSamples.once("later" + i, in(7_000 + i)));
      }
      simulation.sleep(Duration.ofSeconds(3_620));
      simulation.crash();
      simulation.advance(Duration.ofSeconds(5));
      assertEquals(List.of(Outcome.COMPLETED), simulation.outcomes("left"));
    }
  }

  @Test
  void readsARetryEvenIfExecutionsWaitingForItFillTheBuffer() {
    Policies all = new Policies(Misfire.FIRE_ALL, Overlap.SKIP, Guarantee.AT_LEAST_ONCE);
    try (Simulation simulation = simulation(Duration.ofSeconds(10))) {
      Instant recovery = in(130);
      simulation.receiver =
          _ -> new Response(simulation.now().isBefore(recovery) ? 503 : 200, Duration.ofMillis(3));
      for (int i = 0; i < JOBS; i++) {
        simulation.apply(
            JobSamples.every("job" + i, Duration.ofSeconds(40), in(0), all, Bounds.NONE));
      }
      simulation.sleep(Duration.ofSeconds(125));
      simulation.crash();
      simulation.advance(Duration.ofSeconds(60));
      for (int i = 0; i < JOBS; i++) {
        assertEquals(
            List.of(in(40), in(80), in(120), in(160)),
            simulation.history("job" + i).stream().map(each -> each.due()).toList());
      }
    }
  }
}
