package io.scheduleddb.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.scheduleddb.api.delivery.RedeliveryOptions;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.log.HistoryCommand;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.LogFormat;
import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Cancelling an execution reaches its open descendants, even if the jobs in between are gone.
@Tag("extended")
class DescendantCancellationTest {
  private static final JobId ROOT = new JobId("root");
  private static final Duration GROUP_TIMEOUT = Duration.ofHours(1);

  @TempDir Path directory;
  private Simulation simulation;
  private ParentFixture parents;
  private GrantedLease root;

  enum Removal {
    KEEP_COMPLETED,
    DISK_PRESSURE,
    RETENTION,
    DELETION
  }

  @BeforeEach
  void leaseTheRoot() {
    simulation = new Simulation(directory, 1);
    parents = new ParentFixture(simulation);
    parents.create(ROOT.value(), ParentFixture.job(null));
    root = parents.take();
  }

  @AfterEach
  void stop() {
    simulation.close();
  }

  @ParameterizedTest
  @EnumSource
  void aCancellationPassesARemovedChild(Removal removal) {
    JobId grandchild = orphan(removal);
    cancelRoot();
    assertEquals(JobStatus.CANCELLED, status(grandchild));
    assertEquals("its parent was cancelled", simulation.job(grandchild.value()).reason());
  }

  @Test
  void aDeletionPassesARemovedChild() {
    JobId grandchild = orphan(Removal.KEEP_COMPLETED);
    simulation.apply(new JobCommand.DeleteJob(ROOT));
    assertEquals(JobStatus.CANCELLED, status(grandchild));
  }

  @Test
  void aCancellationPassesSeveralRemovedGenerations() {
    GrantedLease child = leaseChild(root, "parts");
    GrantedLease grandchild = leaseChild(child, "parts");
    JobId leaf = createLaterChild(grandchild, "a");
    completeAndDelete(child);
    completeAndDelete(grandchild);
    awaitGroup();
    cancelRoot();
    assertEquals(JobStatus.CANCELLED, status(leaf));
  }

  @Test
  void aCancellationReachesMoreDescendantsThanFitIntoOneLogEntry() {
    GrantedLease child = leaseChild(root, "parts");
    List<JobId> leaves = new ArrayList<>();
    for (int i = 0; i < 150; i++) {
      leaves.add(createLaterChild(child, "k" + i));
    }
    completeAndDelete(child);
    awaitGroup();
    cancelRoot();
    assertEquals(
        List.of(JobStatus.CANCELLED), leaves.stream().map(this::status).distinct().toList());
  }

  @Test
  void aPurgeLeavesADeletedRootUntilItsCancellationHasReachedAllDescendants() {
    GrantedLease child = leaseChild(root, "parts");
    List<JobId> leaves = new ArrayList<>();
    for (int i = 0; i < 150; i++) {
      leaves.add(createLaterChild(child, "k" + i));
    }
    completeAndDelete(child);
    awaitGroup();
    long number = simulation.job(ROOT.value()).number();

    simulation.apply(new JobCommand.DeleteJob(ROOT));
    assertEquals(JobStatus.PENDING, status(leaves.getLast()));
    purgeDeleted();
    parents.workers().advance(1);

    assertEquals(
        List.of(JobStatus.CANCELLED), leaves.stream().map(this::status).distinct().toList());
    purgeDeleted();
    assertEquals(
        Map.of(), simulation.store().reader().notes().range(number, root.due(), "", "~", 100));
  }

  @Test
  void aCancellationReachesADescendantThatWasRedeliveredAfterItsParentWasRemoved() {
    GrantedLease child = leaseChild(root, "parts");
    GrantedLease grandchild = leaseChild(child, "parts");
    parents.workers().report(grandchild, new LeaseReport.Fail("broken", true, null, null, null));
    completeAndDelete(child);
    awaitGroup();
    simulation.apply(
        new ManualRunCommand.RedeliverExecution(
            grandchild.job(), grandchild.due(), RedeliveryOptions.because("fixed"), null));
    cancelRoot();
    assertEquals(JobStatus.CANCELLED, status(grandchild.job()));
  }

