package io.scheduleddb.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.delivery.RedeliveryOptions;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.LogFormat;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.testkit.simulation.SimulatedCallSender;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// A repeated run of a recurring graph ends, even if the graph has changed.
@Tag("extended")
class RepeatedRunTest {
  private static final JobId ROOT = new JobId("root");

  @TempDir Path directory;
  private Simulation simulation;
  private Instant due;

  enum Ending {
    COMPLETES,
    IS_CANCELLED,
    IS_DELETED
  }

  @BeforeEach
  void start() {
    simulation = new Simulation(directory, 1);
    simulation.receiver = _ -> new SimulatedCallSender.Response(200, Duration.ofSeconds(3));
    putRoot("root");
    putRoot("other");
  }

  @AfterEach
  void stop() {
    simulation.close();
  }

  @Test
  void aJoinDoesNotWaitForABranchThatHasMovedToAnotherSchedule() {
    repeatAfterMovingABranch();
    assertEquals(List.of(Outcome.SKIPPED), simulation.outcomes("join"));
    assertEquals(0, openRuns("join"));
  }

  @Test
  void aJoinKeepsWaitingDuringARollingUpgrade() {
    simulation.format = LogFormat.VERSION_1_2;
    repeatAfterMovingABranch();
    assertEquals(1, openRuns("join"));
  }

  @ParameterizedTest
  @EnumSource
  void aJobThatLeavesTheGraphStopsWaitingWhenTheRootEnds(Ending ending) {
    repeatAndMoveTheOnlyDependent(ending);
    assertEquals(List.of(Outcome.SKIPPED), simulation.outcomes("a"));
    assertEquals(0, openRuns("a"));
  }

  @Test
  void aJobThatLeavesTheGraphKeepsWaitingDuringARollingUpgrade() {
    simulation.format = LogFormat.VERSION_1_2;
    repeatAndMoveTheOnlyDependent(Ending.COMPLETES);
    assertEquals(1, openRuns("a"));
  }

  @Test
  void aRunEndsIfItsRootHasBecomeADependentJob() {
    putAfter("a", "root");
    putAfter("b", "root");
    runRoot();
    repeat();
    putAfter("a", "other");
    putAfter("root", "other");
    simulation.advance(Duration.ofMinutes(1));
    assertEquals(List.of(Outcome.SKIPPED), simulation.outcomes("a"));
    assertEquals(List.of(Outcome.COMPLETED), simulation.outcomes("b"));
  }

  private void repeatAfterMovingABranch() {
    runRoot();
    putAfter("a", "root");
    putAfter("b", "root");
    putAfter("join", "a", "b");
    putRoot("a");
    repeat();
    simulation.advance(Duration.ofMinutes(1));
  }

  private void repeatAndMoveTheOnlyDependent(Ending ending) {
    putAfter("a", "root");
    runRoot();
    repeat();
    putAfter("a", "other");
    switch (ending) {
      case COMPLETES -> {}
      case IS_CANCELLED -> simulation.ask(jobs -> jobs.cancel(ROOT, null, Precondition.none()));
      case IS_DELETED -> simulation.apply(new JobCommand.DeleteJob(ROOT));
    }
    simulation.advance(Duration.ofMinutes(1));
  }

  private void runRoot() {
    simulation.ask(jobs -> jobs.trigger(ROOT, null, null, null, null, Precondition.none()));
    simulation.advance(Duration.ofMinutes(1));
    due = simulation.history("root").getFirst().due();
  }

  private void repeat() {
    RedeliveryOptions options = new RedeliveryOptions(null, false, true);
    simulation.askServices(
        it -> it.redeliveries().redeliver(ROOT, due, options, null, Precondition.none()));
  }

  private int openRuns(String id) {
    return simulation
        .store()
        .reader()
        .dependencies()
        .openRuns(simulation.job(id).number(), 9)
        .size();
  }

  private void putRoot(String id) {
    assertTrue(job(id).set(JobSchema.MANUAL, true).put());
  }

  private void putAfter(String id, String... predecessors) {
    assertTrue(job(id).set(JobSchema.AFTER, List.of(predecessors)).put());
  }

  private ScenarioJob job(String id) {
    return new ScenarioJob(simulation, id, ScenarioJob.Kind.WEBHOOK, true).withoutSchedule();
  }
}
