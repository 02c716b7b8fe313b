package io.scheduleddb.testkit.fuzzing;

import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.HistoryCommand;
import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobInterval;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.testkit.promises.PurgesLoseNoWork;
import io.scheduleddb.testkit.simulation.SimulatedCluster;
import io.scheduleddb.testkit.simulation.SimulatedNode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/// A random history of short recurring jobs, whose runs are backfilled into a queue that is often
/// paused for longer than the retention. Disk pressure comes and goes, so that successes are also
/// purged early. [PurgesLoseNoWork] must hold.
final class RetentionHistory {
  private static final String QUEUE = "work";
  private static final int JOBS = 4;
  private static final int STEPS = 30;
  private static final Duration RETENTION = Duration.ofMinutes(3);

  /// A backfill may repeat a success whose retention has passed, so it asks only for recent times.
  /// The rest of the retention allows for delayed commands.
  private static final Duration MAX_BACKFILL_AGE = Duration.ofMinutes(2);

  private final HistorySetup setup;
  private final Random random;
  private final SimulatedCluster cluster;
  private final ResumableClient client;
  private final List<GrantedLease> runs = new ArrayList<>();

  RetentionHistory(HistorySetup setup) {
    this.setup = setup;
    random = setup.random;
    cluster = setup.startWithoutOperator(3, true, false, Duration.ofSeconds(10));
    cluster.purgesAllHistory = true;
    client = new ResumableClient(cluster);
  }

  void play() {
    NodeFaults faults = new NodeFaults(cluster);
    var _ =
        new SimulatedWorker(
            cluster, new LeaseRequest(QUEUE, List.of("run"), "w", 1, null), false, this::work);
    for (int i = 0; i < JOBS; i++) {
      JobDraft draft = draft("job" + i);
      client.ask(it -> it.jobs().create(draft));
    }
    int pauseAt = 3 + random.nextInt(8);
    int resumeAt = pauseAt + random.nextInt(STEPS);
    for (int i = 0; i < STEPS; i++) {
      if (i == pauseAt || i == resumeAt) {
        submit(new QueueCommand.PauseQueue(QUEUE, i != resumeAt, null));
      }
      cluster.diskPressure = random.nextInt(4) > 0;
      backfill();
      submit(purge());
      if (random.nextInt(4) == 0) {
        faults.step();
      }
      cluster.advance(Duration.ofSeconds(random.nextInt(30)));
    }
    cluster.randomFaults().end();
    cluster.nodes().forEach(SimulatedNode::heal);
    cluster.advance(Duration.ofSeconds(30));
    LeaseUsers.insist(cluster, new QueueCommand.PauseQueue(QUEUE, false, null));
    setup.awaitExecutions();
    cluster.advance(RETENTION.plusSeconds(10));
    LeaseUsers.insist(cluster, purge());
    new PurgesLoseNoWork(cluster, setup.trace).checkAllPurged();
  }

  private void work(GrantedLease lease) {
    runs.add(lease);
    client.report(
        lease,
        random.nextBoolean()
            ? new LeaseReport.Complete(null)
            : new LeaseReport.Fail("failed", false, null, null, null));
  }

  /// Backfills a recent run, which reopens it unless it has succeeded.
  private void backfill() {
    runs.removeIf(run -> run.due().isBefore(cluster.now().minus(MAX_BACKFILL_AGE)));
    if (!runs.isEmpty()) {
      GrantedLease run = runs.get(random.nextInt(runs.size()));
      submit(
          new ManualRunCommand.BackfillJob(
              run.job(), List.of(run.due()), null, false, null, false));
    }
  }

  private void submit(Command command) {
    var _ = cluster.someNode().submit(command);
  }

  private Command purge() {
    Instant before = cluster.now().minus(RETENTION);
    return new HistoryCommand.PurgeHistory(before, before, 1_000, null);
  }

  private JobDraft draft(String id) {
    return ResumableClient.draft(
        new JobValues()
            .set(JobSchema.ID, id)
            .set(JobSchema.INTERVAL, new JobInterval.Exact(Duration.ofSeconds(10)))
            .set(JobSchema.ANCHOR, SimulatedCluster.START)
            .set(JobSchema.LAST_DATE, cluster.now().plusSeconds(20 + random.nextInt(30)))
            .set(JobSchema.QUEUE, QUEUE)
            .set(JobSchema.HANDLER, "run")
            .set(JobSchema.MAX_ATTEMPTS, 1L)
            .set(JobSchema.WORK_TIMEOUT, Duration.ofSeconds(5)));
  }
}
