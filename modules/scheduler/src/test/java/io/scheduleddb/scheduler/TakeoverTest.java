package io.scheduleddb.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.delivery.CallSender;
import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.delivery.Grant;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.Policies.Guarantee;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.ExecutionCommand;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.api.log.PauseCommand;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.log.SlotCommand;
import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.testkit.simulation.SimulatedCallSender;
import io.scheduleddb.testkit.simulation.SimulatedCluster;
import io.scheduleddb.testkit.simulation.SimulatedNode;
import io.scheduleddb.testkit.simulation.SimulationSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Deliveries during a failover. The first leader is `n1`.
@Tag("extended")
class TakeoverTest {
  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final Duration SLOT = Duration.ofSeconds(10);

  @TempDir Path directory;
  private final List<Arrival> arrivals = new ArrayList<>();
  private @Nullable SimulatedCluster cluster;

  private record Arrival(String node, String job, Instant at) {}

  private SimulatedCluster cluster(int... aheadMs) {
    List<Duration> ahead = new ArrayList<>();
    for (int each : aheadMs) {
      ahead.add(Duration.ofMillis(each));
    }
    SimulatedCluster made =
        new SimulatedCluster(
            new SimulationSettings(
                new Random(1),
                Simulation.START,
                SLOT,
                ahead,
                this::store,
                new TestSchedulers(),
                false));
    made.randomFaults().end();
    made.receiver = this::receive;
    made.advance(SECOND);
    cluster = made;
    return made;
  }

  private JobStore store(String node) {
    return TestStores.open(directory.resolve(node + ".db"));
  }

  private SimulatedCallSender.@Nullable Response receive(
      SimulatedNode node, CallSender.Delivery delivery) {
    String job = delivery.job().value();
    arrivals.add(new Arrival(node.id(), job, Objects.requireNonNull(cluster).now()));
    boolean hangs = job.startsWith("hangs");
    return hangs ? null : new SimulatedCallSender.Response(200, Duration.ofMillis(3));
  }

  @AfterEach
  void close() {
    Objects.requireNonNull(cluster).close();
  }

  private static Instant in(int millis) {
    return Simulation.START.plusMillis(millis);
  }

  private List<Arrival> arrivals(String job) {
    return arrivals.stream().filter(arrival -> arrival.job.equals(job)).toList();
  }

  /// Submits a command through the last node, and waits for the reply.
  private static Reply apply(SimulatedCluster cluster, Command command) {
    CompletableFuture<Reply> reply = cluster.nodes().getLast().submit(command);
    cluster.advance(Duration.ofMillis(50));
    return reply.join();
  }

  private static Job job(SimulatedCluster cluster, String id) {
    return Objects.requireNonNull(cluster.nodes().getLast().reader().job(new JobId(id)));
  }

  private static List<Outcome> outcomes(SimulatedCluster cluster, String id) {
    return cluster
        .nodes()
        .getLast()
        .reader()
        .executions(job(cluster, id).number(), null, 100)
        .stream()
        .map(Execution::outcome)
        .toList();
  }

  private static void advanceTo(SimulatedCluster cluster, int millis) {
    cluster.advance(Duration.between(cluster.now(), in(millis)));
  }

  /// Isolates the first leader, and immediately elects the second node.
  private static void overthrow(SimulatedCluster cluster) {
    cluster.nodes().getFirst().isolate();
    cluster.elect(cluster.nodes().get(1));
  }

  @Test
  void theSuccessorWaitsUntilTheDeposedLeaderCannotStartCalls() {
    SimulatedCluster three = cluster(0, 0, 0);
    for (int due = 9_000; due < 16_000; due += 100) {
      apply(three, JobSamples.once("job" + due, in(due)));
    }
    advanceTo(three, 9_950);
    overthrow(three);
    three.advance(Duration.ofSeconds(10));
    for (Arrival arrival : arrivals) {
      boolean first = arrival.node.equals("n1");
      Instant border = first ? in(11_950) : in(12_450);
      assertEquals(first, arrival.at.isBefore(border), arrival.toString());
    }
    for (int due = 9_000; due < 16_000; due += 100) {
      boolean twice = due >= 10_000 && due < 11_950;
      assertEquals(twice ? 2 : 1, arrivals("job" + due).size(), "due at " + due);
    }
  }

