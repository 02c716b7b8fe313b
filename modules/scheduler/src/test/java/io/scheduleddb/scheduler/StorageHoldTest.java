package io.scheduleddb.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.audit.AuditFilter;
import io.scheduleddb.api.audit.AuditedRequest;
import io.scheduleddb.api.delivery.AttemptOutput;
import io.scheduleddb.api.delivery.CallSender;
import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.lease.ReportResult;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.Envelope;
import io.scheduleddb.api.log.Headroom;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.PauseCommand;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.log.StateMachine;
import io.scheduleddb.api.log.StorageDemand;
import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.api.service.Explanation;
import io.scheduleddb.scheduler.statemachine.SchedulerStateMachine;
import io.scheduleddb.testkit.simulation.SimulatedCallSender.Response;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests the attempts and the stored output as a voter's headroom shrinks.
@Tag("extended")
class StorageHoldTest {
  private static final Headroom AMPLE = headroom(150);
  private static final Headroom LOW = headroom(100);
  static final Headroom HELD = headroom(70);
  static final Headroom FULL = headroom(40);
  private static final Headroom SPENT = headroom(20);
  private static final String RESULT = '"' + "r".repeat(5_000) + '"';

  @TempDir Path directory;
  private Simulation simulation;
  private ParentFixture parents;
  private LeaseFixture workers;

  @BeforeEach
  void start() {
    simulation = new Simulation(directory, 1);
    parents = new ParentFixture(simulation);
    workers = parents.workers();
    workers.advance(5);
  }

  @AfterEach
  void stop() {
    simulation.close();
  }

  @Test
  void aHoldLeasesResumedExecutionsAndChildrenBeforeTheBacklog() {
    parents.create("parent", ParentFixture.job(null));
    GrantedLease parent = parents.take();
    workers.enqueue("a", "b", "c");
    JobId child = parents.createChild(parent, "parts", "a", ParentFixture.job(null));
    workers.report(parent, new LeaseReport.Sleep("nap", Duration.ofSeconds(1), null));
    leave(HELD);
    assertEquals(Set.of(parent.job(), child), Set.copyOf(parents.polledIds()));
    assertEquals(List.of(), parents.poll());
    leave(Headroom.UNUSED);
    assertEquals(List.of("a", "b", "c"), workers.polledIds());
  }

