package io.scheduleddb.testkit.fuzzing;

import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.HistoryCommand;
import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.schema.JobInterval;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.api.service.RedeliveryService;
import io.scheduleddb.testkit.promises.PurgesLoseNoWork;
import io.scheduleddb.testkit.promises.RestartsLoseNoTime;
import io.scheduleddb.testkit.simulation.SimulatedCluster;
import io.scheduleddb.testkit.simulation.SimulatedNode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/// A random history of short recurring jobs, whose runs are backfilled into a queue that is often
/// paused for longer than the retention. Disk pressure comes and goes, so that successes are also
/// purged early. Two jobs outlast the retention: one runs rarely, and users switch the other off
/// and on. [PurgesLoseNoWork] and [RestartsLoseNoTime] must hold.
final class RetentionHistory {
  private static final String QUEUE = "work";
  private static final int JOBS = 4;
  private static final int STEPS = 30;
  private static final Duration RETENTION = Duration.ofMinutes(3);

  private static final JobId SWITCHED = new JobId("switched");
  private static final Duration SWITCHED_INTERVAL = Duration.ofSeconds(30);
  private static final JobId RARE = new JobId("rare");

  /// Only the service refuses times whose retention has passed, so a bare command asks for recent
  /// ones. The rest of the retention allows for delayed commands.
  private static final Duration MAX_BACKFILL_AGE = Duration.ofMinutes(2);

  private final HistorySetup setup;
  private final Random random;
  private final SimulatedCluster cluster;
  private final ResumableClient client;
  private final List<GrantedLease> runs = new ArrayList<>();

  RetentionHistory(HistorySetup setup) {
    this.setup = setup;
    random = setup.random;
    setup.adapt(schedulers -> schedulers.withRetention(RETENTION));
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
      create(new JobId("job" + i), Duration.ofSeconds(10), 20 + random.nextInt(30));
    }
    create(SWITCHED, SWITCHED_INTERVAL, 400);
    create(RARE, RETENTION.plusSeconds(80), 530);
    int pauseAt = 3 + random.nextInt(8);
    int resumeAt = pauseAt + random.nextInt(STEPS);
    for (int i = 0; i < STEPS; i++) {
      if (i == pauseAt || i == resumeAt) {
        submit(new QueueCommand.PauseQueue(QUEUE, i != resumeAt, null));
      }
      cluster.diskPressure = random.nextInt(4) > 0;
      backfill();
      backfillGenerously();
      switchOffOrOn();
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
    cluster.advance(Duration.ofMinutes(4));
    setup.awaitExecutions();
    cluster.advance(RETENTION.plusSeconds(10));
    LeaseUsers.insist(cluster, purge());
    new PurgesLoseNoWork(cluster, setup.trace).checkAllPurged();
    new RestartsLoseNoTime(cluster, SWITCHED, SWITCHED_INTERVAL).checkAll();
  }

  /// Asks for a period that may begin before the retention, and even before the job.
  private void backfillGenerously() {
    JobId id = List.of(new JobId("job0"), SWITCHED, RARE).get(random.nextInt(3));
    Instant to = cluster.now().minusSeconds(2);
    Instant from = to.minusSeconds(1 + random.nextInt(400));
    var period = new RedeliveryService.Backfill(from, to, null, false, null);
    client.ask(it -> it.redeliveries().backfill(id, period, Precondition.none()));
  }

  private void switchOffOrOn() {
    switch (random.nextInt(5)) {
      case 0 -> client.ask(it -> it.jobs().cancel(SWITCHED, null, Precondition.none()));
      case 1, 2 -> client.ask(it -> it.jobs().restart(SWITCHED, null, Precondition.none()));
      default -> {}
    }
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

  private void create(JobId id, Duration interval, int seconds) {
    JobValues job =
        new JobValues()
            .set(JobSchema.ID, id.value())
            .set(JobSchema.INTERVAL, new JobInterval.Exact(interval))
            .set(JobSchema.ANCHOR, SimulatedCluster.START)
            .set(JobSchema.LAST_DATE, cluster.now().plusSeconds(seconds))
            .set(JobSchema.QUEUE, QUEUE)
            .set(JobSchema.HANDLER, "run")
            .set(JobSchema.MAX_ATTEMPTS, 1L)
            .set(JobSchema.WORK_TIMEOUT, Duration.ofSeconds(5));
    client.ask(it -> it.jobs().create(ResumableClient.draft(job)));
  }
}