  @Test
  void aPauseCanBeAcknowledgedOnlyAfterTheDeposedLeadersLastCall() {
    SimulatedCluster three = cluster(0, 0, 0);
    for (int due = 10_500; due < 16_000; due += 100) {
      apply(three, JobSamples.once("job" + due, in(due)));
    }
    advanceTo(three, 9_950);
    assertFalse(deposedLeaderMayCall(three));
    overthrow(three);
    apply(three, new PauseCommand.PauseDeliveries(null, null));
    while (deposedLeaderMayCall(three)) {
      assertTrue(three.now().isBefore(in(14_000)), "the takeover didn't end");
      three.advance(Duration.ofMillis(50));
    }
    List<Arrival> beforeResponse = List.copyOf(arrivals);
    assertFalse(beforeResponse.isEmpty(), "the deposed leader made no call");
    three.advance(Duration.ofSeconds(10));
    assertEquals(beforeResponse, arrivals);
  }

  @Test
  void aTriggerDuringATakeoverDoesNotReviveTheExecutionThatAResumeSkips() {
    SimulatedCluster three = cluster(0, 0, 0);
    JobId id = new JobId("job");
    apply(three, JobSamples.once("job", in(3_000)));
    apply(three, new PauseCommand.PauseJob(id, null, List.of(), null, false));
    advanceTo(three, 5_000);
    overthrow(three);
    apply(three, new PauseCommand.EndPause(id, null, Misfire.SKIP, null));
    apply(
        three, new ManualRunCommand.TriggerJob(id, three.now(), null, null, null, List.of(), null));
    three.advance(Duration.ofSeconds(10));
    assertEquals(List.of(Outcome.COMPLETED, Outcome.MISSED), outcomes(three, "job"));
    assertEquals(1, arrivals("job").size());
    assertEquals(JobStatus.COMPLETED, job(three, "job").status());
  }

  /// Sends a request for each of 30 jobs while the first leader is partitioned, and returns the
  /// calls that arrived before those requests could be acknowledged. No other call may follow.
  private List<Arrival> stopDuringPartition(
      SimulatedCluster three, IntFunction<Command> job, IntFunction<Command> request) {
    for (int due = 10_200; due < 16_200; due += 200) {
      apply(three, job.apply(due));
    }
    advanceTo(three, 9_950);
    overthrow(three);
    three.advance(Duration.ofMillis(50));
    for (int due = 10_200; due < 16_200; due += 200) {
      var _ = three.nodes().getLast().submit(request.apply(due));
    }
    while (deposedLeaderMayCall(three)) {
      three.advance(Duration.ofMillis(50));
    }
    List<Arrival> beforeResponse = List.copyOf(arrivals);
    assertEquals(List.of("n1"), beforeResponse.stream().map(Arrival::node).distinct().toList());
    advanceTo(three, 59_000);
    assertEquals(beforeResponse, arrivals);
    arrivals.clear();
    return beforeResponse;
  }

  private static Command pause(int due) {
    return new PauseCommand.PauseJob(new JobId("job" + due), null, List.of());
  }

  private static void resume(SimulatedCluster cluster, int due, Misfire policy) {
    apply(cluster, new PauseCommand.EndPause(new JobId("job" + due), null, policy, null));
  }

  private static Command replacement(JobCommand.CreateJob job) {
    return new JobCommand.ReplaceJob(job, in(10_000), List.of(), List.of(), List.of());
  }

  @Test
  void aJobThatIsPausedDuringAPartitionWaitsForTheResume() {
    SimulatedCluster three = cluster(0, 0, 0);
    stopDuringPartition(three, due -> JobSamples.once("job" + due, in(due)), TakeoverTest::pause);
    for (int due = 10_200; due < 16_200; due += 200) {
      assertEquals(JobStatus.PAUSED, job(three, "job" + due).status());
      resume(three, due, Misfire.FIRE_ALL);
      three.advance(SECOND);
      assertEquals(1, arrivals("job" + due).size());
      assertEquals(List.of(Outcome.COMPLETED), outcomes(three, "job" + due));
    }
  }

