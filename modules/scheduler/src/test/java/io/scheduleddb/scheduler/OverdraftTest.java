package io.scheduleddb.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.delivery.AttemptOutput;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.ReportResult;
import io.scheduleddb.api.log.NamespaceCommand;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.namespace.Quota;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.service.Explanation;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Executions that have begun can finish in a namespace that is at its quota.
@Tag("extended")
class OverdraftTest {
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
  void aStepMayExceedMaxBytesButNotWithoutBound() {
    GrantedLease lease = lease("parent", null);
    GrantedLease other = lease("other", null);
    limitBytes(1);
    assertInstanceOf(ReportResult.StepSaved.class, step(lease, "a", 200_000));
    assertInstanceOf(ReportResult.StepSaved.class, step(lease, "b", 200_000));
    assertEquals(Problem.Code.MAX_BYTES_REACHED, refusal(step(other, "a", 1)).code());
    assertInstanceOf(
        ReportResult.Extended.class, parents.workers().report(other, LeaseFixture.HEARTBEAT));
  }

  @Test
  void aRefusedStepGivesUpItsWorkerAndRunsAgainOnlyOnceThereIsRoom() {
    GrantedLease large = lease("large", null);
    GrantedLease refused = lease("refused", null);
    parents.create("waiting", ParentFixture.job(null));
    limitBytes(1);
    step(large, "a", 200_000);
    step(large, "b", 200_000);
    assertEquals(Problem.Kind.LEASE_ENDED, refusal(step(refused, "a", 1)).kind());
    parents.workers().report(refused, new LeaseReport.Fail("stopped", false, null, null, null));
    parents.workers().report(parents.take(), LeaseFixture.COMPLETE);
    for (int second = 0; second < 65; second++) {
      assertEquals(List.of(), parents.poll());
      parents.workers().report(large, LeaseFixture.HEARTBEAT);
    }
    Explanation explanation =
        simulation.askServices(
            it -> it.insight().explain(refused.job(), refused.due(), Consistency.LOCAL));
    assertTrue(explanation.toString().contains("beyond max_bytes"), explanation::toString);
    parents.workers().report(large, LeaseFixture.COMPLETE);
    parents.workers().advance(30);
    GrantedLease again = parents.take();
    assertEquals(1, again.attempt());
    assertInstanceOf(ReportResult.StepSaved.class, step(again, "a", 1));
  }

  @Test
  void aBacklogWhoseStepsExceedTheQuotaManyTimesDrains() {
    StepBacklog backlog = new StepBacklog(parents, 12);
    limitBytes(100_000);
    backlog.drain(() -> assertTrue(usedBytes() < 1_000_000));
  }

  @Test
  void aParentWhoseStepIsRefusedGivesItsKeyToTheChildrenOfAnother() {
    limitBytes(400_000);
    parents.create("first", ParentFixture.job(KEY).set(JobSchema.HOLD_KEY, false));
    GrantedLease first = parents.take();
    parents.create("second", ParentFixture.job(KEY).set(JobSchema.HOLD_KEY, false));
    step(first, "list", 250_000);
    JobId child =
        parents.createChild(
            first, "parts", "a", ParentFixture.job(KEY).set(JobSchema.PAYLOAD, text(70_000)));
    parents.workers().report(first, new LeaseReport.AwaitChildren("parts", null));
    GrantedLease second = parents.take();
    limitBytes(1);
    assertEquals(Problem.Kind.LEASE_ENDED, refusal(step(second, "list", 250_000)).kind());
    GrantedLease ofChild = parents.take();
    assertEquals(child, ofChild.job());
    parents.workers().report(ofChild, LeaseFixture.COMPLETE);
    parents.workers().report(parents.take(), LeaseFixture.COMPLETE);
    parents.workers().advance(30);
    GrantedLease again = parents.take();
    assertEquals(1, again.attempt());
    assertInstanceOf(ReportResult.StepSaved.class, step(again, "list", 250_000));
  }

  @Test
  void aRefusedStepIsNotRunAgainIfItsJobWouldKeepTheKey() {
    parents.create("first", ParentFixture.job(KEY).set(JobSchema.HOLD_KEY, true));
    GrantedLease first = parents.take();
    parents.create("second", ParentFixture.job(KEY));
    fill();

    assertEquals(Problem.Code.MAX_BYTES_REACHED, refusal(step(first, "b", 200_000)).code());
  }

