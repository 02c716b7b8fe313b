package io.scheduleddb.scheduler;

import static io.scheduleddb.scheduler.Simulation.in;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.delivery.RedeliveryOptions;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Pause;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.Policies.Guarantee;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.log.DependencyCommand;
import io.scheduleddb.api.log.LeaseCommand;
import io.scheduleddb.api.log.LogFormat;
import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.api.log.NamespaceCommand;
import io.scheduleddb.api.log.PauseCommand;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.namespace.Quota;
import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.api.step.ResumableHandlers;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.NoteStore;
import io.scheduleddb.scheduler.step.StepRecords;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A backlog of the default namespace, which is more than one command handles, doesn't delay a
/// team.
@Tag("extended")
class BacklogTurnsTest {
  private static final int BACKLOG = 300;
  private static final NamespaceName TEAM = new NamespaceName("team");

  private Simulation simulation;

  @BeforeEach
  void start(@TempDir Path directory) {
    simulation = new Simulation(directory, 1);
  }

  @AfterEach
  void close() {
    simulation.close();
  }

  /// Creates the backlog, and then one job of the team. Their IDs are numbers from 0.
  private void createJobs(Instant due) {
    simulation.post(new NamespaceCommand.PutNamespace(TEAM, Quota.NONE));
    for (int i = 0; i < BACKLOG; i++) {
      createJob(NamespaceName.DEFAULT, i, due);
    }
    createJob(TEAM, 0, due);
    simulation.applyLog();
  }

  private void createJob(NamespaceName namespace, int number, Instant due) {
    QueuePlacement queue =
        new QueuePlacement(namespace.qualify("work"), QueuePlacement.USUAL_PRIORITY, null);
    simulation.post(
        LeaseFixture.with(
            LeaseFixture.worker("run"),
            queue,
            JobSamples.once(namespace.qualify("" + number), due)));
  }

  private List<GrantedLease> leaseAll(NamespaceName namespace) {
    LeaseRequest request =
        new LeaseRequest(
            namespace.qualify("work"), ResumableHandlers.offered(List.of("run")), "w", 100, null);
    List<GrantedLease> all = new ArrayList<>();
    while (all.addAll(new LeaseFixture(simulation).poll(request))) {}
    return all;
  }

  private void report(List<GrantedLease> leases, LeaseReport.Action action) {
    List<LeaseReport> reports =
        leases.stream().map(lease -> new LeaseReport(lease.token(), action)).toList();
    simulation.askServices(services -> services.leases().report(reports));
  }

  /// Lets the dispatcher take one step at `time`, and applies its commands.
  private void stepAt(Instant time) {
    simulation.sleep(Duration.between(simulation.now(), time));
    simulation.scheduler().step(time);
    simulation.applyLog();
  }

  private void endSleepsTogether() {
    createJobs(in(0));
    report(leaseAll(NamespaceName.DEFAULT), new LeaseReport.Sleep("s", Duration.ZERO, in(5)));
    report(leaseAll(TEAM), new LeaseReport.Sleep("s", Duration.ZERO, in(6)));
    simulation.sleep(Duration.ofSeconds(6));
    simulation.apply(new LeaseCommand.ExpireWaiting(List.of()));
  }

  @Test
  void aSleepEndsInTheFirstCommand() {
    endSleepsTogether();
    assertEquals(1, leaseAll(TEAM).size());
    int first = leaseAll(NamespaceName.DEFAULT).size();
    assertTrue(first < BACKLOG);
    simulation.advance(Duration.ofSeconds(1));
    assertEquals(BACKLOG - first, leaseAll(NamespaceName.DEFAULT).size());
  }

  @Test
  void sleepsEndInOneOrderDuringARollingUpgrade() {
    simulation.format = LogFormat.VERSION_1_2;
    endSleepsTogether();
    assertEquals(List.of(), leaseAll(TEAM));
  }

  @Test
  void aLeaseExpiresInTheFirstStep() {
    createJobs(in(0));
    simulation.settle();
    leaseAll(NamespaceName.DEFAULT);
    leaseAll(TEAM);
    simulation.advance(LeaseFixture.TERMS.heartbeatTimeout().minusMillis(1));
    stepAt(simulation.now().plusMillis(1));
    assertEquals(0, simulation.store().reader().leases().count("team/work"));
    assertTrue(simulation.store().reader().leases().count("work") > 0);
  }

  @Test
  void aPauseEndsInTheFirstStep() {
    createJobs(in(60));
    Pause pause = new Pause(in(1), null);
    for (int i = 0; i < BACKLOG; i++) {
      simulation.post(new PauseCommand.PauseJob(new JobId("" + i), null, List.of(), pause));
    }
    simulation.apply(new PauseCommand.PauseJob(new JobId("team/0"), null, List.of(), pause));
    simulation.settle();
    stepAt(in(1));
    assertEquals(JobStatus.PENDING, simulation.job("team/0").status());
    assertEquals(JobStatus.PAUSED, simulation.job("" + (BACKLOG - 1)).status());
    simulation.advance(Duration.ofSeconds(1));
    assertEquals(JobStatus.PENDING, simulation.job("" + (BACKLOG - 1)).status());
  }

  /// Completes a job with very many dependents, and then one of the team with a few, in one entry.
  private void fanOut() {
    simulation.post(new NamespaceCommand.PutNamespace(TEAM, Quota.NONE));
    createJob(NamespaceName.DEFAULT, 0, in(0));
    createJob(TEAM, 0, in(0));
    simulation.applyLog();
    for (int i = 0; i < BACKLOG; i++) {
      createDependent(NamespaceName.DEFAULT, i);
    }
    for (int i = 0; i < 10; i++) {
      createDependent(TEAM, i);
    }
    simulation.applyLog();
    List<GrantedLease> roots = new ArrayList<>(leaseAll(NamespaceName.DEFAULT));
    roots.addAll(leaseAll(TEAM));
    report(roots, LeaseFixture.COMPLETE);
    assertNull(simulation.job("team/after9").nextDue());
    simulation.apply(new DependencyCommand.UnblockDependents());
  }

