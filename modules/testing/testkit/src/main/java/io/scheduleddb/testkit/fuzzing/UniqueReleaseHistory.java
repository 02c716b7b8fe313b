package io.scheduleddb.testkit.fuzzing;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Uniqueness.Release;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.log.LogEntry;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.testkit.promises.UniqueKeysAreFreed;
import io.scheduleddb.testkit.simulation.SimulatedCluster;
import io.scheduleddb.testkit.simulation.SimulatedNode;
import io.scheduleddb.testkit.simulation.SimulationObserver;
import java.time.Duration;
import java.util.List;
import java.util.Random;

/// A history of worker jobs that free their unique keys when they start or fail, while nodes fail
/// and users cancel jobs. [UniqueKeysAreFreed] must hold.
final class UniqueReleaseHistory implements SimulationObserver {
  private static final int STEPS = 80;

  private final HistorySetup setup;
  private final Random random;
  private final SimulatedCluster cluster;
  private final ResumableClient client;
  private final UniqueKeysAreFreed promise = new UniqueKeysAreFreed();
  private long appliedIndex;

  UniqueReleaseHistory(HistorySetup setup) {
    this.setup = setup;
    random = setup.random;
    cluster = setup.start(false);
    client = new ResumableClient(cluster);
    cluster.observer = this;
  }

  void play() {
    NodeFaults faults = new NodeFaults(cluster);
    var _ =
        new SimulatedWorker(
            cluster, new LeaseRequest("q", List.of("h"), "w", 1, null), false, this::work);
    for (int i = 0; i < STEPS; i++) {
      cluster.advance(Duration.ofMillis(random.nextInt(4_000)));
      create("job-" + i, random.nextBoolean() ? Release.STARTED : Release.FAILED);
      if (random.nextInt(4) == 0) {
        JobId id = new JobId("job-" + Math.max(0, i - random.nextInt(3)));
        client.ask(it -> it.jobs().cancel(id, null, Precondition.none()));
      }
      if (i % 4 == 0) {
        faults.step();
      }
    }
    setup.operator().endFaults();
    cluster.advance(Duration.ofMinutes(3));
  }

  private void create(String id, Release release) {
    JobValues job =
        new JobValues()
            .set(JobSchema.ID, id)
            .set(JobSchema.QUEUE, "q")
            .set(JobSchema.HANDLER, "h")
            .set(JobSchema.DELAY, Duration.ofSeconds(random.nextInt(6)))
            .set(JobSchema.MAX_ATTEMPTS, 1L + random.nextInt(2))
            .set(JobSchema.UNIQUE_KEY, release.name())
            .set(JobSchema.UNIQUE_RELEASE, release)
            .set(JobSchema.UNIQUE_FOR, release == Release.FAILED ? Duration.ofSeconds(40) : null);
    client.ask(it -> it.jobs().create(new JobDraft(job, id, null, NamespaceName.DEFAULT)));
  }

  private void work(GrantedLease lease) {
    promise.leased(lease.job());
    LeaseReport.Action action =
        random.nextBoolean()
            ? new LeaseReport.Fail("failed", false, null, null, null)
            : new LeaseReport.Complete(null);
    cluster.after(Duration.ofMillis(1 + random.nextInt(8_000)), () -> client.report(lease, action));
  }

  @Override
  public void applied(SimulatedNode node, LogEntry entry, List<Reply> replies) {
    if (entry.position().index() > appliedIndex) {
      appliedIndex = entry.position().index();
      for (int i = 0; i < replies.size(); i++) {
        promise.logged(entry.commands().get(i).unwrapped(), replies.get(i), entry.time());
      }
      promise.observe(node.reader());
    }
  }
}