  @Test
  void onlyASuspensionWithAFewWaitsIsAcceptedBeyondTheOverdraft() {
    GrantedLease lease = lease("parent", null);
    fill();

    for (LeaseReport.Action many :
        List.of(
            new LeaseReport.BeginWaits(ParentFixture.sleeps(100)),
            new LeaseReport.AwaitAny(ParentFixture.sleeps(100), null))) {
      assertEquals(
          Problem.Code.MAX_BYTES_REACHED, refusal(parents.workers().report(lease, many)).code());
    }
    assertInstanceOf(
        ReportResult.Accepted.class,
        parents.workers().report(lease, new LeaseReport.AwaitAny(ParentFixture.sleeps(3), null)));
  }

  @Test
  void aParentCreatesOneChildAtATimeWhenStepsHaveFilledTheNamespace() {
    GrantedLease parent = lease("parent", null);
    fill();
    parents.createChild(parent, "parts", "a", ParentFixture.job(null));
    assertThrows(
        ProblemException.class,
        () -> parents.createChild(parent, "parts", "b", ParentFixture.job(null)));
  }

  @Test
  void aParentThatTakesTheLastOfMaxJobsCanHaveAChild() {
    GrantedLease parent = lease("parent", null);
    simulation.apply(
        new NamespaceCommand.PutNamespace(NamespaceName.DEFAULT, new Quota(1, null, null, 0)));
    parents.createChild(parent, "parts", "a", ParentFixture.job(null));
    assertThrows(
        ProblemException.class,
        () -> parents.createChild(parent, "parts", "b", ParentFixture.job(null)));
  }

  @Test
  void aSmallQuotaHasRoomForTheChildrenOfManyParents() {
    GrantedLease parent = lease("parent", null);
    simulation.apply(
        new NamespaceCommand.PutNamespace(NamespaceName.DEFAULT, new Quota(30, null, null, 0)));
    for (int jobs = 1; jobs < 230; jobs++) {
      parents.createChild(parent, "parts", "k" + jobs, ParentFixture.job(null));
    }
    assertThrows(
        ProblemException.class,
        () -> parents.createChild(parent, "parts", "last", ParentFixture.job(null)));
  }

  @Test
  void aCompletedChildMakesRoomForTheNextWithinSeconds() {
    GrantedLease parent = lease("parent", null);
    simulation.apply(
        new NamespaceCommand.PutNamespace(NamespaceName.DEFAULT, new Quota(1, null, null, 0)));
    parents.createChild(parent, "parts", "a", ParentFixture.job(null));
    parents.workers().report(parents.take(), LeaseFixture.COMPLETE);
    parents.workers().advance(12);
    JobId next = parents.createChild(parent, "parts", "b", ParentFixture.job(null));
    assertEquals(next, parents.take().job());
  }

  @Test
  void aParentGetsTheResultOfItsChildBeyondMaxBytes() {
    GrantedLease parent = lease("parent", null);
    parents.createChild(parent, "parts", "a", ParentFixture.job(null));
    GrantedLease child = parents.take();
    limitBytes(1);
    String result = text(60_000);
    LeaseReport report =
        new LeaseReport(
            child.token(),
            new LeaseReport.Complete(result.substring(0, 1_024)),
            new AttemptOutput(null, null, result));
    simulation.askServices(it -> it.leases().report(List.of(report)));
    assertEquals(
        result,
        simulation
            .askServices(it -> it.steps().children(parent.token(), "parts", "", 1))
            .items()
            .getFirst()
            .result());
  }

  private GrantedLease lease(String id, @Nullable String key) {
    parents.create(id, ParentFixture.job(key));
    return parents.take();
  }

  /// Lets another execution use up the allowance of steps.
  private void fill() {
    GrantedLease filler = lease("filler", null);
    limitBytes(1);
    step(filler, "a", 150_000);
    step(filler, "b", 150_000);
  }

  private long usedBytes() {
    return simulation.store().reader().namespaces().usage(NamespaceName.DEFAULT).total();
  }

  private void limitBytes(long maxBytes) {
    simulation.apply(
        new NamespaceCommand.PutNamespace(
            NamespaceName.DEFAULT, new Quota(0, null, null, 0, maxBytes)));
  }

  private ReportResult step(GrantedLease lease, String name, int bytes) {
    return parents.workers().report(lease, new LeaseReport.SaveStep(name, text(bytes), false));
  }

  private static String text(int bytes) {
    return '"' + "x".repeat(bytes) + '"';
  }

  private static Problem refusal(ReportResult result) {
    return assertInstanceOf(ReportResult.Rejected.class, result).problem();
  }
}
