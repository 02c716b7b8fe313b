package io.scheduleddb.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.testkit.simulation.SimulatedCourier;
import io.scheduleddb.testkit.simulation.SimulatedCourier.Response;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Concurrency limits, as observed by receivers.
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
  private static SimulatedCourier.Receiver hanging(Response hangs) {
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

  @Test
  void aBurstDoesNotDelayLaterJobs() {
    try (Simulation simulation = new Simulation(directory, 1)) {
      Instant due = Simulation.START.plusSeconds(5);
      for (int i = 0; i < 5_000; i++) {
        simulation.post(JobSamples.once("burst" + i, due));
      }
      simulation.post(JobSamples.once("behind", due.plusMillis(200)));
      simulation.applyLog();
      simulation.advance(Duration.ofMillis(4_900));
      simulation.sleep(Duration.ofMillis(500));
      simulation.advance(Duration.ofSeconds(5));
      List<String> order =
          simulation.deliveries().stream().map(call -> call.job().value()).toList();
      assertEquals(5_001, order.size());
      int place = order.indexOf("behind");
      assertTrue(place < 1_000, "it was number " + place);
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
