package io.scheduleddb.scheduler;

import static io.scheduleddb.scheduler.Simulation.in;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.scheduler.Simulation.LogBehavior;
import io.scheduleddb.testkit.simulation.SimulatedCallSender;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A leader's behavior while no majority confirms its leadership, and when its disk is full.
class FenceTest {
  private static final Duration SECOND = Duration.ofSeconds(1);

  @TempDir Path directory;
  private Simulation simulation;

  @BeforeEach
  void boot() {
    simulation = new Simulation(directory, 1);
    simulation.advance(SECOND);
  }

  @AfterEach
  void close() {
    simulation.close();
  }

  @Test
  void startsNothingUntilTheFenceOpens() {
    simulation.apply(JobSamples.once("a", in(5)));
    simulation.confirmed = () -> simulation.now().isAfter(in(8));
    simulation.advance(Duration.ofSeconds(9));
    Instant arrival = simulation.arrivals("a").getFirst();
    assertTrue(arrival.isAfter(in(8)), arrival.toString());
    assertTrue(arrival.isBefore(in(8).plusMillis(50)), arrival.toString());
    assertEquals(List.of(Outcome.COMPLETED), simulation.outcomes("a"));
  }

  @Test
  void pollsAClosedFenceOnlyOccasionally() {
    int[] asked = {0};
    simulation.confirmed =
        () -> {
          asked[0]++;
          return false;
        };
    simulation.apply(JobSamples.once("a", in(5)));
    simulation.advance(Duration.ofSeconds(5));
    assertTrue(asked[0] <= 60, asked[0] + " times in a second");
  }

  @Test
  void aWithheldCallUsesNoAttemptAndStartsAgain() {
    simulation.connecting = SECOND;
    simulation.apply(JobSamples.atMostOnce("a", in(5)));
    simulation.apply(JobSamples.every("r", Duration.ofSeconds(5), in(0)));
    simulation.advance(Duration.ofMillis(4_500));
    simulation.confirmed = () -> simulation.now().isAfter(in(7));
    simulation.advance(Duration.ofSeconds(4));
    assertEquals(1, simulation.arrivals("a").size());
    assertEquals(List.of(Outcome.COMPLETED), simulation.outcomes("a"));
    assertEquals(1, simulation.history("a").getFirst().attempts().getFirst().number());
    assertEquals(1, simulation.arrivals("r").size(), "advanced once, delivered once");
    simulation.advance(Duration.ofSeconds(5));
    assertEquals(2, simulation.arrivals("r").size());
  }

  /// The job is about to advance past the execution, so it can no longer be missed.
  @Test
  void theOnlyCallOfAJobIsMadeHoweverLongItWasWithheld() {
    simulation.connecting = SECOND;
    Bounds single = new Bounds(null, null, 1);
    simulation.apply(
        JobSamples.every("r", Duration.ofSeconds(5), in(0), JobSamples.RECURRING, single));
    simulation.advance(Duration.ofMillis(3_500));
    simulation.logBehavior =
        () -> new LogBehavior(simulation.now().isAfter(in(17)), true, Duration.ZERO);
    simulation.advance(SECOND);
    simulation.confirmed = () -> simulation.now().isAfter(in(16));
    simulation.advance(Duration.ofSeconds(40));
    assertEquals(1, simulation.arrivals("r").size());
    assertEquals(List.of(Outcome.COMPLETED), simulation.outcomes("r"));
  }

  @Test
  void aCallOfAnEarlierEpochIsNotMadeInALaterOne() {
    simulation.connecting = SECOND;
    simulation.apply(JobSamples.atMostOnce("a", in(5)));
    simulation.advance(Duration.ofMillis(4_500));
    simulation.depose();
    simulation.advance(Duration.ofSeconds(5));
    assertEquals(List.of(), simulation.arrivals("a"));
    assertEquals(List.of(Outcome.UNKNOWN), simulation.outcomes("a"));
  }

  @Test
  void aCancelStopsAWithheldCall() {
    simulation.connecting = SECOND;
    simulation.apply(JobSamples.once("a", in(5)));
    simulation.advance(Duration.ofMillis(4_500));
    simulation.confirmed = () -> false;
    simulation.advance(Duration.ofSeconds(1));
    simulation.apply(new JobCommand.CancelJob(new JobId("a"), null, List.of()));
    simulation.confirmed = () -> true;
    simulation.advance(Duration.ofSeconds(5));
    assertEquals(List.of(), simulation.arrivals("a"));
    assertEquals(List.of(Outcome.CANCELLED), simulation.outcomes("a"));
  }

  @Test
  void aStopWithholdsCallsThatAreStillConnecting() {
    simulation.connecting = SECOND;
    simulation.apply(JobSamples.atMostOnce("a", in(5)));
    simulation.advance(Duration.ofMillis(4_500));
    var stopped = simulation.scheduler().stop();
    simulation.advance(SECOND);
    assertTrue(stopped.isDone());
    assertEquals(List.of(), simulation.arrivals("a"));
    simulation.crash();
    simulation.advance(Duration.ofSeconds(2));
    assertEquals(List.of(Outcome.COMPLETED), simulation.outcomes("a"));
  }

  @Test
  void releasingGrantsMarksCallsInFlightAsUncertain() {
    simulation.receiver =
        delivery ->
            delivery.job().value().equals("hangs")
                ? null
                : new SimulatedCallSender.Response(200, Duration.ofMillis(3));
    simulation.apply(JobSamples.atMostOnce("hangs", in(5)));
    simulation.apply(JobSamples.atMostOnce("later", in(6)));
    simulation.advance(Duration.ofMillis(4_500));
    var stopped = simulation.scheduler().stop();
    simulation.advance(Duration.ofSeconds(2));
    assertFalse(stopped.isDone());
    var _ = simulation.scheduler().relinquishGrants();
    simulation.advance(Duration.ofMillis(100));
    assertTrue(stopped.isDone());
    simulation.crash();
    simulation.advance(SECOND);
    assertEquals(List.of(Outcome.UNKNOWN), simulation.outcomes("hangs"));
    assertEquals(
        List.of(Outcome.COMPLETED), simulation.outcomes("later"), "never started, so certain");
  }

  @Test
  void aStopEndsWhenTheLeadershipIsLost() {
    simulation.receiver = _ -> null;
    simulation.apply(JobSamples.once("a", in(2)));
    simulation.advance(Duration.ofSeconds(2));
    var stopped = simulation.scheduler().stop();
    simulation.settle();
    assertFalse(stopped.isDone());
    simulation.lose();
    simulation.settle();
    assertTrue(stopped.isDone());
  }

  @Test
  void aFullDiskRefusesNewJobsButFinishesExistingOnes() {
    simulation.apply(JobSamples.once("a", in(5)));
    simulation.apply(JobSamples.once("b", in(3600)));
    simulation.shortage = "limit: 1000 bytes, current: 999";
    ProblemException refusal =
        assertThrows(
            ProblemException.class,
            () -> simulation.scheduler().services().jobs().create(JobSamples.draft("c", in(9))));
    assertEquals(Problem.Kind.CAPACITY, refusal.problem().kind());
    assertEquals(simulation.shortage, refusal.problem().detail());
    simulation.apply(new JobCommand.CancelJob(new JobId("b"), null, List.of()));
    simulation.advance(Duration.ofSeconds(5));
    assertEquals(List.of(Outcome.COMPLETED), simulation.outcomes("a"));
    assertEquals(List.of(Outcome.CANCELLED), simulation.outcomes("b"));
  }
}
