package io.scheduleddb.scheduler;

import static io.scheduleddb.scheduler.LeaseFixture.COMPLETE;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Pause;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.log.DependencyCommand;
import io.scheduleddb.api.log.LogFormat;
import io.scheduleddb.api.log.ManualRunCommand.TriggerJob;
import io.scheduleddb.api.log.PauseCommand;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.testkit.simulation.SimulatedCallSender;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Pausing a dependent job or its predecessor.
class DependentPauseTest {
  private static final PauseCommand PAUSE =
      new PauseCommand.PauseJob(new JobId("second"), null, List.of());

  @TempDir Path directory;
  private Simulation simulation;

  @BeforeEach
  void boot() {
    simulation = new Simulation(directory, 1);
  }

  @AfterEach
  void close() {
    simulation.close();
  }

  private void createRecurring() {
    simulation.apply(JobSamples.every("first", Duration.ofSeconds(20), Simulation.START));
  }

  private void follow(String id, String predecessor, int delaySeconds) {
    JobValues job =
        new JobValues()
            .set(JobSchema.ID, id)
            .set(JobSchema.WEBHOOK_URL, "http://" + id + ".test/")
            .set(JobSchema.AFTER, List.of(predecessor))
            .set(JobSchema.DELAY, Duration.ofSeconds(delaySeconds))
            .set(JobSchema.OVERLAP_POLICY, Overlap.ALLOW);
    simulation.ask(jobs -> jobs.create(new JobDraft(job, null, null, NamespaceName.DEFAULT)));
  }

  private void advanceTo(int seconds) {
    simulation.advance(Duration.between(simulation.now(), Simulation.in(seconds)));
  }

  @Test
  void anExecutionThatWaitsForItsDelayRunsAtTheResume() {
    createRecurring();
    follow("second", "first", 10);
    follow("third", "second", 0);
    advanceTo(25);
    simulation.apply(PAUSE);
    advanceTo(35);
    assertEquals(List.of(), simulation.arrivals("second"));
    simulation.resume("second");
    advanceTo(55);
    assertEquals(List.of(Outcome.COMPLETED, Outcome.COMPLETED), simulation.outcomes("second"));
    assertEquals(List.of(Outcome.COMPLETED, Outcome.COMPLETED), simulation.outcomes("third"));
  }

  @ParameterizedTest
  @CsvSource({"FIRE_ALL, 3", "FIRE_LAST, 1", "SKIP, 0"})
  void thePolicyOfTheResumeDecidesAboutTheHeldRuns(Misfire policy, int runs) {
    createRecurring();
    follow("second", "first", 0);
    simulation.apply(PAUSE);
    advanceTo(65);
    simulation.apply(new PauseCommand.EndPause(new JobId("second"), null, policy, null));
    advanceTo(75);
    assertEquals(runs, simulation.arrivals("second").size());
    assertEquals(3, simulation.outcomes("second").size());
  }

  /// Unblocks the run of second 20 after the dependent's pause has expired, but before the leader
  /// has ended it.
  private void unblockAfterExpiredPause() {
    LeaseFixture workers = new LeaseFixture(simulation);
    workers.create(JobSamples.every("first", Duration.ofSeconds(20), Simulation.START));
    follow("second", "first", 0);
    Pause pause = new Pause(Simulation.in(22), null);
    simulation.apply(new PauseCommand.PauseJob(new JobId("second"), null, List.of(), pause));
    advanceTo(21);
    GrantedLease lease = workers.poll(1).getFirst();
    simulation.sleep(Duration.ofSeconds(3));
    workers.report(lease, COMPLETE);
    simulation.post(new DependencyCommand.UnblockDependents());
    simulation.applyLog();
    assertEquals(JobStatus.PAUSED, simulation.job("second").status());
    advanceTo(30);
  }

  @Test
  void aRunThatIsUnblockedAfterThePausesEndTimeIsDelivered() {
    unblockAfterExpiredPause();
    assertEquals(List.of(Outcome.COMPLETED), simulation.outcomes("second"));
  }

  @Test
  void anExpiredPauseMissesARunDuringARollingUpgrade() {
    simulation.format = LogFormat.VERSION_1_4;
    unblockAfterExpiredPause();
    assertEquals(List.of(Outcome.MISSED), simulation.outcomes("second"));
  }

  @Test
  void aCallInFlightContinues() {
    simulation.receiver = _ -> new SimulatedCallSender.Response(200, Duration.ofSeconds(5));
    createRecurring();
    follow("second", "first", 0);
    advanceTo(27);
    simulation.apply(PAUSE);
    advanceTo(35);
    assertEquals(List.of(Outcome.COMPLETED), simulation.outcomes("second"));
  }

  @Test
  void anAutomaticPauseStopsTheExecutionsThatWaitForTheirDelay() {
    simulation.receiver =
        call ->
            new SimulatedCallSender.Response(
                call.job().value().equals("second") ? 410 : 200, Duration.ZERO);
    createRecurring();
    follow("second", "first", 30);
    advanceTo(75);
    assertEquals(List.of(Outcome.FAILED), simulation.outcomes("second"));
    assertEquals(1, simulation.arrivals("second").size());
  }

  @Test
  void aTriggerDoesNotReplaceTheNextRunOfAPausedPredecessor() {
    JobId first = new JobId("first");
    createRecurring();
    follow("second", "first", 0);
    simulation.apply(new PauseCommand.PauseJob(first, null, List.of()));
    advanceTo(20);
    simulation.apply(
        new TriggerJob(new JobId("second"), simulation.now(), null, null, null, List.of(), null));
    advanceTo(21);
    simulation.askServices(
        services -> services.pauses().resume(first, Misfire.FIRE_ALL, null, Precondition.none()));
    advanceTo(25);
    assertEquals(1, simulation.arrivals("first").size());
    assertEquals(2, simulation.arrivals("second").size());
  }

  @Test
  void aOneTimeJobRunsWhenItIsResumed() {
    simulation.apply(JobSamples.once("first", Simulation.in(20)));
    follow("second", "first", 10);
    advanceTo(25);
    simulation.apply(PAUSE);
    advanceTo(35);
    assertEquals(List.of(), simulation.arrivals("second"));
    simulation.resume("second");
    advanceTo(40);
    assertEquals(List.of(Outcome.COMPLETED), simulation.outcomes("second"));
  }
}
