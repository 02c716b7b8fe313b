package io.scheduleddb.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.testkit.simulation.SimulatedCallSender;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// A dependent job whose predecessor catches up after an outage.
@Tag("extended")
class DependentBacklogTest {
  @TempDir Path directory;

  private static void createGraph(Simulation simulation, JobValues dependent) {
    simulation.apply(
        JobSamples.every(
            "root",
            Duration.ofSeconds(2),
            Simulation.START,
            JobSamples.ONCE,
            new Bounds(null, null, 8)));
    dependent.set(JobSchema.ID, "load").set(JobSchema.AFTER, List.of("root"));
    simulation.ask(jobs -> jobs.create(new JobDraft(dependent, null, null, NamespaceName.DEFAULT)));
  }

  private static JobValues worker() {
    return new JobValues().set(JobSchema.QUEUE, "work").set(JobSchema.HANDLER, "run");
  }

  private static void outage(Simulation simulation) {
    simulation.sleep(Duration.ofMinutes(1));
    simulation.crash();
  }

  @ParameterizedTest
  @EnumSource(Overlap.class)
  void aWorkerGetsEveryRun(Overlap overlap) {
    try (Simulation simulation = new Simulation(directory, 1)) {
      createGraph(simulation, worker().set(JobSchema.OVERLAP_POLICY, overlap));
      outage(simulation);
      LeaseFixture workers = new LeaseFixture(simulation);
      for (int i = 0; i < 10; i++) {
        workers.advance(1);
        workers.poll(1).forEach(lease -> workers.report(lease, LeaseFixture.COMPLETE));
      }
      assertEquals(Collections.nCopies(8, Outcome.COMPLETED), simulation.outcomes("load"));
    }
  }

  @Test
  void aCallbackGetsEveryRun() {
    try (Simulation simulation = new Simulation(directory, 1)) {
      simulation.receiver =
          call ->
              new SimulatedCallSender.Response(
                  202, Duration.ofMillis(call.callback() == null ? 50 : 1));
      createGraph(
          simulation,
          new JobValues()
              .set(JobSchema.WEBHOOK_URL, "http://load.test/")
              .set(JobSchema.COMPLETION, Target.Completion.CALLBACK)
              .set(JobSchema.WORK_TIMEOUT, Duration.ofSeconds(5))
              .set(JobSchema.MAX_ATTEMPTS, 1L));
      outage(simulation);
      simulation.advance(Duration.ofMinutes(3));
      assertEquals(8, simulation.arrivals("load").size());
    }
  }

  @Test
  void runsWaitWhileNoWorkerTakesTheFirst() {
    try (Simulation simulation = new Simulation(directory, 1)) {
      createGraph(simulation, worker());
      simulation.advance(Duration.ofMinutes(1));
      LeaseFixture workers = new LeaseFixture(simulation);
      for (int i = 0; i < 10; i++) {
        workers.advance(1);
        workers.poll(1).forEach(lease -> workers.report(lease, LeaseFixture.COMPLETE));
      }
      assertEquals(Collections.nCopies(8, Outcome.COMPLETED), simulation.outcomes("load"));
    }
  }

  @Test
  void runsThatAreOnTimeStillOverlap() {
    try (Simulation simulation = new Simulation(directory, 1)) {
      createGraph(simulation, worker());
      simulation.advance(Duration.ofSeconds(3));
      assertEquals(1, new LeaseFixture(simulation).poll(1).size());
      simulation.advance(Duration.ofSeconds(20));
      assertEquals(7, Collections.frequency(simulation.outcomes("load"), Outcome.SKIPPED));
    }
  }
}
