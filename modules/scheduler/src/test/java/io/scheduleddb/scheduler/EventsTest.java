package io.scheduleddb.scheduler;

import static io.scheduleddb.scheduler.Simulation.in;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.Event;
import io.scheduleddb.testkit.checker.RecordedEvents;
import io.scheduleddb.testkit.simulation.SimulatedCallSender.Response;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The events that a leader logs.
class EventsTest {
  @TempDir Path directory;
  private final RecordedEvents recorded = new RecordedEvents();

  @AfterEach
  void close() {
    recorded.close();
  }

  @Test
  void aPermanentFailureIsLoggedWithItsJob() {
    try (Simulation simulation = new Simulation(directory, 1)) {
      simulation.receiver = _ -> new Response(500, Duration.ofMillis(3));
      simulation.apply(JobSamples.once("j", in(5)));
      simulation.advance(Duration.ofSeconds(60));
    }
    Map<String, Object> expected =
        Map.of(
            "job",
            "j",
            "scheduled_at",
            in(5),
            "outcome",
            "failed",
            "attempts",
            3,
            "error_type",
            "http_error",
            "http_status",
            500);
    assertEquals(List.of("delivery-failed"), recorded.names());
    assertEquals(expected, recorded.events().getFirst().fields());
  }

  @Test
  @Tag("extended")
  void longRunningRetriesAreLoggedOnceAfterTheFirstAttempts() {
    try (Simulation simulation = new Simulation(directory, 1)) {
      simulation.receiver = _ -> new Response(500, Duration.ofMillis(3));
      simulation.ask(jobs -> jobs.create(JobSamples.draft("j", in(5))));
      simulation.advance(Duration.ofHours(1));
    }
    assertEquals(List.of("delivery-failing"), recorded.names());
    assertEquals(5, recorded.events().getFirst().fields().get("attempts"));
  }

  @Test
  @Tag("extended")
  void aDeadReceiverDoesNotFloodTheLog() {
    try (Simulation simulation = new Simulation(directory, 1)) {
      simulation.receiver = _ -> new Response(400, Duration.ofMillis(3));
      for (int i = 0; i < 1_000; i++) {
        simulation.post(JobSamples.once("j" + i, in(5)));
      }
      simulation.applyLog();
      simulation.advance(Duration.ofSeconds(30));
    }
    assertEquals(20, recorded.events("delivery-failed").size());
    List<Event> more = recorded.events("deliveries-failed");
    assertEquals(980L, more.stream().mapToLong(e -> (long) e.fields().get("count")).sum());
    assertTrue(more.size() <= 2, more::toString);
  }

  @Test
  void anOverloadedLogIsReportedInOneLine() {
    try (Simulation simulation = new Simulation(directory, 1)) {
      for (int i = 0; i < 100; i++) {
        simulation.post(JobSamples.atMostOnce("j" + i, in(5)));
      }
      simulation.applyLog();
      simulation.advance(Duration.ofSeconds(4));
      simulation.logBehavior = () -> new Simulation.LogBehavior(false, false, Duration.ZERO);
      simulation.advance(Duration.ofSeconds(9));
    }
    assertEquals(List.of("commands-sent-again"), recorded.names());
    assertEquals("outcome unknown", recorded.events().getFirst().fields().get("reason"));
  }

  @Test
  void anAutomaticPauseIsLogged() {
    try (Simulation simulation = new Simulation(directory, 1)) {
      simulation.receiver = _ -> new Response(410, Duration.ofMillis(3));
      simulation.apply(JobSamples.every("r", Duration.ofSeconds(10), in(0)));
      simulation.advance(Duration.ofSeconds(60));
    }
    assertEquals(List.of("delivery-failed", "job-paused"), recorded.names());
    assertEquals(Map.of("job", "r"), recorded.events().getLast().fields());
  }

  @Test
  void neitherDeliveriesNorRequestsAreLogged() {
    try (Simulation simulation = new Simulation(directory, 1)) {
      simulation.apply(JobSamples.once("j", in(5)));
      simulation.apply(JobSamples.every("r", Duration.ofSeconds(10), in(0)));
      simulation.advance(Duration.ofMinutes(5));
    }
    assertEquals(List.of(), recorded.names());
  }

  @Test
  @Tag("extended")
  void aRetentionPurgeIsLoggedInOneLine() {
    try (Simulation simulation = new Simulation(directory, 1)) {
      for (int i = 0; i < 1_500; i++) {
        simulation.post(JobSamples.once("j" + i, in(5)));
      }
      simulation.applyLog();
      simulation.advance(Duration.ofMinutes(3));
      simulation.sleep(Duration.ofHours(721));
      simulation.advance(Duration.ofMinutes(3));
    }
    assertEquals(List.of("purged"), recorded.names());
    assertTrue((long) recorded.events().getFirst().fields().get("rows") >= 1_500);
  }
}
