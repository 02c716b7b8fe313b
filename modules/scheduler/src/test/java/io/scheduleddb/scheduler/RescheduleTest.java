package io.scheduleddb.scheduler;

import static io.scheduleddb.scheduler.Simulation.in;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Pause;
import io.scheduleddb.api.log.CalendarCommand;
import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.api.log.PauseCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.testkit.simulation.SimulatedCallSender;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Moving the pending execution of a job. The jobs are due every ten seconds.
class RescheduleTest {
  private static final Duration TEN = Duration.ofSeconds(10);

  @TempDir Path directory;
  private Simulation simulation;

  @BeforeEach
  void boot() {
    simulation = new Simulation(directory, 1);
    simulation.advance(Duration.ofSeconds(1));
    simulation.apply(JobSamples.every("r", TEN, in(0)));
  }

  @AfterEach
  void close() {
    simulation.close();
  }

  private Reply reschedule(@Nullable Instant expected, @Nullable Instant next) {
    return simulation.apply(
        new CalendarCommand.RescheduleJob(new JobId("r"), expected, next, List.of()));
  }

  private void assertStale(@Nullable Instant expected, @Nullable Instant next) {
    assertInstanceOf(Reply.Stale.class, reschedule(expected, next));
  }

  private void assertDone(@Nullable Instant expected, @Nullable Instant next) {
    assertInstanceOf(Reply.Rescheduled.class, reschedule(expected, next));
  }

  @Test
  void movesThePendingExecutionLaterAndEarlier() {
    assertDone(in(10), in(40));
    simulation.advance(Duration.ofSeconds(12));
    assertDone(in(40), in(20));
    simulation.advance(Duration.ofSeconds(20));
    assertEquals(List.of(in(20), in(30)), simulation.arrivals("r"));
    assertEquals(2, simulation.history("r").size(), "a move is no outcome");
    assertEquals(3, simulation.job("r").executions());
  }

  @Test
  void isStaleIfTheJobHasAlreadyAdvanced() {
    simulation.advance(Duration.ofSeconds(12));
    assertStale(in(10), in(40));
    assertStale(null, in(40));
    assertEquals(in(20), simulation.job("r").nextDue());
  }

  @Test
  void neverMovesADueExecutionOrIntoThePast() {
    simulation.advance(Duration.ofSeconds(12));
    assertStale(in(20), in(5));
    assertStale(in(20), in(10));
    simulation.sleep(Duration.ofSeconds(8));
    assertStale(in(20), in(40));
  }

  @Test
  void endsAJobThatIsNeverDueAgain() {
    assertDone(in(10), null);
    assertNull(simulation.job("r").nextDue());
    assertEquals(JobStatus.COMPLETED, simulation.job("r").status());
    simulation.advance(Duration.ofSeconds(30));
    assertTrue(simulation.arrivals("r").isEmpty());
  }

  @Test
  void movesAPausedJobWithoutStartingIt() {
    simulation.apply(new PauseCommand.PauseJob(new JobId("r"), null, List.of()));
    assertDone(in(10), in(40));
    assertDone(in(40), in(20));
    assertDone(in(20), null);
    assertEquals(in(20), simulation.job("r").nextDue(), "where it goes on, if anywhere");
    simulation.advance(Duration.ofSeconds(50));
    assertTrue(simulation.arrivals("r").isEmpty());
  }

  @Test
  void revivesAJobThatCompletedBecauseNothingWasDue() {
    assertDone(in(10), null);
    assertDone(null, in(20));
    assertEquals(JobStatus.PENDING, simulation.job("r").status());
    simulation.advance(Duration.ofSeconds(22));
    assertEquals(List.of(in(20)), simulation.arrivals("r"));
    assertEquals(2, simulation.job("r").executions(), "each counts once");
  }

  @Test
  void aRevivedJobReturnsToItsUnfinishedPause() {
    simulation.receiver = _ -> new SimulatedCallSender.Response(200, Duration.ofSeconds(3));
    simulation.apply(
        JobSamples.every("last", TEN, in(0), JobSamples.RECURRING, new Bounds(null, null, 1)));
    JobId last = new JobId("last");
    simulation.advance(Duration.ofSeconds(11));
    simulation.apply(
        new PauseCommand.PauseJob(last, null, List.of(in(10)), new Pause(in(35), null)));
    simulation.advance(Duration.ofSeconds(4));
    assertEquals(JobStatus.COMPLETED, simulation.job("last").status());
    simulation.crash();
    simulation.apply(new CalendarCommand.RescheduleJob(last, null, in(40), List.of()));
    assertEquals(JobStatus.PAUSED, simulation.job("last").status());
    simulation.advance(Duration.ofSeconds(22));
    assertEquals(JobStatus.PENDING, simulation.job("last").status(), "its pause ends all the same");
    simulation.advance(Duration.ofSeconds(4));
    assertEquals(List.of(in(10), in(40)), simulation.arrivals("last"));
  }

  @Test
  void doesNotMoveOntoAnotherExecution() {
    simulation.apply(
        new ManualRunCommand.TriggerJob(new JobId("r"), in(5), null, null, null, List.of(), null));
    assertStale(in(10), in(5));
    simulation.advance(Duration.ofSeconds(12));
    assertEquals(List.of(in(5), in(10)), simulation.arrivals("r"));
  }

  @Test
  void startsNothingBetweenProposalAndApplication() {
    simulation.advance(Duration.ofMillis(8_999));
    // Logged before the instant, and applied after it.
    var reply =
        simulation.submit(
            new CalendarCommand.RescheduleJob(new JobId("r"), in(10), in(40), List.of()));
    simulation.applyLog();
    simulation.sleep(Duration.ofMillis(10));
    simulation.settle();
    assertInstanceOf(Reply.Rescheduled.class, reply.join());
    assertTrue(simulation.arrivals("r").isEmpty());
    simulation.advance(Duration.ofSeconds(31));
    assertEquals(List.of(in(40)), simulation.arrivals("r"));
  }

  @Test
  void doesNotMoveAnExecutionInFlight() {
    simulation.receiver = _ -> new SimulatedCallSender.Response(200, Duration.ofSeconds(3));
    simulation.advance(Duration.ofSeconds(10));
    assertStale(in(10), in(40));
    assertEquals(List.of(in(10)), simulation.arrivals("r"));
  }
}
