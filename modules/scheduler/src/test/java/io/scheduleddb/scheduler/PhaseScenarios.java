package io.scheduleddb.scheduler;

import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.testkit.simulation.SimulatedCallSender;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Input for `scripts/record-logs`: each operation in each phase of an execution, on one-time and
/// recurring jobs with each kind of target.
class PhaseScenarios {
  enum Phase {
    SCHEDULED,
    WAITING,
    RUNNING,
    OVERLAPPING,
    RELEASED,
    BACKOFF,
    FINISHED
  }

  @TempDir Path directory;

  private final List<ScenarioJob> jobs = new ArrayList<>();
  private Simulation simulation;

  static Stream<Arguments> cells() {
    // Every scenario ends with these two.
    var operations =
        EnumSet.complementOf(
            EnumSet.of(ScenarioJob.Operation.RESUME, ScenarioJob.Operation.RESUME_QUEUE));
    return Stream.of(Phase.values())
        .flatMap(phase -> operations.stream().map(operation -> Arguments.of(phase, operation)));
  }

  @BeforeEach
  void boot() {
    simulation = new Simulation(directory, 1);
    for (ScenarioJob.Kind kind : ScenarioJob.Kind.values()) {
      String name = kind.name().toLowerCase(Locale.ROOT);
      jobs.add(new ScenarioJob(simulation, name, kind, false));
      jobs.add(new ScenarioJob(simulation, name + "-recurring", kind, true));
    }
  }

  @AfterEach
  void close() {
    simulation.close();
  }

  @ParameterizedTest(name = "{0} {1}")
  @MethodSource("cells")
  void record(Phase phase, ScenarioJob.Operation operation) {
    reach(phase);
    perform(operation);
    respond(200, 0);
    advance(1);
    report(new LeaseReport.Fail("broken", false, null, null, "2"));
    advance(4);
    perform(ScenarioJob.Operation.RESUME);
    if (phase == Phase.WAITING || operation == ScenarioJob.Operation.PAUSE_QUEUE) {
      perform(ScenarioJob.Operation.RESUME_QUEUE);
    }
    advance(8);
    report(LeaseFixture.COMPLETE);
  }

  private void reach(Phase phase) {
    Policies.Overlap overlap = phase == Phase.OVERLAPPING ? Policies.Overlap.QUEUE : null;
    jobs.forEach(job -> job.set(JobSchema.OVERLAP_POLICY, overlap).put());
    switch (phase) {
      case SCHEDULED -> advance(1);
      case WAITING -> {
        // Worker jobs wait for a poll, and the others for their queue.
        jobs.subList(0, 4).forEach(job -> job.perform(ScenarioJob.Operation.PAUSE_QUEUE));
        simulation.advance(Duration.ofSeconds(6));
      }
      case RUNNING -> start(503, 4, LeaseFixture.HEARTBEAT);
      case OVERLAPPING -> {
        start(200, 4, LeaseFixture.HEARTBEAT);
        jobs.forEach(job -> job.trigger(overlap));
        advance(1);
      }
      case RELEASED -> start(429, 0, new LeaseReport.Release(Duration.ofSeconds(3), "1"));
      case BACKOFF -> start(503, 0, new LeaseReport.Fail("broken", false, null, null, "1"));
      case FINISHED -> start(400, 0, new LeaseReport.Fail("broken", true, null, null, "1"));
    }
  }

  private void start(int webhookStatus, int responseSeconds, LeaseReport.Action report) {
    respond(webhookStatus, responseSeconds);
    advance(6);
    report(report);
  }

  private void respond(int status, int seconds) {
    simulation.receiver =
        call ->
            call.callback() == null
                ? new SimulatedCallSender.Response(status, Duration.ofSeconds(seconds))
                : new SimulatedCallSender.Response(202, Duration.ZERO);
  }

  private void advance(int seconds) {
    simulation.advance(Duration.ofSeconds(seconds));
    jobs.forEach(ScenarioJob::lease);
  }

  private void perform(ScenarioJob.Operation operation) {
    jobs.forEach(job -> job.perform(operation));
  }

  private void report(LeaseReport.Action action) {
    jobs.forEach(job -> job.report(action));
  }
}
