package io.scheduleddb.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.RedeliveryOptions;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.log.LogFormat;
import io.scheduleddb.api.log.NamespaceCommand;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.namespace.Quota;
import io.scheduleddb.api.schedule.AfterOutcome;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.testkit.simulation.SimulatedCallSender.Response;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Early purging never makes a dependent job run twice in one run of its graph.
@Tag("extended")
class PurgedDependentsTest {
  private static final Duration UNTIL_PURGED = Duration.ofMinutes(3);

  @TempDir Path directory;
  private Simulation simulation;
  private final Set<String> failing = new HashSet<>();

  @BeforeEach
  void start() {
    simulation = new Simulation(directory, 1);
    simulation.diskPressure = true;
    simulation.receiver =
        call -> new Response(failing.contains(call.job().name()) ? 400 : 200, Duration.ZERO);
    assertTrue(job("root").set(JobSchema.MANUAL, true).put());
  }

  @AfterEach
  void stop() {
    simulation.close();
  }

  @Test
  void aPredecessorThatIsSkippedAgainRepeatsNoCall() {
    runCleanupAfterTwoFailures();
    failing.remove("a");
    redeliver("a");
    assertEquals(List.of(Outcome.SKIPPED), simulation.outcomes("join"));
    assertEquals(1, simulation.arrivals("cleanup").size());
  }

  @Test
  void aSuccessIsPurgedDuringARollingUpgrade() {
    simulation.format = LogFormat.VERSION_1_3;
    runCleanupAfterTwoFailures();
    assertEquals(1, simulation.arrivals("cleanup").size());
    assertEquals(List.of(), simulation.outcomes("cleanup"));
  }

  @Test
  void aSecondFailureInOneRunRepeatsNoCall() {
    failTwiceInOneRun(() -> {});
    assertEquals(1, simulation.arrivals("alert").size());
  }

  @Test
  void theLastResortAtAByteQuotaRepeatsNoCall() {
    simulation.diskPressure = false;
    failTwiceInOneRun(() -> {
      Quota full = new Quota(0, null, null, 0, 1);
      simulation.apply(new NamespaceCommand.PutNamespace(NamespaceName.DEFAULT, full));
    });
    assertEquals(1, simulation.arrivals("alert").size());
    assertEquals(List.of(), simulation.outcomes("alert"));
  }

  @Test
  void aSuccessIsPurgedOnceEveryPredecessorHasRun() {
    failing.add("root");
    assertTrue(after("alert", AfterOutcome.FAILED, "root").put());
    runRoot();
    assertEquals(List.of(), simulation.outcomes("alert"));
    redeliver("root");
    assertEquals(1, simulation.arrivals("alert").size());
  }

  private void failTwiceInOneRun(Runnable inBetween) {
    Duration delay = Duration.ofMinutes(15);
    failing.addAll(List.of("quick", "slow"));
    assertTrue(after("quick", AfterOutcome.COMPLETED, "root").put());
    assertTrue(after("slow", AfterOutcome.COMPLETED, "root").set(JobSchema.DELAY, delay).put());
    assertTrue(after("alert", AfterOutcome.FAILED, "quick", "slow").put());
    runRoot();
    inBetween.run();
    simulation.advance(delay);
    assertEquals(List.of(Outcome.FAILED), simulation.outcomes("slow"));
  }

  private void runCleanupAfterTwoFailures() {
    failing.addAll(List.of("a", "b"));
    assertTrue(after("a", AfterOutcome.COMPLETED, "root").put());
    assertTrue(after("b", AfterOutcome.COMPLETED, "root").put());
    assertTrue(after("join", AfterOutcome.COMPLETED, "a", "b").put());
    assertTrue(after("cleanup", AfterOutcome.ANY, "join").put());
    runRoot();
  }

  private void runRoot() {
    JobId root = new JobId("root");
    simulation.ask(jobs -> jobs.trigger(root, null, null, null, null, Precondition.none()));
    simulation.advance(UNTIL_PURGED);
  }

  private void redeliver(String id) {
    Instant due = simulation.history(id).getFirst().due();
    RedeliveryOptions options = RedeliveryOptions.because(null);
    simulation.askServices(
        it -> it.redeliveries().redeliver(new JobId(id), due, options, null, Precondition.none()));
    simulation.advance(Duration.ofSeconds(10));
  }

  private ScenarioJob after(String id, AfterOutcome outcome, String... predecessors) {
    return job(id)
        .set(JobSchema.AFTER, List.of(predecessors))
        .set(JobSchema.AFTER_OUTCOME, outcome);
  }

  private ScenarioJob job(String id) {
    return new ScenarioJob(simulation, id, ScenarioJob.Kind.WEBHOOK, true).withoutSchedule();
  }
}
