package io.scheduleddb.scheduler;

import static io.scheduleddb.scheduler.Simulation.in;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.testkit.simulation.SimulatedCallSender.Response;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The receiver of a rate-limited queue never sees more calls in any window than the limit allows,
/// despite delays in the log, in connecting and in the network.
@Tag("extended")
class RateTest {
  private static final Duration SECOND = Duration.ofSeconds(1);

  @TempDir Path directory;
  private final Random random = new Random(5);
  private final List<Instant> seen = new ArrayList<>();

  /// Runs the jobs and checks the rate.
  ///
  /// @param busy whether the machine stalls occasionally
  private void play(Queue.Rate rate, int jobs, boolean busy) {
    try (Simulation simulation = new Simulation(directory, 1)) {
      simulation.advance(SECOND);
      simulation.apply(
          new QueueCommand.PutQueue(new Queue("mail", rate, 0, 1, false, null), false));
      simulation.connecting = Duration.ofMillis(90);
      simulation.logBehavior =
          () -> new Simulation.LogBehavior(true, true, Duration.ofMillis(random.nextInt(15)));
      simulation.receiver =
          _ -> {
            seen.add(simulation.now().plusMillis(random.nextInt(40)));
            // A few calls need a new connection.
            simulation.connecting = Duration.ofMillis(random.nextInt(9) == 0 ? 90 : 1);
            return new Response(200, Duration.ofMillis(5));
          };
      for (int i = 0; i < jobs; i++) {
        simulation.apply(
            JobSamples.in(
                new QueuePlacement("mail", 5, null), JobSamples.once("job-" + i, in(10))));
      }
      for (int i = 0; i < 40; i++) {
        simulation.advance(SECOND);
        if (busy && i % 4 == 0) {
          simulation.sleep(Duration.ofMillis(random.nextInt(900)));
        }
      }
    }
    assertEquals(jobs, seen.size());
    seen.sort(null);
  }

  private void assertHolds(Queue.Rate rate) {
    for (int i = rate.starts(); i < seen.size(); i++) {
      Duration span = Duration.between(seen.get(i - rate.starts()), seen.get(i));
      assertTrue(span.compareTo(rate.period()) >= 0, "call " + i + " after " + span);
    }
  }

  @Test
  void theRateLimitAppliesInEveryWindow() {
    Queue.Rate rate = new Queue.Rate(5, SECOND);
    play(rate, 100, false);
    assertHolds(rate);
    Duration all = Duration.between(seen.getFirst(), seen.getLast());
    assertTrue(all.compareTo(Duration.ofMillis(22_500)) < 0, "took " + all);
  }

  @Test
  void theRateLimitAppliesWhenTheMachineIsBusy() {
    Queue.Rate rate = new Queue.Rate(5, SECOND);
    play(rate, 80, true);
    assertHolds(rate);
  }

  @Test
  void theRateLimitAppliesWithManyCallsPerPeriod() {
    Queue.Rate rate = new Queue.Rate(2_000, Duration.ofSeconds(10));
    play(rate, 3_000, true);
    assertHolds(rate);
  }
}
