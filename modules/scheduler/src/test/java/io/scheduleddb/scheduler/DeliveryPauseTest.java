package io.scheduleddb.scheduler;

import static io.scheduleddb.scheduler.Simulation.in;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.delivery.DeliveryState;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.log.PauseCommand;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.api.service.Explanation;
import io.scheduleddb.api.service.JobService;
import io.scheduleddb.testkit.simulation.SimulatedCallSender.Response;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The cluster-wide delivery pause.
class DeliveryPauseTest {

  @TempDir Path directory;
  private Simulation simulation;

  @AfterEach
  void close() {
    simulation.close();
  }

  private void advance(int seconds) {
    simulation.advance(Duration.ofSeconds(seconds));
  }

  @BeforeEach
  void boot() {
    simulation = new Simulation(directory, 1);
    advance(1);
  }

  private DeliveryState pause(@Nullable String reason) {
    return simulation.askServices(services -> services.deliveries().pause(reason));
  }

  private void resume() {
    simulation.askServices(services -> services.deliveries().resume());
  }

  private void everyMinute(String id, Policies.Misfire misfire) {
    Policies policies =
        new Policies(misfire, Policies.Overlap.SKIP, Policies.Guarantee.AT_LEAST_ONCE);
    simulation.apply(JobSamples.every(id, Duration.ofMinutes(1), in(0), policies, Bounds.NONE));
  }

  @Test
  void nothingIsCalledAndMisfirePoliciesApplyOnResume() {
    simulation.apply(JobSamples.once("once", in(3)));
    everyMinute("all", Policies.Misfire.FIRE_ALL);
    everyMinute("last", Policies.Misfire.FIRE_LAST);
    everyMinute("skip", Policies.Misfire.SKIP);
    pause(null);
    advance(200);
    assertEquals(List.of(), simulation.deliveries());
    resume();
    advance(5);
    assertEquals(List.of(Outcome.COMPLETED), simulation.outcomes("once"));
    assertEquals(Collections.nCopies(3, Outcome.COMPLETED), simulation.outcomes("all"));
    assertEquals(
        List.of(Outcome.MISSED, Outcome.MISSED, Outcome.COMPLETED), simulation.outcomes("last"));
    assertEquals(Collections.nCopies(3, Outcome.MISSED), simulation.outcomes("skip"));
  }

  @Test
  void atMostOnceJobsSurviveCrashesDuringThePause() {
    simulation.apply(JobSamples.atMostOnce("granted", in(2)));
    simulation.apply(JobSamples.atMostOnce("later", in(45)));
    pause(null);
    for (int crashes = 0; crashes < 3; crashes++) {
      advance(30);
      simulation.crash();
    }
    advance(30);
    assertEquals(List.of(), simulation.deliveries());
    resume();
    advance(5);
    assertEquals(List.of(Outcome.COMPLETED), simulation.outcomes("granted"));
    assertEquals(List.of(Outcome.COMPLETED), simulation.outcomes("later"));
  }

  @Test
  void anAtMostOnceCallThatACrashCutOffIsNotRepeated() {
    simulation.receiver = _ -> new Response(200, Duration.ofSeconds(4));
    simulation.apply(JobSamples.atMostOnce("in-flight", in(2)));
    simulation.apply(JobSamples.atMostOnce("held", in(4)));
    advance(2);
    pause(null);
    advance(2);
    simulation.crash();
    advance(30);
    resume();
    advance(30);
    assertEquals(List.of(in(2)), simulation.arrivals("in-flight"));
    assertEquals(List.of(Outcome.UNKNOWN), simulation.outcomes("in-flight"));
    assertEquals(List.of(Outcome.COMPLETED), simulation.outcomes("held"));
  }

  @Test
  void aCallInFlightFinishesAndIsRecorded() {
    simulation.receiver = _ -> new Response(200, Duration.ofSeconds(4));
    simulation.apply(JobSamples.once("a", in(2)));
    advance(2);
    pause(null);
    advance(10);
    assertEquals(List.of(Outcome.COMPLETED), simulation.outcomes("a"));
  }

  @Test
  void noCallStartsWhileThePauseIsBeingLogged() {
    simulation.apply(JobSamples.once("a", in(2)));
    simulation.logBehavior = () -> new Simulation.LogBehavior(true, true, Duration.ofSeconds(2));
    simulation.post(new PauseCommand.PauseDeliveries(null, null));
    advance(10);
    assertEquals(List.of(), simulation.deliveries());
    resume();
    advance(10);
    assertEquals(List.of(Outcome.COMPLETED), simulation.outcomes("a"));
  }

  @Test
  void pausingAgainKeepsTheStartAndUpdatesTheReason() {
    pause("first");
    advance(5);
    assertEquals(new DeliveryState.Paused(in(1), "first", 1, null), pause(null));
    assertEquals(new DeliveryState.Paused(in(1), "second", 1, null), pause("second"));
  }

  @Test
  void theBacklogIsReportedAsHeldAndNotAsLate() {
    simulation.apply(JobSamples.once("a", in(3)));
    simulation.apply(JobSamples.once("b", in(35)));
    pause(null);
    advance(120);
    JobService jobs = simulation.scheduler().services().jobs();
    assertEquals(new JobService.Backlog(0, 0, 0, 2), jobs.backlog());
    assertNull(jobs.vitals().oldestDue());
    resume();
    simulation.sleep(Duration.ofSeconds(2));
    assertEquals(new JobService.Backlog(0, 0, 0, 2), jobs.backlog());
  }

  @Test
  void explainNamesThePause() {
    simulation.apply(JobSamples.once("a", in(30)));
    pause("maintenance");
    advance(60);
    Explanation explanation =
        simulation.askServices(
            services -> services.insight().explain(new JobId("a"), in(30), Consistency.LOCAL));
    Explanation.Reason reason = explanation.reasons().getLast();
    assertEquals(Explanation.Code.DELIVERIES_PAUSED, reason.code());
    assertTrue(reason.text().endsWith(": maintenance"), reason.text());
  }
}
