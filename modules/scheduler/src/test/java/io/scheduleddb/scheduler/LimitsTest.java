package io.scheduleddb.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.testkit.simulation.SimulatedCallSender;
import io.scheduleddb.testkit.simulation.SimulatedCallSender.Response;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Concurrency limits, as observed by receivers.
@Tag("extended")
class LimitsTest {
  @TempDir Path directory;

  private static JobCommand.CreateJob at(JobCommand.CreateJob job, String url) {
    JobSpec spec = job.spec();
    Target target =
        new Target.Http(url, "POST", List.of(), null, Target.Body.ENVELOPE, Duration.ofSeconds(30));
    return new JobCommand.CreateJob(
        new JobSpec(
            spec.id(),
            spec.schedule(),
            Bounds.NONE,
            spec.policies(),
            target,
            spec.retry(),
            spec.labels(),
            null),
        job.firstDue(),
        null,
        null);
  }

  /// Returns a receiver whose hanging hosts respond with `hangs`; all others respond immediately.
  private static SimulatedCallSender.Receiver hanging(Response hangs) {
    Response good = new Response(200, Duration.ofMillis(3));
    return delivery -> delivery.target().url().contains("hangs") ? hangs : good;
  }

  private static long good(Simulation simulation) {
    return simulation.deliveries().stream().filter(d -> d.target().url().contains("good")).count();
  }

  @Test
  void aHangingHostUsesNoMoreThanItsPerHostLimit() {
    try (Simulation simulation = new Simulation(directory, 1, 20, 5)) {
      Instant due = Simulation.START.plusSeconds(5);
      simulation.receiver = hanging(new Response(0, Duration.ofSeconds(30)));
      for (int i = 0; i < 600; i++) {
        simulation.post(at(JobSamples.once("h" + i, due), "http://hangs.test/"));
      }
      for (int i = 0; i < 600; i++) {
        simulation.post(at(JobSamples.once("g" + i, due), "http://good.test/"));
      }
      simulation.applyLog();
      simulation.advance(Duration.ofSeconds(6));
      long good = good(simulation);
      long hanging = simulation.deliveries().size() - good;
      assertEquals(600, good, "all others are delivered within the second");
      assertEquals(5, hanging);
      assertTrue(simulation.scheduler().services().jobs().vitals().buffered() >= 590);
    }
  }

  @Test
  void manyHangingHostsLeaveCapacityForOthers() {
    try (Simulation simulation = new Simulation(directory, 1, 20, 5)) {
      Instant due = Simulation.START.plusSeconds(5);
      simulation.receiver = hanging(new Response(200, Duration.ofSeconds(20)));
      for (int i = 0; i < 400; i++) {
        simulation.post(at(JobSamples.once("h" + i, due), "http://hangs" + i % 10 + ".test/"));
      }
      for (int i = 0; i < 100; i++) {
        simulation.post(at(JobSamples.once("g" + i, due), "http://good.test/"));
      }
      simulation.applyLog();
      simulation.advance(Duration.ofSeconds(6));
      assertEquals(100, good(simulation));
      simulation.advance(Duration.ofMinutes(30));
      assertEquals(500, simulation.deliveries().size(), "whoever had to wait goes on");
    }
  }

  /// The times are milliseconds after the start, and a slot ends at 10,000.
  @ParameterizedTest
  @CsvSource({
    "5000, 5000, 5200, 5400", // after the burst
    "5000, 5100, 5200, 5250", // after a second burst
    "9900, 9900, 9950, 10100", // at the end of the burst's slot
    "9900, 9900, 10000, 10100" // at the start of the next slot
  })
  void aBurstDoesNotDelayLaterJobs(int firstBurst, int secondBurst, int later, int now) {
    try (Simulation simulation = new Simulation(directory, 1)) {
      for (int i = 0; i < 3_000; i++) {
        Instant due = Simulation.START.plusMillis(i % 2 == 0 ? firstBurst : secondBurst);
        simulation.post(JobSamples.once("burst" + i, due));
      }
      simulation.post(
          JobSamples.once("behind", Simulation.START.plusMillis(later), "http://other.test/"));
      simulation.applyLog();
      simulation.advance(Duration.ofMillis(firstBurst - 100));
      simulation.sleep(Duration.ofMillis(now - firstBurst + 100));
      simulation.advance(Duration.ofSeconds(5));
      List<String> order =
          simulation.deliveries().stream().map(call -> call.job().value()).toList();
      assertEquals(3_001, order.size());
      int place = order.indexOf("behind");
      assertTrue(place < 1_000, "it was number " + place);
    }
  }

  @Test
  void callsWaitWhileTheLogIsSaturated() {
    try (Simulation simulation = new Simulation(directory, 1)) {
      for (int i = 0; i < 4_000; i++) {
        simulation.post(JobSamples.once("j" + i, Simulation.START.plusSeconds(5)));
      }
      simulation.applyLog();
      simulation.advance(Duration.ofSeconds(4));
      simulation.logBehavior = () -> new Simulation.LogBehavior(true, true, Duration.ofSeconds(3));
      simulation.advance(Duration.ofSeconds(3));
      int unrecorded = simulation.deliveries().size();
      assertTrue(unrecorded >= 2_048 && unrecorded < 3_072, "unrecorded calls: " + unrecorded);
      simulation.advance(Duration.ofSeconds(10));
      assertEquals(4_000, simulation.deliveries().size());
    }
  }

  @Test
  void jobsDueTogetherAreEachDeliveredOnce() {
    try (Simulation simulation = new Simulation(directory, 1)) {
      Instant due = Simulation.START.plusSeconds(5);
      for (int i = 0; i < 10_000; i++) {
        simulation.post(JobSamples.once("j" + i, due));
      }
      simulation.applyLog();
      simulation.advance(Duration.ofSeconds(10));
      assertEquals(10_000, simulation.deliveries().size());
      assertEquals(10_000, simulation.deliveries().stream().map(d -> d.job()).distinct().count());
    }
  }
}
