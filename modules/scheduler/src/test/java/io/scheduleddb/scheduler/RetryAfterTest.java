package io.scheduleddb.scheduler;

import static io.scheduleddb.scheduler.Simulation.in;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.service.Explanation;
import io.scheduleddb.testkit.simulation.SimulatedCallSender.Response;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A 429 or 503 response with `Retry-After` throttles the whole queue. The job `first` gets that
/// response at 12:00:10.
class RetryAfterTest {
  @TempDir Path directory;
  private Simulation simulation;

  @BeforeEach
  void boot() {
    simulation = new Simulation(directory, 1);
    simulation.advance(Duration.ofSeconds(1));
    create("first", 10, "mail");
    create("second", 12, "mail");
    create("late", 50, "mail");
    create("other", 12, "sms");
    create("free", 12, null);
  }

  @AfterEach
  void close() {
    simulation.close();
  }

  private void create(String id, int second, @Nullable String queue) {
    simulation.apply(
        JobSamples.in(new QueuePlacement(queue, 5, null), JobSamples.once(id, in(second))));
  }

  private void refuseOnce(int status, Duration retryAfter) {
    simulation.receiver =
        delivery ->
            delivery.job().value().equals("first") && delivery.attempt() == 1
                ? new Response(status, Duration.ZERO, retryAfter)
                : new Response(200, Duration.ofMillis(3));
  }

  private void advanceTo(int second) {
    simulation.advance(Duration.between(simulation.now(), in(second)));
  }

  private Instant arrival(String job) {
    return simulation.arrivals(job).getLast();
  }

  @Test
  void noCallOfTheQueueStartsBeforeRetryAfter() {
    refuseOnce(429, Duration.ofSeconds(30));
    advanceTo(60);
    assertEquals(in(12), arrival("other"));
    assertEquals(in(12), arrival("free"));
    assertTrue(!arrival("second").isBefore(in(40)), "at " + arrival("second"));
    assertTrue(arrival("second").isBefore(in(41)), "at " + arrival("second"));
    assertTrue(!arrival("first").isBefore(in(40)), "at " + arrival("first"));
    assertEquals(in(50), arrival("late"));
  }

  @Test
  void theThrottleSurvivesAFailover() {
    refuseOnce(503, Duration.ofSeconds(30));
    advanceTo(11);
    simulation.crash();
    advanceTo(39);
    assertEquals(List.of(), simulation.arrivals("second"));
    Explanation why =
        simulation.askServices(
            services -> services.insight().explain(new JobId("second"), in(12), Consistency.LOCAL));
    assertTrue(why.reasons().toString().contains("throttled until"), why.reasons().toString());
    advanceTo(42);
    assertEquals(1, simulation.arrivals("second").size());
  }

  @Test
  void theThrottleIsCappedAtAnHourAndAResumeEndsIt() {
    refuseOnce(429, Duration.ofDays(3));
    advanceTo(20);
    var queues = simulation.store().reader().queues();
    assertEquals(in(3_610), queues.load("mail").heldUntil());
    simulation.apply(new QueueCommand.PauseQueue("mail", false, null));
    advanceTo(21);
    assertEquals(1, simulation.arrivals("second").size());
    assertEquals(null, queues.load("mail").heldUntil());
  }
}
