package io.scheduleddb.scheduler;

import static io.scheduleddb.scheduler.Simulation.in;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.delivery.RedeliveryOptions;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.scheduler.Simulation.LogBehavior;
import io.scheduleddb.testkit.simulation.SimulatedCallSender.Response;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CancelTest {
  @TempDir Path directory;

  /// The cancel couldn't cover the instants that have passed when the job is stored late, so they
  /// would get no outcome.
  @Test
  void aJobThatIsNotStoredYetCannotBeCancelled() {
    try (Simulation simulation = new Simulation(directory, 1)) {
      simulation.advance(Duration.ofSeconds(9));
      simulation.post(JobSamples.every("r", Duration.ofSeconds(2), in(0)));
      ProblemException refusal =
          assertThrows(
              ProblemException.class,
              () ->
                  simulation.ask(
                      jobs -> jobs.cancel(new JobId("r"), "changed", Precondition.none())));
      assertEquals(Problem.Kind.NOT_FOUND, refusal.problem().kind());
      simulation.applyLog();
      assertEquals(JobStatus.PENDING, simulation.job("r").status());
    }
  }

  /// The leader accepts the cancel before the call's result is logged, and so lists the execution
  /// as in flight.
  @Test
  void endsAWaitingRedeliveryWhosePreviousCallHasJustEnded() {
    try (Simulation simulation = new Simulation(directory, 1)) {
      JobId id = new JobId("r");
      simulation.receiver = _ -> new Response(410, Duration.ofSeconds(2));
      simulation.advance(Duration.ofSeconds(1));
      simulation.apply(JobSamples.every("r", Duration.ofSeconds(10), in(0)));
      simulation.advance(Duration.ofSeconds(10));
      simulation.logBehavior = () -> new LogBehavior(true, true, Duration.ofSeconds(3));
      simulation.advance(Duration.ofSeconds(2));
      simulation.post(
          new ManualRunCommand.RedeliverExecution(
              id, in(10), RedeliveryOptions.because(null), null));
      simulation.post(new JobCommand.CancelJob(id, null, List.of(), List.of()));
      simulation.advance(Duration.ofSeconds(30));
      assertEquals(Outcome.CANCELLED, simulation.history("r").getFirst().outcome());
      assertEquals(List.of(in(10)), simulation.arrivals("r"));
    }
  }

  /// Otherwise the node would consider the job on time, or nonexistent.
  @Test
  void aNodeThatLagsCatchesUpFirst() {
    try (Simulation simulation = new Simulation(directory, 1)) {
      simulation.logBehavior = () -> new LogBehavior(true, true, Duration.ofMinutes(1));
      simulation.post(JobSamples.every("r", Duration.ofSeconds(2), in(0)));
      simulation.advance(Duration.ofSeconds(1));
      simulation.ask(jobs -> jobs.cancel(new JobId("r"), "changed", Precondition.none()));
      assertEquals(JobStatus.CANCELLED, simulation.job("r").status());
    }
  }
}
