package io.scheduleddb.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.log.Headroom;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.schema.JobSchema;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The default group timeout ends a group only after a day in which none of its children was
/// active.
@Tag("extended")
class StuckGroupTest {
  private static final Queue OTHER = Queue.unlimited("other");

  @TempDir Path directory;
  private Simulation simulation;
  private ParentFixture parents;
  private GrantedLease parent;

  @BeforeEach
  void leaseTheParent() {
    simulation = new Simulation(directory, 1);
    parents = new ParentFixture(simulation);
    parents.create("parent", ParentFixture.job(null));
    parent = parents.take();
  }

  @AfterEach
  void stop() {
    simulation.close();
  }

  @Test
  void childrenWithoutAWorkerFail() {
    simulation.apply(
        new QueueCommand.PutQueue(OTHER.copy(it -> it.order = new Queue.Order(true, false)), true));
    List<JobId> children = awaitChildren(130);

    hours(23);
    assertEquals(List.of(), parents.poll());
    hours(1);

    assertTrue(
        Objects.requireNonNull(parents.take().steps()).steps().getFirst().group().timedOut());
    assertEquals(JobStatus.TIMEOUT, simulation.job(children.getLast().value()).status());
  }

  @Test
  void theDayBeginsWhenAPauseOfTheQueueEnds() {
    simulation.apply(new QueueCommand.PauseQueue("other", true, null));
    JobId child = awaitChildren(1).getFirst();
    hours(30);
    simulation.apply(new QueueCommand.PauseQueue("other", false, null));

    hours(23);
    assertEquals(JobStatus.PENDING, simulation.job(child.value()).status());
    hours(2);
    assertEquals(JobStatus.TIMEOUT, simulation.job(child.value()).status());
  }

  @Test
  void theDayBeginsWhenAStorageHoldEnds() {
    JobId child = awaitChildren(1).getFirst();
    simulation.headroom = new Headroom(150 << 20, 20 << 20);
    parents.workers().advance(2);
    hours(30);
    assertEquals(JobStatus.PENDING, simulation.job(child.value()).status());
    simulation.headroom = Headroom.UNUSED;
    parents.workers().advance(2);

    hours(23);
    assertEquals(JobStatus.PENDING, simulation.job(child.value()).status());
    hours(3);
    assertEquals(JobStatus.TIMEOUT, simulation.job(child.value()).status());
  }

  @Test
  void aChildBehindTheBacklogOfItsHandlerIsNotStuck() {
    parents.create("backlog", ParentFixture.job(null).set(JobSchema.QUEUE, "other"));
    JobId child = awaitChildren(1).getFirst();
    hours(20);
    LeaseRequest one = new LeaseRequest("other", List.of("run"), "w2", 1, null);
    parents.workers().report(parents.workers().poll(one).getFirst(), LeaseFixture.COMPLETE);

    hours(6);
    assertEquals(JobStatus.PENDING, simulation.job(child.value()).status());
  }

  @Test
  void aDeadlockOfHeldKeysEndsOneOfItsGroupsAndSparesBystanders() {
    GrantedLease bystander = hold("c");
    GrantedLease a = hold("a");
    GrantedLease b = hold("b");
    JobId spared = awaitChildWithKey(bystander, "a");
    parents.workers().advance(5);
    JobId first = awaitChildWithKey(a, "b");
    parents.workers().advance(5);
    JobId second = awaitChildWithKey(b, "a");

    hours(23);
    assertEquals(JobStatus.PENDING, simulation.job(first.value()).status());
    hours(1);

    assertEquals(
        List.of(JobStatus.PENDING, JobStatus.TIMEOUT, JobStatus.PENDING),
        Stream.of(spared, first, second).map(id -> simulation.job(id.value()).status()).toList());
    parents.workers().report(parents.take(), LeaseFixture.COMPLETE);
    assertEquals(List.of(spared), parents.polledIds());
  }

  @Test
  void aChildBehindAHolderThatWillWakeIsNotStuck() {
    GrantedLease a = hold("a");
    GrantedLease b = hold("b");
    JobId child = awaitChildWithKey(a, "b");
    parents.createChild(b, "parts", "k", ParentFixture.job("a"));
    parents.workers().report(b, new LeaseReport.AwaitChildren("parts", Duration.ofDays(3)));

    hours(24);

    assertEquals(JobStatus.PENDING, simulation.job(child.value()).status());
  }

  /// Leases a job that holds a key.
  private GrantedLease hold(String key) {
    parents.workers().report(parent, LeaseFixture.COMPLETE);
    parents.create(key, ParentFixture.job(key).set(JobSchema.HOLD_KEY, true));
    return parents.take();
  }

  private JobId awaitChildWithKey(GrantedLease holder, String key) {
    JobId child = parents.createChild(holder, "parts", "k", ParentFixture.job(key));
    parents.workers().report(holder, new LeaseReport.AwaitChildren("parts", null));
    return child;
  }

  private List<JobId> awaitChildren(int count) {
    List<JobId> ids =
        IntStream.range(0, count)
            .mapToObj(i ->
                parents.createChild(
                    parent,
                    "parts",
                    "k" + i,
                    ParentFixture.job(null).set(JobSchema.QUEUE, "other")))
            .toList();
    parents.workers().report(parent, new LeaseReport.AwaitChildren("parts", null));
    return ids;
  }

  private void hours(int count) {
    // A deadline that passes while the node sleeps is checked again after five minutes.
    simulation.sleep(Duration.ofHours(count).minusMinutes(6));
    simulation.advance(Duration.ofMinutes(6).plusSeconds(2));
  }
}
