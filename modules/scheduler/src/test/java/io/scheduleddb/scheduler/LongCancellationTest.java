package io.scheduleddb.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.log.LogFormat;
import io.scheduleddb.api.log.PauseCommand;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.schema.JobDraft;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SequencedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// One log entry cancels at most 128 children. The others must not start before their turn comes.
@Tag("extended")
class LongCancellationTest {
  private static final JobId PARENT = new JobId("parent");
  private static final int CHILDREN = 140;

  private final List<JobId> children = new ArrayList<>();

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
  void noChildIsLeased() {
    queueChildren();
    beginCancellation();

    assertThatNoChildRuns();
  }

  @Test
  void noChildIsLeasedAfterADeliveryPause() {
    queueChildren();
    simulation.apply(new PauseCommand.PauseDeliveries(null, null));
    parents.workers().advance(1);
    beginCancellation();
    simulation.apply(new PauseCommand.ResumeDeliveries());

    assertThatNoChildRuns();
  }

  @Test
  void aChildIsLeasedDuringARollingUpgrade() {
    simulation.format = LogFormat.VERSION_1_2;
    queueChildren();
    beginCancellation();

    assertEquals(1, parents.workers().poll(1).size());
  }

  private void queueChildren() {
    parents.create(PARENT.value(), ParentFixture.job(null));
    GrantedLease parent = parents.take();
    SequencedMap<String, JobDraft> drafts = new TreeMap<>();
    for (int i = 0; i < CHILDREN; i++) {
      drafts.put("k" + i, new JobDraft(ParentFixture.job(null), null, null, NamespaceName.DEFAULT));
    }
    children.addAll(
        simulation
            .askServices(
                it -> it.steps().createChildren(parent.token(), NamespaceName.DEFAULT, "g", drafts))
            .ids());
    parents.workers().report(parent, new LeaseReport.AwaitChildren("g", null));
    parents.workers().advance(1);
  }

  /// The cancellation stays in progress until the clock advances.
  private void beginCancellation() {
    simulation.ask(jobs -> jobs.cancel(PARENT, null, Precondition.none()));
    assertNotEquals(List.of(JobStatus.CANCELLED), statuses());
  }

  private void assertThatNoChildRuns() {
    assertEquals(List.of(), parents.workers().poll(5));
    assertNotEquals(List.of(JobStatus.CANCELLED), statuses());
    assertEquals(List.of(), parents.poll());
    assertEquals(List.of(JobStatus.CANCELLED), statuses());
  }

  private List<JobStatus> statuses() {
    return children.stream().map(id -> simulation.job(id.value()).status()).distinct().toList();
  }
}
