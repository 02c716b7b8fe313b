package io.scheduleddb.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.delivery.CallSender.Delivery;
import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.delivery.RedeliveryOptions;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.Policies.Guarantee;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.testkit.simulation.SimulatedCallSender;
import io.scheduleddb.testkit.simulation.SimulatedCluster;
import io.scheduleddb.testkit.simulation.SimulatedNode;
import io.scheduleddb.testkit.simulation.SimulationSettings;
import io.scheduleddb.testkit.store.MemoryJobStore;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Calls that other nodes make for the leader, `n1`. In these clusters, the leader makes no calls
/// while the others have capacity.
class CallDelegationTest {
  private static final Instant DUE = Simulation.START.plusSeconds(10);

  private final List<Arrival> arrivals = new ArrayList<>();
  private final SimulatedCluster cluster =
      new SimulatedCluster(
          new SimulationSettings(
              new Random(1),
              Simulation.START,
              Duration.ofSeconds(10),
              List.of(Duration.ZERO, Duration.ZERO, Duration.ZERO),
              _ -> new MemoryJobStore(new MemoryJobStore.Files()),
              new TestSchedulers(),
              true));

  private record Arrival(SimulatedNode node, String id, Instant at) {}

  @BeforeEach
  void begin() {
    cluster.randomFaults().end();
    cluster.receiver = this::receive;
    cluster.advance(Duration.ofSeconds(1));
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  private SimulatedCallSender.@Nullable Response receive(SimulatedNode node, Delivery delivery) {
    arrivals.add(new Arrival(node, delivery.executionId(), cluster.now()));
    boolean hangs = delivery.job().value().startsWith("hangs") && arrivals.size() == 1;
    return hangs ? null : new SimulatedCallSender.Response(200, Duration.ofMillis(3));
  }

  private Reply apply(Command command) {
    CompletableFuture<Reply> reply = cluster.nodes().getFirst().submit(command);
    cluster.advance(Duration.ofMillis(50));
    return reply.join();
  }

  private Execution execution(String id) {
    SimulatedNode leader = cluster.nodes().getFirst();
    Job job = Objects.requireNonNull(leader.reader().job(new JobId(id)));
    return leader.reader().executions(job.number(), null, 1).getFirst();
  }

  private SimulatedNode called() {
    cluster.advance(Duration.between(cluster.now(), DUE.plusMillis(10)));
    return arrivals.getFirst().node();
  }

  @Test
  void anotherNodeMakesTheCallOnTimeAndIsRecordedInTheHistory() {
    apply(JobSamples.once("job", DUE));
    SimulatedNode helper = called();
    assertNotEquals("n1", helper.id());
    assertEquals(DUE, arrivals.getFirst().at());
    Execution execution = execution("job");
    assertEquals(Outcome.COMPLETED, execution.outcome());
    assertEquals(helper.id(), execution.attempts().getFirst().node());
  }

  @Test
  void aCrashedNodesCallIsRepeatedWithTheSameId() {
    apply(JobSamples.once("hangs", DUE));
    called().crash();
    cluster.advance(Duration.ofSeconds(1));
    assertEquals(1, arrivals.size(), "it may only seem dead");
    cluster.advance(Duration.ofSeconds(5));
    assertEquals(2, arrivals.size());
    assertEquals(arrivals.getFirst().id(), arrivals.getLast().id());
    assertEquals(Outcome.COMPLETED, execution("hangs").outcome());
  }

  /// A backfill yields to all due executions, except once it holds the key that they wait for.
  @Test
  void aLostCallIsRepeatedWhileOtherExecutionsWaitForItsKey() {
    Instant past = DUE.minusSeconds(3_600);
    JobCommand.CreateJob create = JobSamples.every("hangs", Duration.ofHours(2), past);
    apply(JobSamples.in(new QueuePlacement(null, 5, "key"), create));
    JobId id = create.spec().id();
    apply(new ManualRunCommand.BackfillJob(id, List.of(past), null, false, null, false));
    SimulatedNode helper = called();
    for (int i = 0; i < 2; i++) {
      apply(
          new ManualRunCommand.TriggerJob(
              id, cluster.now(), Overlap.QUEUE, null, null, List.of(), null));
    }
    helper.crash();
    cluster.advance(Duration.ofSeconds(60));
    assertEquals(4, arrivals.size());
    assertEquals(arrivals.getFirst().id(), arrivals.get(1).id());
  }

  @Test
  void theLeaderMakesAtMostOnceCallsItself() {
    apply(JobSamples.atMostOnce("job", DUE));
    assertEquals("n1", called().id());
  }

  @Test
  void aLostCallEndsAsUnknownIfItsJobHasBecomeAtMostOnce() {
    apply(JobSamples.once("hangs", DUE));
    called().isolate();
    apply(
        new JobCommand.ReplaceJob(
            JobSamples.atMostOnce("hangs", DUE), cluster.now(), List.of(), List.of(), List.of()));
    cluster.advance(Duration.ofSeconds(6));
    assertEquals(1, arrivals.size());
    assertEquals(Outcome.UNKNOWN, execution("hangs").outcome());
  }

  @Test
  void aCancelReportsAnotherNodesCallAsInFlight() {
    apply(JobSamples.once("hangs", DUE));
    called();
    Reply reply = apply(new JobCommand.CancelJob(new JobId("hangs"), null, List.of()));
    assertTrue(assertInstanceOf(Reply.Cancelled.class, reply).inFlight());
  }

  @Test
  void aStoppingNodeReportsItsResultsToTheLeader() {
    apply(JobSamples.once("job", DUE));
    SimulatedNode helper = called();
    CompletableFuture<Void> stopped = helper.scheduler().stop();
    cluster.advance(Duration.ofSeconds(1));
    assertTrue(stopped.isDone());
    apply(JobSamples.once("next", cluster.now().plusSeconds(1)));
    cluster.advance(Duration.ofSeconds(2));
    assertEquals(Outcome.COMPLETED, execution("next").outcome());
    assertNotEquals(helper, arrivals.getLast().node());
  }

  /// The next leader must not assume that a call was never made while another node can still start
  /// it.
  @Test
  void grantsAreReleasedOnlyWhenNoOtherNodeCanStartACall() {
    apply(JobSamples.once("hangs", DUE));
    called();
    SimulatedNode leader = cluster.nodes().getFirst();
    CompletableFuture<Void> stopped = leader.scheduler().stop();
    var _ = leader.scheduler().relinquishGrants();
    cluster.advance(Duration.ofMillis(100));
    assertFalse(stopped.isDone());
    cluster.advance(Duration.ofSeconds(3));
    assertTrue(stopped.isDone());
  }

  /// The host has one catch-up permit. The redelivery gets it when the delegate of the overdue
  /// execution is lost, and must give it back, because it has to wait for that execution.
  @Test
  void aWaitingRedeliveryDoesNotBlockTheLostCallThatItWaitsFor() {
    Policies queue = new Policies(Misfire.FIRE_ALL, Overlap.QUEUE, Guarantee.AT_LEAST_ONCE);
    JobId id = new JobId("job");
    apply(JobSamples.create("job", new Schedule.Once(DUE), DUE, queue, Bounds.NONE));
    called();
    cluster.receiver =
        (node, delivery) -> {
          arrivals.add(new Arrival(node, delivery.executionId(), cluster.now()));
          return new SimulatedCallSender.Response(200, Duration.ofSeconds(5));
        };

    // While this call holds the permit, both executions of the job queue for it.
    Instant overdue = DUE.minusSeconds(60);
    apply(JobSamples.once("blocker", overdue));
    JobDraft draft = JobSamples.draft("job", overdue).with(JobSchema.OVERLAP_POLICY, Overlap.QUEUE);
    cluster.nodes().getFirst().ask(services -> services.jobs().replace(draft, Precondition.none()));
    cluster.advance(Duration.ofSeconds(1));
    apply(new ManualRunCommand.RedeliverExecution(id, DUE, RedeliveryOptions.because(null), null));
    cluster.advance(Duration.ofSeconds(6));
    assertEquals(3, arrivals.size());
    Arrival lost = arrivals.getLast();
    lost.node().crash();

    cluster.advance(Duration.ofSeconds(60));
    assertEquals(
        List.of(lost.id(), arrivals.getFirst().id()),
        arrivals.stream().skip(3).map(Arrival::id).toList());
  }
}
