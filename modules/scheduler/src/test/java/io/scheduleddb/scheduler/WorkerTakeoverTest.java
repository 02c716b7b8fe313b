package io.scheduleddb.scheduler;

import static io.scheduleddb.scheduler.Simulation.in;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.log.Headroom;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.log.SlotCommand;
import io.scheduleddb.api.log.WriteBudget;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What a new leader does for workers while an earlier one may still start calls.
class WorkerTakeoverTest {
  private static final QueuePlacement KEYED =
      new QueuePlacement("work", QueuePlacement.USUAL_PRIORITY, "key");

  private Simulation simulation;
  private LeaseFixture workers;

  @BeforeEach
  void start(@TempDir Path directory) {
    simulation = new Simulation(directory, 1);
    workers = new LeaseFixture(simulation);
  }

  @AfterEach
  void close() {
    simulation.close();
  }

  /// Begins a takeover of 3.25 s from a leader that holds the current slot.
  private void failOverAt(Instant time) {
    simulation.advance(Duration.between(simulation.now(), time));
    long slot = simulation.now().getEpochSecond() / 10;
    long term = simulation.store().applied().term() + 1;
    simulation.crash();
    simulation.apply(new SlotCommand.GrantSlot(slot, term, List.of("node-2")));
    simulation.crash();
  }

  @Test
  void delayedAndKeyedJobsAreLeasedBeforeAnyCallOrGrant() {
    workers.create(JobSamples.once("delayed", in(4)));
    workers.create(KEYED, JobSamples.once("keyed", in(4)));
    simulation.apply(JobSamples.once("webhook", in(4)));
    failOverAt(in(3));
    var grants = simulation.store().reader().grants();
    workers.advance(1);
    assertEquals(List.of("delayed", "keyed"), workers.polledIds());
    workers.advance(2);
    assertEquals(grants, simulation.store().reader().grants());
    assertEquals(List.of(), simulation.deliveries());
    workers.advance(1);
    assertEquals(List.of(in(6).plusMillis(250)), simulation.arrivals("webhook"));
    assertEquals(List.of(), workers.polledIds());
  }

  @Test
  void aJobInASlotWithoutAGrantIsLeased() {
    workers.create(JobSamples.once("a", in(10)));
    failOverAt(in(7));
    workers.advance(3);
    assertEquals(List.of("a"), workers.polledIds());
  }

  @Test
  void aJobIsHeldUntilThereIsRoom() {
    workers.create(JobSamples.once("a", in(4)));
    simulation.headroom = StorageHoldTest.FULL;
    failOverAt(in(3));
    workers.advance(1);
    assertEquals(List.of(), workers.polledIds());
    simulation.headroom = Headroom.UNUSED;
    workers.advance(2);
    assertEquals(List.of("a"), workers.polledIds());
  }

  @Test
  void aJobGetsTheOccasionalStartOfAStorageHold() {
    workers.create(JobSamples.once("a", in(3).plusMillis(500)));
    simulation.advance(Duration.ofSeconds(2));
    // The first budget of a hold has one start, which the next leader inherits.
    simulation.headroom = StorageHoldTest.HELD;
    failOverAt(in(3));
    WriteBudget budget = simulation.store().reader().writeBudget();
    assertTrue(budget.isHeld() && budget.allowsStart(false), budget.toString());
    simulation.advance(Duration.ofMillis(500));
    assertEquals(List.of("a"), workers.polledIds());
  }

  @Test
  void aSleepEnds() {
    ParentFixture parents = new ParentFixture(simulation);
    parents.create("a", ParentFixture.job(null));
    workers.report(parents.take(), new LeaseReport.Sleep("s", Duration.ofSeconds(2), null));
    failOverAt(in(3));
    assertEquals(List.of(new JobId("a")), parents.polledIds());
  }

  @Test
  void theRateLimitOfAKeyEnds() {
    Queue.Rate rate = new Queue.Rate(1, Duration.ofSeconds(3));
    simulation.apply(
        new QueueCommand.PutQueue(Queue.unlimited("work").copy(it -> it.keyRate = rate), true));
    workers.create(KEYED, JobSamples.once("a", in(1)));
    workers.create(KEYED, JobSamples.once("b", in(1)));
    workers.advance(1);
    workers.report(workers.take(), LeaseFixture.COMPLETE);
    failOverAt(in(3));
    assertEquals(List.of(), workers.polledIds());
    workers.advance(1);
    assertEquals(List.of("b"), workers.polledIds());
  }

  @Test
  void aLeaseGetsItsWholeHeartbeatTimeoutAfterTheTakeover() {
    workers.enqueue("a");
    GrantedLease lease = workers.take();
    failOverAt(in(60));
    workers.advance(63);
    workers.report(lease, LeaseFixture.COMPLETE);
    assertEquals(1, workers.attempts("a").size());
    assertTrue(simulation.job("a").status().isFinal());
  }

  @Test
  void aJobWaitsForAnEarlierWebhookWithItsKey() {
    simulation.apply(JobSamples.in(KEYED, JobSamples.once("webhook", in(4))));
    workers.create(KEYED, JobSamples.once("a", in(5)));
    failOverAt(in(3));
    workers.advance(3);
    assertEquals(List.of(), workers.polledIds());
    workers.advance(1);
    assertEquals(1, simulation.arrivals("webhook").size());
    assertEquals(List.of("a"), workers.polledIds());
  }

  @Test
  void aJobThatHadAUrlWaits() {
    JobCommand.CreateJob webhook = JobSamples.once("a", in(4));
    simulation.apply(webhook);
    failOverAt(in(3));
    JobCommand.CreateJob worker =
        LeaseFixture.with(LeaseFixture.worker("run"), LeaseFixture.WORK, webhook);
    simulation.apply(new JobCommand.ReplaceJob(worker, in(3), List.of(), List.of(), List.of()));
    workers.advance(3);
    assertEquals(List.of(), workers.polledIds());
    workers.advance(1);
    assertEquals(List.of("a"), workers.polledIds());
  }
}