  @Test
  void aPauseMissesOnlyTheExecutionsThatNoLeaderCanHaveCalled() {
    SimulatedCluster three = cluster(0, 0, 0);
    Duration interval = Duration.ofSeconds(40);
    stopDuringPartition(
        three,
        due -> JobSamples.every("job" + due, interval, in(due).minus(interval)),
        TakeoverTest::pause);
    resume(three, 10_200, Misfire.SKIP);
    resume(three, 15_000, Misfire.SKIP);
    three.advance(SECOND);
    assertEquals(List.of(Outcome.MISSED, Outcome.COMPLETED), outcomes(three, "job10200"));
    assertEquals(List.of(Outcome.MISSED, Outcome.MISSED), outcomes(three, "job15000"));
  }

  @Test
  void aJobThatIsPostponedDuringAPartitionRunsAtItsNewTime() {
    SimulatedCluster three = cluster(0, 0, 0);
    stopDuringPartition(
        three,
        due -> JobSamples.once("job" + due, in(due)),
        due -> replacement(JobSamples.once("job" + due, in(60_000))));
    three.advance(Duration.ofSeconds(5));
    for (int due = 10_200; due < 16_200; due += 200) {
      assertEquals(1, arrivals("job" + due).size());
      assertEquals(List.of(Outcome.COMPLETED), outcomes(three, "job" + due));
    }
  }

  @Test
  void aNewScheduleDuringAPartitionEndsTheOldOne() {
    SimulatedCluster three = cluster(0, 0, 0);
    Duration hour = Duration.ofHours(1);
    stopDuringPartition(
        three,
        due -> JobSamples.every("job" + due, hour, in(due).minus(hour)),
        due -> replacement(JobSamples.every("job" + due, hour, in(0))));
    assertEquals(1, job(three, "job12000").executions());
  }

  @Test
  void aDebouncedRequestDuringAPartitionPostponesItsRound() {
    SimulatedCluster three = cluster(0, 0, 0);
    stopDuringPartition(
        three,
        due -> debounced("job" + due, in(0), in(due)),
        due -> replacement(debounced("job" + due, in(10_000), in(65_000))));
    advanceTo(three, 70_000);
    assertEquals(List.of(new Arrival("n2", "job10200", in(60_000))), arrivals("job10200"));
  }

  private static JobCommand.CreateJob debounced(String id, Instant since, Instant due) {
    Schedule once = new Schedule.Once(due, new Schedule.Debounce(since, Duration.ofMinutes(1)));
    return JobSamples.create(id, once, due, JobSamples.ONCE, Bounds.NONE);
  }

  @Test
  void aTriggerDuringTheWaitTakesOverAOneTimeJob() {
    SimulatedCluster three = cluster(0, 0, 0);
    apply(three, JobSamples.once("job", in(14_000)));
    advanceTo(three, 9_950);
    overthrow(three);
    apply(
        three,
        new ManualRunCommand.TriggerJob(
            new JobId("job"), three.now(), null, null, null, List.of(), null));
    three.advance(Duration.ofSeconds(10));
    assertEquals(1, arrivals("job").size());
    assertEquals(List.of(Outcome.COMPLETED), outcomes(three, "job"));
  }

  @Test
  void aPostponedCallThatMayBeInFlightKeepsItsKeyUntilItsTimeout() {
    SimulatedCluster three = cluster(0, 0, 0);
    QueuePlacement keyed = new QueuePlacement(null, QueuePlacement.USUAL_PRIORITY, "key");
    apply(three, JobSamples.in(keyed, JobSamples.once("hangs", in(9_000))));
    apply(three, JobSamples.in(keyed, JobSamples.once("next", in(9_500))));
    advanceTo(three, 9_950);
    overthrow(three);
    apply(three, replacement(JobSamples.in(keyed, JobSamples.once("hangs", in(600_000)))));
    advanceTo(three, 60_000);
    assertEquals(List.of("n1"), arrivals("hangs").stream().map(Arrival::node).toList());
    assertTrue(arrivals("next").getFirst().at.isAfter(in(39_000)), arrivals::toString);
    assertEquals(List.of(Outcome.CANCELLED), outcomes(three, "hangs"));
    assertEquals(in(600_000), job(three, "hangs").nextDue());
  }

