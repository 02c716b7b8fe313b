package io.scheduleddb.scheduler;

import static io.scheduleddb.scheduler.LeaseFixture.COMPLETE;
import static io.scheduleddb.scheduler.LeaseFixture.FAIL;
import static io.scheduleddb.scheduler.LeaseFixture.RELEASE;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.api.delivery.RedeliveryOptions;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.log.LogFormat;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.schema.JobInterval;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// An execution that waits because of its overlap policy never keeps the execution for which it
/// waits from continuing.
@Tag("extended")
class OverlapDeadlockTest {
  private static final String KEY = "tenant";
  private static final Precondition ANY = Precondition.none();
  private static final LeaseReport.Action SLEEP =
      new LeaseReport.Sleep("nap", Duration.ofSeconds(20), null);

  @TempDir Path directory;
  private Simulation simulation;
  private ParentFixture parents;
  private LeaseFixture workers;
  private @Nullable Boolean holdKey = false;

  @BeforeEach
  void start() {
    simulation = new Simulation(directory, 1);
    parents = new ParentFixture(simulation);
    workers = parents.workers();
  }

  @AfterEach
  void stop() {
    simulation.close();
  }

  @ParameterizedTest
  @CsvSource({"QUEUE, true", "QUEUE, false", "REPLACE, true", "REPLACE, false"})
  void theHolderOfAKeyDoesNotWaitForASleeperThatNeedsIt(Overlap overlap, boolean fails) {
    queueARedeliveryAndATrigger(overlap, "a");
    workers.report(parents.take(), SLEEP);
    workers.report(parents.take(), fails ? FAIL : RELEASE);
    assertBothExecutionsComplete("a");
  }

  @ParameterizedTest
  @CsvSource({"QUEUE, true", "QUEUE, false", "REPLACE, true", "REPLACE, false"})
  void aSleeperThatHoldsItsKeyDoesNotWaitForAnExecutionThatNeedsIt(Overlap overlap, boolean fails) {
    holdKey = null;
    queueARedeliveryAndATrigger(overlap, "a");
    workers.report(parents.take(), SLEEP);
    workers.advance(20);
    workers.report(parents.take(), fails ? FAIL : RELEASE);
    assertBothExecutionsComplete("a");
  }

  @Test
  void theHolderOfAKeyDoesNotWaitForAParentWhoseChildNeedsIt() {
    queueARedeliveryAndATrigger(Overlap.QUEUE, "a");
    awaitAChild(parents.take());
    workers.report(parents.take(), RELEASE);
    assertBothExecutionsComplete("a");
  }

  @Test
  void theHoldersOfAllSharesOfAKeyDoNotWaitForSleepersThatNeedOne() {
    queueARedeliveryAndATrigger(Overlap.QUEUE, "a", "b");
    reportAll(2, SLEEP);
    reportAll(2, RELEASE);
    assertBothExecutionsComplete("a");
    assertBothExecutionsComplete("b");
  }

  @Test
  void aHolderStopsWaitingIfTheLimitOfItsKeyIsLowered() {
    letARetryWaitForASleeper();
    limitKeysTo(1);
    assertBothExecutionsComplete("a");
  }

  @Test
  void aHolderWaitsForASleeperThatWillGetAnotherShare() {
    Instant sleeper = letARetryWaitForASleeper();
    parents.create("other", ParentFixture.job(KEY));
    GrantedLease other = parents.take();
    workers.advance(20);
    assertEquals(List.of(), parents.poll());

    workers.report(other, COMPLETE);
    GrantedLease woken = parents.take();
    assertEquals(sleeper, woken.due());
    workers.report(woken, COMPLETE);
    assertBothExecutionsComplete("a");
  }

  @Test
  void aRetryContinuesAlthoughAnOlderExecutionWaitsForIt() {
    parents.create("a", hourly());
    trigger("a", Overlap.QUEUE);
    GrantedLease oldest = parents.take();
    pause("a");
    workers.report(oldest, RELEASE);
    trigger("a", Overlap.QUEUE);
    GrantedLease retried = parents.take();
    simulation.resume("a");
    trigger("a", Overlap.ALLOW);
    GrantedLease newest = parents.take();
    workers.report(retried, FAIL);
    workers.advance(10);
    assertEquals(List.of(), parents.poll());

    workers.report(newest, COMPLETE);
    work();
    assertEquals(Collections.nCopies(3, Outcome.COMPLETED), simulation.outcomes("a"));
  }

  @Test
  void anExecutionThatWaitsForALaterOneDoesNotKeepTheKeyFromItsChild() {
    awaitAChild(unblockBehindATrigger());
    assertBothExecutionsComplete("a");
  }

