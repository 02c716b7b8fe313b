package io.scheduleddb.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.log.LogFormat;
import io.scheduleddb.api.log.NamespaceCommand;
import io.scheduleddb.api.namespace.Quota;
import io.scheduleddb.api.schema.JobSchema;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// With `hold_key: false`, a snooze keeps its concurrency key, unless it may be waiting for jobs
/// that need the key.
@Tag("extended")
class SnoozedKeyTest {
  private static final String KEY = "tenant";

  @TempDir Path directory;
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

  @Test
  void aParentCreatesMoreChildrenWithItsKeyThanItsNamespaceHolds() {
    limit(new Quota(4, null, null, 0));
    parents.keepCompleted(Duration.ofMinutes(1));
    parents.create("parent", ParentFixture.job(KEY));
    int children = 0;
    for (int second = 0;
        second < 600 && simulation.job("parent").status() != JobStatus.COMPLETED;
        second += 5) {
      simulation.advance(Duration.ofSeconds(4));
      for (GrantedLease lease : parents.poll()) {
        boolean isParent = lease.job().value().equals("parent");
        children += isParent ? 0 : 1;
        parents
            .workers()
            .report(lease, isParent && children < 7 ? fanOut(lease, 7) : LeaseFixture.COMPLETE);
      }
    }
    assertEquals(7, children);
    assertEquals(JobStatus.COMPLETED, simulation.job("parent").status());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theJobsThatFillANamespaceRunWhileAParentWaitsForRoom(boolean limitsBytes) {
    GrantedLease parent = leaseParent();
    parents.create("other", ParentFixture.job(KEY));
    limit(new Quota(limitsBytes ? 0 : 2, null, null, 0, limitsBytes ? 1 : 0));
    parents.workers().report(parent, fanOut(parent, 1));
    assertEquals(List.of(new JobId("other")), parents.polledIds());
  }

  @Test
  void aHandlerThatPollsForItsChildLetsItRun() {
    GrantedLease parent = leaseParent();
    JobId child = parents.createChild(parent, "parts", "a", ParentFixture.job(KEY));
    snooze(parent);
    assertEquals(List.of(child), parents.polledIds());
  }

  @Test
  void aHandlerThatPollsForItsGrandchildLetsItRun() {
    GrantedLease parent = leaseParent();
    parents.createChild(parent, "parts", "a", ParentFixture.job(null));
    GrantedLease child = parents.take();
    JobId grandchild = parents.createChild(child, "parts", "a", ParentFixture.job(KEY));
    parents.workers().report(child, LeaseFixture.COMPLETE);
    snooze(parent);
    assertEquals(List.of(grandchild), parents.polledIds());
  }

  @ParameterizedTest
  @CsvSource({"work,", "work, another", "another, " + KEY})
  void aHandlerThatPollsForAChildWithoutItsKeyKeepsTheKey(String queue, String key) {
    GrantedLease parent = leaseParent();
    parents.create("other", ParentFixture.job(KEY));
    parents.createChild(parent, "parts", "a", ParentFixture.job(key).set(JobSchema.QUEUE, queue));
    snooze(parent);
    assertFalse(parents.polledIds().contains(new JobId("other")));
  }

  @Test
  void aRefusalDoesNotAffectTheSnoozesOfLaterLeases() {
    GrantedLease parent = leaseParent();
    limit(new Quota(1, null, null, 0));
    parents.workers().report(parent, fanOut(parent, 1));
    limit(Quota.NONE);
    parents.workers().advance(30);
    GrantedLease again = parents.take();
    parents.create("other", ParentFixture.job(KEY));
    snooze(again);
    assertEquals(List.of(), parents.polledIds());
  }

  @Test
  void aSnoozeKeepsItsKeyDuringARollingUpgrade() {
    simulation.format = LogFormat.VERSION_1_2;
    limit(new Quota(2, null, null, 0));
    GrantedLease parent = leaseParent();
    parents.workers().report(parent, fanOut(parent, 2));
    assertEquals(List.of(), parents.polledIds());
    long number = simulation.job("parent").number();
    assertNull(
        simulation
            .store()
            .reader()
            .notes()
            .note(number, parent.due(), ExecutionNote.CHILDREN_REFUSED));

    simulation.format = LogFormat.NEWEST;
    parents.workers().advance(30);
    GrantedLease again = parents.take();
    parents.workers().report(again, fanOut(again, 2));
    assertNotEquals(parent.job(), parents.take().job());
  }

  private GrantedLease leaseParent() {
    parents.create("parent", ParentFixture.job(KEY).set(JobSchema.HOLD_KEY, false));
    return parents.take();
  }

  /// Creates children as the SDKs do, and returns the wait that follows.
  private LeaseReport.Action fanOut(GrantedLease parent, int children) {
    try {
      for (int i = 0; i < children; i++) {
        parents.createChild(parent, "parts", "k" + i, ParentFixture.job(KEY));
      }
      return new LeaseReport.AwaitChildren("parts", null);
    } catch (ProblemException refusal) {
      assertEquals(Problem.Kind.LIMITED, refusal.problem().kind());
      return new LeaseReport.Snooze(Duration.ofSeconds(30), null);
    }
  }

  private void snooze(GrantedLease lease) {
    parents.workers().report(lease, new LeaseReport.Snooze(Duration.ofSeconds(30), null));
  }

  private void limit(Quota quota) {
    simulation.apply(new NamespaceCommand.PutNamespace(NamespaceName.DEFAULT, quota));
  }
}