  private static boolean deposedLeaderMayCall(SimulatedCluster cluster) {
    List<Boolean> answers = new ArrayList<>();
    cluster
        .nodes()
        .getLast()
        .ask(services -> answers.add(services.deliveries().deposedLeaderMayCall()));
    return answers.getFirst();
  }

  @Test
  void deliversAtMostOnceHoweverFarTheClocksAreApart() {
    SimulatedCluster three = cluster(500, -500, 0);
    for (int due = 9_000; due < 16_000; due += 50) {
      apply(three, JobSamples.atMostOnce("job" + due, in(due)));
    }
    advanceTo(three, 10_200);
    overthrow(three);
    three.advance(Duration.ofSeconds(10));
    for (int due = 9_000; due < 16_000; due += 50) {
      int calls = arrivals("job" + due).size();
      assertTrue(calls <= 1, calls + " calls of job" + due);
    }
    assertEquals(1, arrivals("job15900").size());
  }

  @Test
  void aJobCreatedDuringTheWaitIsNotUncertain() {
    SimulatedCluster three = cluster(0, 0, 0);
    advanceTo(three, 9_950);
    overthrow(three);
    three.advance(SECOND);
    apply(three, JobSamples.atMostOnce("new", three.now()));
    three.advance(Duration.ofSeconds(5));
    assertEquals(1, arrivals("new").size());
    assertEquals(List.of(Outcome.COMPLETED), outcomes(three, "new"));
  }

  @Test
  void aCancelDuringTheWaitReportsInFlight() {
    SimulatedCluster three = cluster(0, 0, 0);
    apply(three, JobSamples.once("soon", in(10_800)));
    apply(three, JobSamples.once("later", in(18_000)));
    advanceTo(three, 9_950);
    overthrow(three);
    three.advance(Duration.ofMillis(100));
    Reply soon = apply(three, new JobCommand.CancelJob(new JobId("soon"), null, List.of()));
    assertTrue(assertInstanceOf(Reply.Cancelled.class, soon).inFlight());
    Reply later = apply(three, new JobCommand.CancelJob(new JobId("later"), null, List.of()));
    assertTrue(!assertInstanceOf(Reply.Cancelled.class, later).inFlight());
    three.advance(Duration.ofSeconds(10));
    assertEquals(List.of(new Arrival("n1", "soon", in(10_800))), arrivals("soon"));
    assertEquals(List.of(Outcome.UNKNOWN), outcomes(three, "soon"));
    assertEquals(List.of(), arrivals("later"));
    assertEquals(List.of(Outcome.CANCELLED), outcomes(three, "later"));
  }

  @Test
  void anExecutionThatIsCancelledDuringTheWaitIsNotCalledAndItsScheduleContinues() {
    SimulatedCluster three = cluster(0, 0, 0);
    apply(three, JobSamples.once("once", in(10_000)));
    apply(three, JobSamples.every("every", SLOT, in(0)));
    advanceTo(three, 9_000);
    three.nodes().getFirst().crash();
    three.elect(three.nodes().get(1));
    advanceTo(three, 10_100);
    for (String id : List.of("once", "every")) {
      Job job = job(three, id);
      var advance =
          new ManualRunCommand.CancelExecution.Advance(job.number(), job.revision(), in(20_000));
      var cancel = new ManualRunCommand.CancelExecution(job.id(), in(10_000), "no", List.of());
      assertInstanceOf(
          Reply.Done.class, apply(three, id.equals("once") ? cancel : cancel.with(advance)));
    }
    advanceTo(three, 21_000);
    assertEquals(List.of(new Arrival("n2", "every", in(20_000))), arrivals);
    assertEquals(List.of(Outcome.CANCELLED), outcomes(three, "once"));
    assertEquals(JobStatus.CANCELLED, job(three, "once").status());
    assertEquals(List.of(Outcome.COMPLETED, Outcome.CANCELLED), outcomes(three, "every"));
  }

