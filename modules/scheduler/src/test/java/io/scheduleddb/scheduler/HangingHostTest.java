package io.scheduleddb.scheduler;

import static io.scheduleddb.scheduler.Simulation.in;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.delivery.CallSender.Delivery;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.testkit.simulation.SimulatedCallSender.Response;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Memory holds 2,000 entries, and 3,000 are due at a host that hangs. No other host is delayed,
/// and no entry is lost.
@Tag("extended")
class HangingHostTest {
  private static final int WAITING = 3_000;
  private static final int BUFFERED = 2_000;
  private static final int OTHERS = 50;
  private static final Response QUICK = new Response(200, Duration.ofMillis(3));

  @TempDir Path directory;
  private Simulation simulation;

  /// When the host recovers and responds to the calls that it has received.
  private Instant recovery = in(90);

  @BeforeEach
  void fillMemory() {
    simulation =
        new Simulation(
            directory, 1, new Simulation.Limits(Duration.ofSeconds(10), 64, 8, 500, BUFFERED));
    simulation.receiver = this::receive;
    for (int i = 0; i < WAITING; i++) {
      simulation.post(JobSamples.once("h" + i, in(5 + i % 20), "http://hangs.test/"));
    }
    for (int i = 0; i < OTHERS; i++) {
      simulation.post(JobSamples.once("other" + i, in(6 + i)));
    }
    simulation.applyLog();
    simulation.advance(Duration.ofSeconds(60));
  }

  private Response receive(Delivery delivery) {
    boolean hangs =
        delivery.target().url().contains("hangs") && simulation.now().isBefore(recovery);
    return hangs ? new Response(200, Duration.between(simulation.now(), recovery)) : QUICK;
  }

  @AfterEach
  void close() {
    simulation.close();
  }

  private void assertDelivered(int waiting) {
    assertEquals(List.of(Outcome.COMPLETED), simulation.outcomes("h" + waiting), "h" + waiting);
    assertEquals(1, simulation.arrivals("h" + waiting).size(), "h" + waiting);
  }

  @Test
  void delaysNoOtherHost() {
    for (int i = 0; i < OTHERS; i++) {
      assertEquals(List.of(in(6 + i)), simulation.arrivals("other" + i));
    }
    assertTrue(simulation.scheduler().services().jobs().vitals().buffered() < BUFFERED);
  }

  @Test
  void receivesAllCallsOldestFirstAfterRecovering() {
    simulation.advance(Duration.ofSeconds(60));
    for (int i = 0; i < WAITING; i++) {
      assertDelivered(i);
    }
    assertTrue(simulation.store().reader().grants().size() < 4, "what is over is closed");
    List<Instant> dues =
        simulation.deliveries().stream()
            .filter(call -> call.target().url().contains("hangs"))
            .map(Delivery::due)
            .toList();
    assertEquals(dues.stream().sorted().toList(), dues);
  }

  /// Each start in a rate-limited queue is requested when it becomes due.
  @Test
  void delaysNoRateLimitedQueue() {
    Queue.Rate rate = new Queue.Rate(1, Duration.ofSeconds(1));
    simulation.apply(new QueueCommand.PutQueue(new Queue("mail", rate, 0, 1, false, null), false));
    for (int i = 0; i < 10; i++) {
      simulation.post(
          JobSamples.in(new QueuePlacement("mail", 5, null), JobSamples.once("mail" + i, in(61))));
    }
    simulation.advance(Duration.ofSeconds(15));
    for (int i = 0; i < 10; i++) {
      assertEquals(1, simulation.arrivals("mail" + i).size(), "mail" + i);
    }
  }

  @Test
  void aJobMovedToAnotherHostIsDeliveredImmediately() {
    String last = "h" + (WAITING - 1);
    Instant now = simulation.now();
    simulation.ask(jobs -> jobs.replace(JobSamples.draft(last, in(24)), Precondition.none()));
    simulation.advance(Duration.ofSeconds(5));
    assertEquals(List.of(now), simulation.arrivals(last));
  }

  @Test
  void isNotCalledForJobsCancelledWhileItHangs() {
    for (int i = 0; i < WAITING; i += 2) {
      simulation.post(new JobCommand.CancelJob(new JobId("h" + i), null, List.of()));
    }
    simulation.applyLog();
    simulation.advance(Duration.ofSeconds(60));
    for (int i = 1; i < WAITING; i += 2) {
      assertDelivered(i);
    }
    assertTrue(simulation.store().reader().grants().size() < 4, "what is over is closed");
  }
}
