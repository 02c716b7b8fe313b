package io.scheduleddb.scheduler;

import static io.scheduleddb.scheduler.Simulation.in;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.telemetry.Telemetry;
import io.scheduleddb.testkit.simulation.SimulatedCallSender.Response;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Which entries count as late while a burst waits for a single host.
@Tag("extended")
class LatenessGaugeTest {
  private static final int JOBS = 1_000;
  private static final int PER_HOST = 4;

  @TempDir Path directory;
  private Simulation simulation;

  @BeforeEach
  void storeBurst() {
    simulation =
        new Simulation(
            directory, 1, new Simulation.Limits(Duration.ofSeconds(10), 64, PER_HOST, 10, 5_000));
    for (int i = 0; i < JOBS; i++) {
      simulation.post(JobSamples.once("j" + i, in(5)));
    }
    simulation.applyLog();
    simulation.advance(Duration.ofSeconds(4));
  }

  @AfterEach
  void close() {
    simulation.close();
  }

  private Telemetry.Vitals vitals() {
    Telemetry.Vitals vitals = simulation.scheduler().services().jobs().vitals();
    assertTrue(vitals.buffered() > PER_HOST, "entries are waiting");
    return vitals;
  }

  /// Lets the node run only once every 80 ms, as a CPU limit does.
  private void throttle(int seconds) {
    for (int millis = 0; millis < seconds * 1_000; millis += 80) {
      simulation.sleep(Duration.ofMillis(80));
      simulation.settle();
    }
  }

  @Test
  void risesWhenAThrottledNodeCallsAFastHost() {
    throttle(5);
    assertEquals(in(5), vitals().oldestDue());

    // From ten seconds of lateness on, entries pass through the catch-up queue.
    for (int second = 0; second < 15; second++) {
      throttle(1);
      assertEquals(in(5), vitals().oldestDue(), simulation.now().toString());
    }
  }

  @Test
  void ignoresASlowReceiver() {
    simulation.receiver = _ -> new Response(200, Duration.ofMillis(400));
    simulation.advance(Duration.ofSeconds(1));
    for (int second = 0; second < 20; second++) {
      throttle(1);
      // A step evaluates a limited number of entries, and those that it hasn't reached count as
      // late.
      simulation.advance(Duration.ofMillis(10));
      assertNull(vitals().oldestDue(), simulation.now().toString());
    }
  }

  @Test
  void fallsWhenTheReceiverStartsToHang() {
    throttle(3);
    assertEquals(in(5), vitals().oldestDue());

    simulation.receiver = _ -> null;
    throttle(3);

    assertNull(vitals().oldestDue());
  }

  @Test
  void ignoresTheBacklogFromAnOutage() {
    simulation.sleep(Duration.ofMinutes(5));
    simulation.crash();
    simulation.advance(Duration.ofSeconds(20));

    assertTrue(simulation.deliveries().size() > 50);
    assertNull(vitals().oldestDue());
  }
}