  @Test
  void aHandoverHasNoDelayAndOnlyCallsInFlightAreUncertain() {
    SimulatedCluster three = cluster(0, 0, 0);
    apply(three, JobSamples.atMostOnce("hangs", in(9_000)));
    apply(three, JobSamples.atMostOnce("waits", in(9_800)));
    apply(three, JobSamples.atMostOnce("after", in(12_000)));
    advanceTo(three, 9_500);
    SimulatedNode first = three.nodes().getFirst();
    var stopped = first.scheduler().stop();
    three.advance(Duration.ofSeconds(2));
    assertTrue(!stopped.isDone());
    var _ = first.scheduler().relinquishGrants();
    three.advance(Duration.ofMillis(50));
    assertTrue(stopped.isDone());
    three.elect(three.nodes().get(1));
    three.advance(Duration.ofSeconds(5));
    assertEquals(List.of(Outcome.UNKNOWN), outcomes(three, "hangs"));
    assertEquals(List.of(Outcome.COMPLETED), outcomes(three, "waits"));
    assertTrue(arrivals("waits").getFirst().at.isBefore(in(11_700)), arrivals.toString());
    assertEquals(List.of(new Arrival("n2", "after", in(12_000))), arrivals("after"));
  }

  @Test
  void aLeaderThatIsElectedAgainNeedNotWaitForItself() {
    SimulatedCluster three = cluster(0, 0, 0);
    apply(three, JobSamples.once("job", in(10_000)));
    advanceTo(three, 9_950);
    three.elect(three.nodes().getFirst());
    three.advance(SECOND);
    assertEquals(List.of(new Arrival("n1", "job", in(10_000))), arrivals);
  }

  @Test
  void aDeposedLeadersDecisionsAreIgnored() {
    SimulatedCluster three = cluster(0, 0, 0);
    apply(three, JobSamples.once("job", in(15_000)));
    advanceTo(three, 9_950);
    Grant old = three.nodes().getLast().reader().grants().getLast();
    SlotEntry entry = new SlotEntry(old.slot(), in(15_000), 1, in(15_000), 1);
    overthrow(three);
    three.advance(Duration.ofSeconds(4));
    Command skip =
        new ExecutionCommand.SkipExecutions(
            entry, old.fence(), List.of(), Outcome.MISSED, null, null);
    assertEquals(new Reply.Stale(), apply(three, skip));
    Command grant = new SlotCommand.GrantSlot(old.slot() + 5, old.epoch(), old.owners());
    assertEquals(new Reply.Stale(), apply(three, grant));
    three.advance(Duration.ofSeconds(5));
    assertEquals(List.of(new Arrival("n2", "job", in(15_000))), arrivals);
  }

  @Test
  void aSkipCommandDoesNotEndExecutionsThatHaveAnEntry() {
    SimulatedCluster three = cluster(0, 0, 0);
    apply(three, JobSamples.every("job", Duration.ofSeconds(2), in(12_000)));
    advanceTo(three, 9_000);
    Grant grant = three.nodes().getLast().reader().grants().getLast();
    SlotEntry entry = new SlotEntry(grant.slot(), in(14_000), 1, in(14_000), 1);
    apply(three, new ExecutionCommand.AdvanceJob(1, in(14_000), in(16_000)));
    apply(
        three,
        new ExecutionCommand.SkipExecutions(
            entry, grant.fence(), List.of(in(16_000)), Outcome.MISSED, null, in(18_000)));
    advanceTo(three, 17_000);
    assertEquals(List.of(Outcome.COMPLETED, Outcome.MISSED), outcomes(three, "job"));
  }

  @Test
  void aParkedExecutionIsNotUncertainAfterAFailover() {
    SimulatedCluster three = cluster(0, 0, 0);
    apply(three, overlapping("hangs", Overlap.QUEUE, Guarantee.AT_MOST_ONCE));
    advanceTo(three, 25_000);
    overthrow(three);
    three.advance(Duration.ofSeconds(4));
    // The call at 10 s is unknown. The one at 20 s waited for it, and starts after the failover.
    assertEquals(List.of("n1", "n2"), arrivals("hangs").stream().map(Arrival::node).toList());
    assertEquals(List.of(Outcome.UNKNOWN), outcomes(three, "hangs"));
    three.advance(Duration.ofSeconds(10));
    assertEquals(2, arrivals("hangs").size(), "that of 30 s waits in turn");
  }

