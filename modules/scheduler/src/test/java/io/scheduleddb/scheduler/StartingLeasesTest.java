package io.scheduleddb.scheduler;

import static io.scheduleddb.scheduler.LeaseFixture.COMPLETE;
import static io.scheduleddb.scheduler.LeaseFixture.HEARTBEAT;
import static io.scheduleddb.scheduler.LeaseFixture.RELEASE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.PauseCommand;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The response to a request that stops work waits for the leases that may be about to start. The
/// worker runs `a` and holds `b`.
class StartingLeasesTest {
  private static final LeaseRequest POLL =
      new LeaseRequest("work", List.of("run"), "w1", 1, null, 3);
  private static final Command PAUSE_QUEUE = new QueueCommand.PauseQueue("work", true, null);
  private static final NamespaceName OTHER = new NamespaceName("other");

  @TempDir Path directory;
  private Simulation simulation;
  private LeaseFixture workers;
  private List<GrantedLease> leases;

  @BeforeEach
  void start() {
    simulation = new Simulation(directory, 1);
    workers = new LeaseFixture(simulation);
    workers.advance(1);
    workers.enqueue("a", "b");
    leases = workers.poll(POLL);
  }

  @AfterEach
  void stop() {
    simulation.close();
  }

  private boolean waits(NamespaceName namespace) {
    return simulation.scheduler().services().deliveries().workerMayStartStoppedJob(namespace);
  }

  private boolean waits() {
    return waits(NamespaceName.DEFAULT);
  }

  private static Command cancel(String id) {
    return new JobCommand.CancelJob(new JobId(id), null, List.of(), List.of());
  }

  static Stream<Command> stops() {
    return Stream.of(
        PAUSE_QUEUE,
        new QueueCommand.PutQueue(Queue.unlimited("work").copy(it -> it.paused = true), false),
        new PauseCommand.PauseDeliveries(null, null),
        cancel("b"),
        new JobCommand.DeleteJob(new JobId("b")));
  }

  @ParameterizedTest
  @MethodSource("stops")
  void itWaitsForASecondAfterTheGrant(Command stop) {
    simulation.advance(Duration.ofMillis(500));
    assertFalse(waits());
    simulation.apply(stop);
    simulation.advance(Duration.ofMillis(400));
    assertTrue(waits());
    simulation.advance(Duration.ofMillis(100));
    assertFalse(waits());
  }

  @Test
  void anyReportEndsTheWaitForItsLease() {
    simulation.apply(PAUSE_QUEUE);
    workers.report(leases.getLast(), RELEASE);
    assertTrue(waits());
    workers.report(leases.getFirst(), HEARTBEAT);
    assertFalse(waits());
  }

  @Test
  void pausingAHeldJobWaits() {
    simulation.askServices(
        services -> services.pauses().pause(new JobId("b"), null, null, null, Precondition.none()));
    assertTrue(waits());
  }

  @Test
  void nothingWaitsForWorkThatItDoesNotStop() {
    simulation.apply(new QueueCommand.PauseQueue("mail", true, null));
    simulation.apply(cancel("a"));
    assertFalse(waits());
    workers.report(leases.getLast(), COMPLETE);
    simulation.apply(new JobCommand.DeleteJob(new JobId("b")));
    assertFalse(waits());
  }

  @Test
  void otherNamespacesWaitOnlyForAPauseOfTheCluster() {
    simulation.apply(PAUSE_QUEUE);
    assertFalse(waits(OTHER));
    simulation.apply(new PauseCommand.PauseDeliveries(null, null));
    simulation.apply(PAUSE_QUEUE);
    assertTrue(waits(OTHER));
  }

  @Test
  void cancellingAParentWaitsForItsHeldChildren() {
    SequencedMap<String, JobDraft> children = new LinkedHashMap<>();
    JobValues child = new JobValues().set(JobSchema.QUEUE, "work").set(JobSchema.HANDLER, "run");
    for (String key : List.of("x", "y")) {
      children.put(
          key,
          new JobDraft(
              child.copy().set(JobSchema.DELAY, Duration.ZERO), null, null, NamespaceName.DEFAULT));
    }
    String parent = leases.getFirst().token();
    simulation.askServices(services ->
        services.steps().createChildren(parent, NamespaceName.DEFAULT, "all", children));
    workers.advance(2);
    assertEquals(2, workers.poll(POLL).size());
    simulation.apply(cancel("a"));
    assertTrue(waits());
  }
}