  @Test
  void aHoldStartsAnOccasionalAttemptAndMoreOnceJobsAreRemoved() {
    workers.enqueue(IntStream.range(0, 20).mapToObj(i -> "job" + i).toArray(String[]::new));
    leave(HELD);
    int leased = 0;
    for (int second = 0; second < 30; second++) {
      leased += parents.poll().size();
    }
    assertEquals(3, leased);
    simulation.apply(new JobCommand.DeleteJob(new JobId("job19")));
    assertEquals(4, parents.poll().size());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aFailingHandlerLeavesTheStartsOfAHoldToOthers(boolean sharesWorker) {
    for (String handler : List.of("bad", "good")) {
      for (int i = 0; i < 20; i++) {
        parents.create(handler + i, ParentFixture.job(null).set(JobSchema.HANDLER, handler));
      }
    }
    leave(HELD);
    List<List<String>> handlers =
        sharesWorker ? List.of(List.of("bad", "good")) : List.of(List.of("bad"), List.of("good"));
    List<String> started = new ArrayList<>();
    for (int second = 0; second < 120; second++) {
      workers.advance(1);
      for (List<String> own : handlers) {
        for (GrantedLease lease : workers.poll(new LeaseRequest("work", own, "w1", 10, null))) {
          boolean fails = lease.job().value().startsWith("bad");
          started.add(fails ? "bad" : "good");
          workers.report(
              lease,
              fails ? new LeaseReport.Fail("no", false, null, null, null) : LeaseFixture.COMPLETE);
        }
      }
    }
    assertTrue(Collections.frequency(started, "bad") <= 3, started::toString);
    assertTrue(Collections.frequency(started, "good") >= 9, started::toString);
  }

  @Test
  void aFailingWebhookLeavesTheStartsOfAHoldToOthersUntilItIsFixed() {
    simulation.receiver =
        call -> new Response(call.job().value().startsWith("bad") ? 500 : 200, Duration.ZERO);
    leave(HELD);
    for (String name : List.of("bad", "good")) {
      for (int i = 0; i < 20; i++) {
        parents.create(
            name + i,
            new JobValues()
                .set(JobSchema.DELAY, Duration.ofSeconds(1))
                .set(JobSchema.WEBHOOK_URL, "http://127.0.0.1/" + name));
      }
    }
    workers.advance(120);
    assertTrue(calls("bad") <= 3 && calls("good") >= 9, () -> calls("bad") + " " + calls("good"));
    simulation.receiver = _ -> new Response(200, Duration.ZERO);
    workers.advance(90);
    assertTrue(calls("bad") > 5);
    leave(Headroom.UNUSED);
    workers.advance(5);
    assertEquals(40L, simulation.store().reader().counts().get(JobStatus.COMPLETED));
  }

  private long calls(String prefix) {
    return simulation.deliveries().stream()
        .filter(it -> it.job().value().startsWith(prefix))
        .count();
  }

  @Test
  void anExecutionIsNotSkippedBecauseAHoldHasDelayedThePreviousOne() {
    simulation.receiver = _ -> new Response(200, Duration.ofSeconds(6));
    leave(SPENT);
    Instant anchor = simulation.now();
    simulation.apply(
        JobSamples.every(
            "job", Duration.ofSeconds(10), anchor, policies(Misfire.SKIP), Bounds.NONE));
    workers.advance(16);
    leave(Headroom.UNUSED);
    workers.advance(20);
    assertEquals(Collections.nCopies(3, Outcome.COMPLETED), simulation.outcomes("job"));
  }

  @Test
  void leasesReserveRoomForTheirOutcomes() {
    workers.enqueue(IntStream.range(0, 400).mapToObj(i -> "job" + i).toArray(String[]::new));
    // 1.25 MB are left for starts, which is enough for 320 outcomes.
    leave(new Headroom(150 << 20, (150 << 20) - AMPLE.bytesForStarts() + (1_280 << 10)));
    assertEquals(80, workers.poll(100).size());
    assertEquals(List.of(), workers.poll(100));
    workers.advance(1);
    assertTrue(simulation.store().reader().writeBudget().isHeld());
  }

  @Test
  void aSpentBudgetAcceptsOnlyASuspensionWithAFewWaits() {
    parents.create("parent", ParentFixture.job(null));
    GrantedLease lease = parents.take();
    leave(SPENT);

    for (LeaseReport.Action refused :
        List.of(
            new LeaseReport.BeginWaits(ParentFixture.sleeps(1)),
            new LeaseReport.AwaitAny(ParentFixture.sleeps(100), null))) {
      assertEquals(
          Problem.Kind.CAPACITY,
          assertInstanceOf(ReportResult.Rejected.class, workers.report(lease, refused))
              .problem()
              .kind());
    }
    assertInstanceOf(
        ReportResult.Accepted.class,
        workers.report(lease, new LeaseReport.AwaitAny(ParentFixture.sleeps(3), null)));
  }

  @Test
  void aNewBudgetWakesThePollersThatWereHeld() {
    workers.enqueue("a");
    leave(SPENT);
    List<String> woken = new ArrayList<>();
    simulation.scheduler().services().leases().onWork(woken::add);
    assertEquals(List.of(), workers.polledIds());
    leave(AMPLE);
    assertEquals(List.of("work"), woken);
  }

  @ParameterizedTest
  @EnumSource(Misfire.class)
  void aHoldMissesNoCallUnderAnyPolicy(Misfire misfire) {
    Instant anchor = simulation.now();
    simulation.apply(
        JobSamples.every("job", Duration.ofSeconds(10), anchor, policies(misfire), Bounds.NONE));
    leave(SPENT);
    workers.advance(60);
    simulation.crash();
    workers.advance(60);
    assertEquals(List.of(), simulation.history("job"));
    leave(Headroom.UNUSED);
    workers.advance(10);
    assertEquals(Collections.nCopies(13, Outcome.COMPLETED), simulation.outcomes("job"));
  }

  @Test
  void aHoldMissesNoWorkerExecution() {
    Instant anchor = simulation.now().minusSeconds(9);
    Policies policies = policies(Misfire.SKIP);
    workers.create(JobSamples.every("job", Duration.ofSeconds(10), anchor, policies, Bounds.NONE));
    workers.advance(2);
    leave(SPENT);
    workers.advance(60);
    leave(Headroom.UNUSED);
    for (int second = 0; second < 10; second++) {
      parents.poll().forEach(lease -> workers.report(lease, LeaseFixture.COMPLETE));
    }
    assertEquals(
        Collections.nCopies(7, Outcome.COMPLETED), simulation.outcomes("job").subList(0, 7));
  }

  @Test
  void anOutageBeforeAHoldStillCausesMisfires() {
    Instant anchor = simulation.now();
    simulation.apply(
        JobSamples.every(
            "job", Duration.ofMinutes(1), anchor, policies(Misfire.SKIP), Bounds.NONE));
    simulation.sleep(Duration.ofSeconds(150));
    simulation.headroom = SPENT;
    simulation.crash();
    workers.advance(120);
    leave(Headroom.UNUSED);
    workers.advance(5);
    assertEquals(
        List.of(Outcome.MISSED, Outcome.MISSED, Outcome.COMPLETED, Outcome.COMPLETED),
        simulation.outcomes("job"));
  }

  @Test
  void aChildIsCalledBehindMoreHeldCallsThanFitIntoMemory() {
    simulation.close();
    simulation =
        new Simulation(
            directory.resolve("small"),
            1,
            new Simulation.Limits(Duration.ofSeconds(10), 4, 4, 100, 8));
    parents = new ParentFixture(simulation);
    workers = parents.workers();
    parents.create("parent", ParentFixture.job(null));
    workers.advance(5);
    GrantedLease parent = parents.take();
    for (int i = 0; i < 50; i++) {
      simulation.apply(JobSamples.once("call" + i, simulation.now().plusSeconds(3)));
    }
    leave(HELD);
    workers.advance(2);
    JobValues call =
        new JobValues()
            .set(JobSchema.DELAY, Duration.ZERO)
            .set(JobSchema.WEBHOOK_URL, "http://127.0.0.1/child");
    JobId child = parents.createChild(parent, "parts", "a", call);
    workers.advance(1);
    assertEquals(
        List.of(child), simulation.deliveries().stream().map(CallSender.Delivery::job).toList());
    leave(Headroom.UNUSED);
    workers.advance(10);
    assertEquals(51, simulation.deliveries().size());
  }

  @Test
  void aHoldIsExplained() {
    Instant due = simulation.now();
    workers.enqueue("a");
    leave(HELD);
    Explanation explanation =
        simulation.askServices(it -> it.insight().explain(new JobId("a"), due, Consistency.LOCAL));
    assertTrue(
        explanation.reasons().stream()
            .anyMatch(each -> each.code() == Explanation.Code.STORAGE_HOLD),
        explanation::toString);
  }

  @Test
  void aLowHeadroomDropsOutputButNotTheResultOfAChild() {
    parents.create("parent", ParentFixture.job(null));
    GrantedLease parent = parents.take();
    parents.createChild(parent, "parts", "a", ParentFixture.job(null));
    GrantedLease child = parents.take();
    workers.enqueue("other");
    GrantedLease other = parents.take();
    leave(LOW);
    report(
        child,
        new LeaseReport.Complete(RESULT.substring(0, 1_024)),
        new AttemptOutput("log", null, RESULT));
    report(
        other,
        new LeaseReport.Fail("e".repeat(1_000), false, null, null, null),
        new AttemptOutput("log", "trace", null));
    assertEquals(
        RESULT,
        simulation
            .askServices(it -> it.steps().children(parent.token(), "parts", "", 1))
            .items()
            .getFirst()
            .result());
    assertEquals("e".repeat(128), workers.attempts("other").getFirst().result().errorMessage());
    assertEquals(
        "[dropped: the disk or max_bytes was nearly full]",
        simulation
            .store()
            .reader()
            .notes()
            .note(simulation.job("other").number(), other.due(), ExecutionNote.stackTrace(1)));
  }

  @Test
  void stepsUseTheHeadroomAndSmallOnesUseMore() {
    parents.create("parent", ParentFixture.job(null));
    GrantedLease lease = parents.take();
    leave(HELD);
    assertInstanceOf(ReportResult.StepSaved.class, step(lease, "a", RESULT));
    leave(FULL);
    assertInstanceOf(ReportResult.Rejected.class, step(lease, "b", RESULT));
    assertInstanceOf(ReportResult.StepSaved.class, step(lease, "c", "1"));
    leave(SPENT);
    assertInstanceOf(ReportResult.Rejected.class, step(lease, "d", "1"));
    assertEquals(
        LeaseFixture.applied(Outcome.COMPLETED), workers.report(lease, LeaseFixture.COMPLETE));
  }

  @Test
  void aBacklogWhoseStepsExceedTheHeadroomDrains() {
    StepBacklog backlog = new StepBacklog(parents, 20);
    long room = 1_100_000; // Enough for one step of each execution.
    parents.poll().forEach(backlog::run);
    parents.poll().forEach(backlog::run);
    backlog.drain(() -> {
      long used = simulation.store().reader().namespaces().usage(NamespaceName.DEFAULT).total();
      simulation.headroom = new Headroom(16 << 20, (8 << 20) + room - used);
      assertTrue(used < room + (2 << 20), "used: " + used);
    });
  }

  @Test
  void onAFullDiskStoppingAlwaysWorksAndARepetitionLeavesNoRecord() {
    workers.enqueue("a", "b");
    leave(SPENT);
    StateMachine machine =
        SchedulerStateMachine.alone(
            Simulation.options("n", new Simulation.Limits(Duration.ofSeconds(10), 4, 4, 100, 8)),
            simulation.store());
    for (Command stop :
        List.of(
            new QueueCommand.PauseQueue("work", true, null),
            new PauseCommand.PauseJob(new JobId("a"), null, List.of()),
            new JobCommand.CancelJob(new JobId("b"), null, List.of(), List.of()),
            new PauseCommand.PauseJob(new JobId("b"), null, List.of()),
            new PauseCommand.PauseJob(new JobId("missing"), null, List.of()))) {
      Command audited =
          Envelope.audited(new AuditedRequest("admin", "k1", "127.0.0.1", "POST /stop"), stop);
      for (int time = 0; time < 2; time++) {
        assertEquals(StorageDemand.NONE, machine.demand(audited), stop::toString);
        simulation.apply(audited);
      }
    }
    assertEquals(
        3,
        simulation
            .store()
            .reader()
            .audit()
            .records(AuditFilter.NONE, Long.MAX_VALUE, 100)
            .records()
            .size());
  }

  private static Headroom headroom(long freeMegabytes) {
    return new Headroom(150 << 20, freeMegabytes << 20);
  }

  /// Sets the headroom, and waits until the first probe of a hold has passed.
  private void leave(Headroom headroom) {
    simulation.headroom = headroom;
    workers.advance(2);
  }

  private static Policies policies(Misfire misfire) {
    return new Policies(
        misfire,
        Policies.Overlap.SKIP,
        Policies.Guarantee.AT_LEAST_ONCE,
        Duration.ofSeconds(15),
        0);
  }

  private ReportResult step(GrantedLease lease, String name, String value) {
    return workers.report(lease, new LeaseReport.SaveStep(name, value, false));
  }

  private void report(GrantedLease lease, LeaseReport.Action action, AttemptOutput output) {
    simulation.askServices(
        it -> it.leases().report(List.of(new LeaseReport(lease.token(), action, output))));
  }
}
