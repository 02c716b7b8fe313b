package io.scheduleddb.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.delivery.RedeliveryOptions;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.ReportResult;
import io.scheduleddb.api.log.HistoryCommand;
import io.scheduleddb.api.log.LogFormat;
import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.api.log.PauseCommand;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.api.step.StepList;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Until all nodes are upgraded, resumable executions and their children follow the rules of 1.2.
@Tag("extended")
class ResumableRulesUpgradeTest {
  private static final JobId PARENT = new JobId("parent");
  private static final Precondition ANY = Precondition.none();
  private static final LeaseReport.Fail FINAL =
      new LeaseReport.Fail("broken", true, null, null, null);
  private static final LeaseReport.Sleep SLEEP =
      new LeaseReport.Sleep("s", Duration.ofSeconds(2), null);

  @TempDir Path directory;
  private Simulation simulation;
  private ParentFixture parents;
  private GrantedLease parent;

  @BeforeEach
  void leaseTheParent() {
    simulation = new Simulation(directory, 1);
    simulation.format = LogFormat.VERSION_1_2;
    parents = new ParentFixture(simulation);
    parents.create(PARENT.value(), ParentFixture.job("key"));
    parent = parents.take();
  }

  @AfterEach
  void stop() {
    simulation.close();
  }

  @Test
  void aSleeperWakesDuringAPauseWithTheNewPayload() {
    parents.workers().report(parent, SLEEP);
    assertThrows(ProblemException.class, () -> replace(later().set(JobSchema.HANDLER, "other")));
    replace(later().set(JobSchema.PAYLOAD, "2"));
    simulation.apply(new PauseCommand.PauseJob(PARENT, null, List.of()));
    parents.workers().advance(2);

    assertEquals("2", parents.take().payload());
  }

  @Test
  void aLeaseStoresNoStepAfterANewHandler() {
    replace(later().set(JobSchema.HANDLER, "other"));

    assertTrue(parents.workers().report(parent, SLEEP) instanceof ReportResult.Rejected);
  }

  @Test
  void aRateLimitHoldsAFairQueue() {
    Queue fair = Queue.unlimited("work").copy(it -> it.order = new Queue.Order(true, false));
    simulation.apply(new QueueCommand.PutQueue(fair, true));
    parents.create("second", ParentFixture.job("second"));
    GrantedLease second = parents.take();

    parents.workers().report(parent, limited(false));
    long number = simulation.job(PARENT.value()).number();
    assertTrue(
        simulation
            .store()
            .reader()
            .entries(number)
            .getFirst()
            .at()
            .isAfter(simulation.now().plusSeconds(1)));
    parents.create("third", ParentFixture.job("third"));
    assertEquals(List.of(), parents.polledIds());
    parents.workers().report(second, limited(true));
    assertEquals(429, parents.workers().attempts("second").getFirst().result().httpStatus());
  }

  @Test
  void aDefaultTimeoutIsFixedAndARunningParentKeepsItsChildren() {
    JobId child = parents.createChild(parent, "g", "a", later());
    parents.workers().report(parent, new LeaseReport.AwaitChildren("empty", null));
    StepList steps = Objects.requireNonNull(parents.take().steps());
    simulation.ask(jobs -> jobs.cancel(PARENT, null, ANY));

    assertNull(steps.steps().getLast().group().activeAt());
    assertEquals(JobStatus.PENDING, simulation.job(child.value()).status());
  }

  @Test
  void aRestartHidesTheEarlierChildrenFromACancellationButNotFromABulkRedelivery() {
    parents.createChild(parent, "g", "a", ParentFixture.job(null));
    GrantedLease child = parents.take();
    parents.workers().report(child, FINAL);
    parents.workers().report(parent, FINAL);
    parents.workers().advance(1);
    var restart = new RedeliveryOptions(null, false, false, RedeliveryOptions.Steps.RESTART);
    simulation.apply(new ManualRunCommand.RedeliverExecution(PARENT, parent.due(), restart, null));
    Job job = simulation.job(child.job().value());
    assertNull(
        simulation
            .store()
            .reader()
            .notes()
            .note(job.number(), child.due(), ExecutionNote.REPLACED));

    Instant endedAt =
        Objects.requireNonNull(simulation.history(job.id().value()).getFirst().recordedAt());
    var failure = new HistoryCommand.Recorded(job.number(), child.due(), endedAt);
    simulation.apply(new ManualRunCommand.RedeliverExecutions(List.of(failure), null, false));
    GrantedLease again =
        parents.poll().stream().filter(each -> each.job().equals(PARENT)).findFirst().orElseThrow();
    parents.createChild(again, "g", "b", later());
    parents.workers().report(again, SLEEP);
    simulation.ask(jobs -> jobs.cancel(PARENT, null, ANY));

    assertEquals(JobStatus.IN_PROGRESS, simulation.job(job.id().value()).status());
  }

  private static JobValues later() {
    return ParentFixture.job("key").set(JobSchema.DELAY, Duration.ofHours(1));
  }

  private static LeaseReport.Fail limited(boolean holdsWholeQueue) {
    return new LeaseReport.Fail(
        "429", false, Duration.ofMinutes(1), null, null, false, true, holdsWholeQueue);
  }

  private void replace(JobValues job) {
    JobDraft draft =
        new JobDraft(job.set(JobSchema.ID, PARENT.value()), null, null, NamespaceName.DEFAULT);
    simulation.ask(jobs -> jobs.replace(draft, ANY));
  }
}