  @Test
  void theSuccessorReplacesADeposedLeadersCall() {
    SimulatedCluster three = cluster(0, 0, 0);
    apply(three, overlapping("hangs-a", Overlap.REPLACE, Guarantee.AT_LEAST_ONCE));
    apply(three, overlapping("hangs-b", Overlap.REPLACE, Guarantee.AT_MOST_ONCE));
    advanceTo(three, 15_000);
    overthrow(three);
    advanceTo(three, 25_000);
    // The successor repeats "a" and replaces it at 20 s. "b" isn't repeated, so nothing replaces
    // it.
    assertEquals(List.of(Outcome.CANCELLED), outcomes(three, "hangs-a"));
    assertEquals(List.of(Outcome.UNKNOWN), outcomes(three, "hangs-b"));
    assertEquals(3, arrivals("hangs-a").size());
    assertEquals(2, arrivals("hangs-b").size());
    assertEquals(new Arrival("n2", "hangs-b", in(20_000)), arrivals("hangs-b").getLast());
  }

  private static Command overlapping(String id, Overlap overlap, Guarantee guarantee) {
    Policies policies = new Policies(Misfire.FIRE_LAST, overlap, guarantee);
    return JobSamples.every(id, Duration.ofSeconds(10), in(0), policies, Bounds.NONE);
  }

  @Test
  void aReplacementDuringTheWaitLosesNothingAndRepeatsWhatMayHaveStarted() {
    SimulatedCluster three = cluster(0, 0, 0);
    apply(three, JobSamples.every("job", SECOND, in(9_000)));
    advanceTo(three, 10_950);
    overthrow(three);
    three.advance(Duration.ofMillis(100));
    JobCommand.CreateJob slower =
        JobSamples.every(
            "job", Duration.ofSeconds(5), in(5_000), JobSamples.RECURRING, Bounds.NONE);
    Instant from = three.now();
    Command replace =
        new JobCommand.ReplaceJob(
            new JobCommand.CreateJob(slower.spec(), in(15_000), null, null),
            from,
            List.of(),
            List.of(),
            List.of());
    assertInstanceOf(Reply.Stored.class, apply(three, replace));
    three.advance(Duration.ofSeconds(10));
    assertEquals(
        List.of(in(20_000), in(15_000), in(11_000), in(10_000)),
        three.nodes().getLast().reader().executions(1, null, 9).stream()
            .map(Execution::due)
            .toList());
    assertEquals(
        2,
        arrivals("job").stream()
            .filter(a -> a.at.isBefore(in(14_900)) && a.at.isAfter(in(10_500)))
            .count());
  }

  @Test
  void aTriggerDuringTheWaitIsDeliveredByTheSuccessor() {
    SimulatedCluster three = cluster(0, 0, 0);
    apply(three, JobSamples.every("job", Duration.ofSeconds(100), in(0)));
    advanceTo(three, 9_950);
    overthrow(three);
    three.advance(Duration.ofMillis(100));
    Instant at = three.now();
    Command trigger =
        new ManualRunCommand.TriggerJob(new JobId("job"), at, null, null, null, List.of(), null);
    assertInstanceOf(Reply.Placed.class, apply(three, trigger));
    three.advance(Duration.ofSeconds(10));
    assertEquals(List.of("n2"), arrivals("job").stream().map(Arrival::node).toList());
    assertEquals(List.of(Outcome.COMPLETED), outcomes(three, "job"));
  }

  @Test
  void onlyTheDeliveringNodeReportsInProgress() {
    SimulatedCluster three = cluster(0, 0, 0);
    apply(three, JobSamples.once("hangs", in(5_000)));
    advanceTo(three, 6_000);
    List<JobStatus> seen =
        three.nodes().stream()
            .map(n -> n.scheduling().job(new JobId("hangs"), Consistency.LOCAL).status())
            .toList();
    assertEquals(List.of(JobStatus.IN_PROGRESS, JobStatus.PENDING, JobStatus.PENDING), seen);
    three.elect(three.nodes().get(1));
    three.advance(Duration.ofSeconds(4));
    Job deposed = three.nodes().getFirst().scheduling().job(new JobId("hangs"), Consistency.LOCAL);
    assertEquals(JobStatus.PENDING, deposed.status(), "its own call counts no more");
  }
}
