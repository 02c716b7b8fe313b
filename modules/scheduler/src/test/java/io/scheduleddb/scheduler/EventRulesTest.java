package io.scheduleddb.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.log.LogFormat;
import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.step.StoredStep;
import io.scheduleddb.api.step.WaitDeadline;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the rules for events that depend on the log: its format, its order, and deadlines.
class EventRulesTest {
  private static final JobId ID = new JobId("a");

  @TempDir private Path directory;

  private Simulation simulation;
  private ParentFixture parents;

  @BeforeEach
  void start() {
    simulation = new Simulation(directory, 1);
    parents = new ParentFixture(simulation);
  }

  @AfterEach
  void stop() {
    simulation.close();
  }

  private boolean send(JobId id) {
    return simulation
        .askServices(it -> it.steps().sendEvent(id, null, "paid", "1", null, Precondition.none()))
        .applied();
  }

  private void createDelayed() {
    parents.create("a", ParentFixture.job(null).set(JobSchema.DELAY, Duration.ofHours(1)));
  }

  @Test
  void anEarlyEventIsKeptOnlyAfterARollingUpgrade() {
    simulation.format = LogFormat.VERSION_1_3;
    createDelayed();
    parents.create("b", ParentFixture.job(null).set(JobSchema.AFTER, List.of("a")));
    List<JobId> ids = List.of(ID, new JobId("b"));
    for (JobId id : ids) {
      assertEquals(
          Problem.Reason.NOT_YET,
          assertThrows(ProblemException.class, () -> send(id)).problem().reason());
    }

    simulation.format = LogFormat.NEWEST;
    ids.forEach(id -> assertTrue(send(id)));
  }

  @Test
  void anEventFollowsAnExecutionThatMovesDuringTheRequest() {
    createDelayed();
    simulation.post(
        new ManualRunCommand.TriggerJob(ID, simulation.now(), null, null, null, List.of(), null));

    assertTrue(send(ID));
    assertEquals(Map.of("paid", "1"), Objects.requireNonNull(parents.take().steps()).values());
  }

  @Test
  void anEventLeavesFindingTheNextDeadlineToTheTimer() {
    parents.create("a", ParentFixture.job(null));
    GrantedLease lease = parents.take();
    Instant begun = simulation.now();
    List<LeaseReport.Wait> waits =
        List.of(
            new LeaseReport.AwaitEvent("paid", Duration.ofSeconds(5)),
            new LeaseReport.AwaitEvent("sent", Duration.ofSeconds(10)));
    parents.workers().report(lease, new LeaseReport.AwaitAny(waits, null));

    send(ID);
    assertEquals(List.of(begun.plusSeconds(5)), deadlines());
    parents.workers().advance(6);
    assertEquals(List.of(begun.plusSeconds(10)), deadlines());
    parents.workers().advance(5);
    assertEquals(
        List.of(false, true),
        Objects.requireNonNull(parents.take().steps()).steps().stream()
            .map(StoredStep::isExpiredEvent)
            .toList());
  }

  private List<Instant> deadlines() {
    return simulation.store().reader().leases().waitDeadlines(2).stream()
        .map(WaitDeadline::at)
        .toList();
  }
}