  @Test
  void aTimeoutCancelsOnlyTheDescendantsOfItsGroup() {
    GrantedLease sibling = leaseChild(root, "others");
    JobId unrelated = createLaterChild(sibling, "a");
    completeAndDelete(sibling);
    JobId grandchild = orphan(Removal.DELETION);
    simulation.advance(GROUP_TIMEOUT);
    assertEquals(JobStatus.CANCELLED, status(grandchild));
    assertEquals(JobStatus.PENDING, status(unrelated));
  }

  @Test
  void aDescendantThatHasEndedTakesNoSpaceInItsAncestors() {
    GrantedLease child = leaseChild(root, "parts");
    int before = recordsOfRoot();
    GrantedLease grandchild = leaseChild(child, "parts");
    assertEquals(before + 1, recordsOfRoot());
    parents.workers().report(grandchild, LeaseFixture.COMPLETE);
    assertEquals(before, recordsOfRoot());
  }

  @Test
  void descendantsAreNotListedDuringARollingUpgrade() {
    simulation.format = LogFormat.VERSION_1_2;
    GrantedLease child = leaseChild(root, "parts");
    int before = recordsOfRoot();
    JobId grandchild = createLaterChild(child, "a");
    assertEquals(before, recordsOfRoot());

    simulation.format = LogFormat.NEWEST;
    parents.workers().report(child, LeaseFixture.COMPLETE);
    awaitGroup();
    cancelRoot();
    assertEquals(JobStatus.CANCELLED, status(grandchild));
  }

  /// Suspends the root, and returns an open grandchild whose parent has completed and is gone.
  private JobId orphan(Removal removal) {
    GrantedLease child = leaseChild(root, "parts");
    JobId grandchild = createLaterChild(child, "a");
    parents.workers().report(child, LeaseFixture.COMPLETE);
    awaitGroup();
    switch (removal) {
      case KEEP_COMPLETED -> parents.keepCompleted(Duration.ofMinutes(1));
      case DISK_PRESSURE -> simulation.diskPressure = true;
      case RETENTION -> {
        Instant cutoff = simulation.now().plusSeconds(1);
        simulation.apply(new HistoryCommand.PurgeHistory(cutoff, cutoff, 1_000, null));
      }
      case DELETION -> simulation.apply(new JobCommand.DeleteJob(child.job()));
    }
    parents.workers().advance(90);
    assertNull(simulation.store().reader().job(child.job()));
    assertEquals(JobStatus.PENDING, status(grandchild));
    return grandchild;
  }

  private GrantedLease leaseChild(GrantedLease parent, String group) {
    parents.createChild(parent, group, "a", ParentFixture.job(null));
    return parents.take();
  }

  private JobId createLaterChild(GrantedLease parent, String key) {
    JobValues job = ParentFixture.job(null).set(JobSchema.DELAY, Duration.ofDays(1));
    return parents.createChild(parent, "parts", key, job);
  }

  private void completeAndDelete(GrantedLease lease) {
    parents.workers().report(lease, LeaseFixture.COMPLETE);
    simulation.apply(new JobCommand.DeleteJob(lease.job()));
    purgeDeleted();
  }

  private void purgeDeleted() {
    Instant never = Simulation.START.minusSeconds(1);
    simulation.apply(new HistoryCommand.PurgeHistory(never, never, 1_000, null));
  }

  /// Suspends the root in a group that doesn't end before its timeout.
  private void awaitGroup() {
    createLaterChild(root, "last");
    parents.workers().report(root, new LeaseReport.AwaitChildren("parts", GROUP_TIMEOUT));
  }

  private void cancelRoot() {
    simulation.ask(jobs -> jobs.cancel(ROOT, null, Precondition.none()));
    parents.workers().advance(1);
  }

  private JobStatus status(JobId id) {
    return simulation.job(id.value()).status();
  }

  private int recordsOfRoot() {
    long number = simulation.job(ROOT.value()).number();
    return simulation.store().reader().notes().range(number, root.due(), "", "~", 100).size();
  }
}