  private void createDependent(NamespaceName namespace, int number) {
    JobValues job =
        new JobValues()
            .set(JobSchema.ID, namespace.qualify("after" + number))
            .set(JobSchema.AFTER, List.of("0"))
            .set(JobSchema.WEBHOOK_URL, "http://receiver.test/");
    var _ =
        simulation.scheduler().services().jobs().propose(new JobDraft(job, null, null, namespace));
  }

  @Test
  void dependentsAreUnblockedInTheFirstCommand() {
    fanOut();
    assertNotNull(simulation.job("team/after9").nextDue());
  }

  @Test
  void dependentsAreUnblockedInOneOrderDuringARollingUpgrade() {
    simulation.format = LogFormat.VERSION_1_2;
    fanOut();
    assertNull(simulation.job("team/after9").nextDue());
  }

  private void resumeHeldKeys() {
    Queue.Rate rate = new Queue.Rate(1, Duration.ofSeconds(1));
    simulation.post(
        new QueueCommand.PutQueue(Queue.unlimited("work").copy(it -> it.keyRate = rate), true));
    for (int i = 0; i < 2 * BACKLOG; i++) {
      simulation.post(new QueueCommand.HoldQueue("work", in(3_600), "key" + i));
    }
    simulation.apply(new QueueCommand.PauseQueue("work", false, null));
  }

  private int heldKeys() {
    return simulation
        .store()
        .write(it -> it.queues().turns().heldKeys("work", "", simulation.now(), 1_000).size());
  }

  @Test
  void aResumeEndsTheHoldsOfKeysInPagesEvenAcrossARestart() {
    resumeHeldKeys();
    assertTrue(heldKeys() > BACKLOG);
    simulation.crash();
    simulation.advance(Duration.ofSeconds(1));
    assertEquals(0, heldKeys());
  }

  @Test
  void aResumeEndsAllHoldsAtOnceDuringARollingUpgrade() {
    simulation.format = LogFormat.VERSION_1_2;
    resumeHeldKeys();
    assertEquals(0, heldKeys());
  }

  /// Suspends six executions of one job with 200 sleeps each.
  private JobId suspendWithManyWaits() {
    JobId id = new JobId("many");
    Policies overlapping = new Policies(Misfire.FIRE_ALL, Overlap.ALLOW, Guarantee.AT_LEAST_ONCE);
    new LeaseFixture(simulation)
        .create(
            JobSamples.every(
                "many", Duration.ofSeconds(1), in(0), overlapping, new Bounds(null, null, 6)));
    simulation.advance(Duration.ofSeconds(6));
    report(
        leaseAll(NamespaceName.DEFAULT), new LeaseReport.AwaitAny(ParentFixture.sleeps(200), null));
    return id;
  }

  private long heldExecutions() {
    JobStore.Reader reader = simulation.store().reader();
    return reader.entries(simulation.job("many").number()).stream()
        .filter(it -> reader.notes().note(it.job(), it.due(), ExecutionNote.HELD_SINCE) != null)
        .count();
  }

  @Test
  void executionsWithManyWaitsAreResumedAFewAtATime() {
    JobId id = suspendWithManyWaits();
    simulation.apply(new PauseCommand.PauseJob(id, null, List.of()));
    simulation.settle();
    simulation.sleep(Duration.ofHours(2));
    simulation.apply(new PauseCommand.EndPause(id, null, null, null));
    assertTrue(heldExecutions() > 0 && heldExecutions() < 6, heldExecutions() + " are held");
    simulation.advance(Duration.ofSeconds(1));
    assertEquals(0, heldExecutions());
    assertEquals(6, leaseAll(NamespaceName.DEFAULT).size());
  }

  @Test
  void retryNowRefusesToEndMoreWaitsThanOneEntryShould() {
    JobId id = suspendWithManyWaits();
    var retry = new ManualRunCommand.RetryJob(id, null, List.of(), false, List.of());
    assertTrue(simulation.apply(retry).toString().contains("too many to end at once"));
    assertEquals(List.of(), leaseAll(NamespaceName.DEFAULT));
    simulation.apply(new ManualRunCommand.CancelExecution(id, in(1), "", List.of(), null));
    simulation.apply(retry);
    assertEquals(5, leaseAll(NamespaceName.DEFAULT).size());
  }

  @Test
  void aCancellationAbandonsManyWaitsAtOnceAndARedeliveryBeginsThemAgain() {
    JobId id = suspendWithManyWaits();
    simulation.apply(new ManualRunCommand.CancelExecution(id, in(1), "", List.of(), null));
    long job = simulation.job("many").number();
    NoteStore.Reader notes = simulation.store().reader().notes();
    assertEquals(List.of(), Objects.requireNonNull(StepRecords.of(notes, job, in(1))).openWaits());
    simulation.askServices(it ->
        it.redeliveries()
            .redeliver(id, in(1), RedeliveryOptions.because("again"), null, Precondition.none()));
    simulation.advance(Duration.ofSeconds(1));
    report(
        leaseAll(NamespaceName.DEFAULT), new LeaseReport.AwaitAny(ParentFixture.sleeps(2), null));
    assertEquals(2, Objects.requireNonNull(StepRecords.of(notes, job, in(1))).openWaits().size());
  }
}