  @Test
  void anExecutionThatWaitsForALaterOneDoesNotBlockTheJobsAheadOfIt() {
    GrantedLease running = unblockBehindATrigger();
    parents.create("other", ParentFixture.job(KEY));
    trigger("a", Overlap.ALLOW);
    workers.report(running, COMPLETE);
    work();
    assertEquals(List.of(Outcome.COMPLETED), simulation.outcomes("other"));
    assertEquals(Collections.nCopies(3, Outcome.COMPLETED), simulation.outcomes("a"));
  }

  @Test
  void aWaitingExecutionBlocksItsKeyDuringARollingUpgrade() {
    simulation.format = LogFormat.VERSION_1_4;
    awaitAChild(unblockBehindATrigger());
    assertEquals(List.of(), parents.poll());
  }

  /// Lets a dependent job's execution wait for a later, triggered one, whose lease it returns.
  private GrantedLease unblockBehindATrigger() {
    parents.create("root", hourly());
    parents.create(
        "a",
        ParentFixture.job(KEY).set(JobSchema.DELAY, null).set(JobSchema.AFTER, List.of("root")));
    trigger("root", null);
    GrantedLease root = parents.take();
    trigger("a", null);
    GrantedLease later = parents.take();
    workers.report(root, COMPLETE);
    workers.advance(2);
    return later;
  }

  private static JobValues hourly() {
    return ParentFixture.job(null)
        .set(JobSchema.DELAY, null)
        .set(JobSchema.INTERVAL, new JobInterval.Exact(Duration.ofHours(1)));
  }

  private void awaitAChild(GrantedLease parent) {
    parents.createChild(parent, "parts", "x", ParentFixture.job(KEY));
    workers.report(parent, new LeaseReport.AwaitChildren("parts", null));
  }

  /// Queues a redelivery and then a trigger of each job, behind other jobs that hold all shares of
  /// the key. The key has one share for each job.
  private void queueARedeliveryAndATrigger(Overlap overlap, String... ids) {
    limitKeysTo(ids.length);
    List<GrantedLease> firstRuns = new ArrayList<>();
    for (String id : ids) {
      firstRuns.add(runOnce(id, overlap));
    }
    for (String id : ids) {
      parents.create("before-" + id, ParentFixture.job(KEY));
    }
    List<GrantedLease> holders = parents.poll();
    firstRuns.forEach(this::redeliver);
    for (String id : ids) {
      trigger(id, null);
    }
    holders.forEach(holder -> workers.report(holder, COMPLETE));
  }

  /// Leaves a due retry with one of the key's two shares, and returns the scheduled time of the
  /// sleeping redelivery for which it waits.
  private Instant letARetryWaitForASleeper() {
    limitKeysTo(2);
    GrantedLease first = runOnce("a", Overlap.QUEUE);
    trigger("a", null);
    workers.report(
        parents.take(), new LeaseReport.Fail("busy", false, Duration.ofSeconds(5), null, null));
    redeliver(first);
    workers.report(parents.take(), SLEEP);
    workers.advance(10);
    assertEquals(List.of(), parents.poll());
    return first.due();
  }

  private GrantedLease runOnce(String id, Overlap overlap) {
    parents.create(
        id,
        ParentFixture.job(KEY)
            .set(JobSchema.OVERLAP_POLICY, overlap)
            .set(JobSchema.HOLD_KEY, holdKey));
    GrantedLease lease = parents.take();
    workers.report(lease, COMPLETE);
    return lease;
  }

  private void redeliver(GrantedLease lease) {
    RedeliveryOptions options = RedeliveryOptions.because(null);
    simulation.askServices(
        it -> it.redeliveries().redeliver(lease.job(), lease.due(), options, null, ANY));
    workers.advance(1);
  }

  private void trigger(String id, @Nullable Overlap overlap) {
    simulation.ask(jobs -> jobs.trigger(new JobId(id), overlap, null, null, ANY));
    workers.advance(1);
  }

  private void pause(String id) {
    simulation.askServices(it -> it.pauses().pause(new JobId(id), null, null, null, ANY));
  }

  private void limitKeysTo(int shares) {
    Queue queue =
        Queue.unlimited("work")
            .copy(it -> {
              it.keyConcurrency = shares;
              it.keyBackoff = Queue.KeyBackoff.HOLD;
            });
    simulation.apply(new QueueCommand.PutQueue(queue, true));
  }

  private void reportAll(int expected, LeaseReport.Action action) {
    List<GrantedLease> leases = parents.poll();
    assertEquals(expected, leases.size());
    leases.forEach(lease -> workers.report(lease, action));
  }

  private void assertBothExecutionsComplete(String id) {
    work();
    assertEquals(List.of(Outcome.COMPLETED, Outcome.COMPLETED), simulation.outcomes(id));
  }

  /// Completes every lease for a minute.
  private void work() {
    for (int second = 0; second < 60; second++) {
      parents.poll().forEach(lease -> workers.report(lease, COMPLETE));
    }
  }
}
