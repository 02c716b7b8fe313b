package io.scheduleddb.testkit.fuzzing;

import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.testkit.promises.BadJobsFailAlone;
import io.scheduleddb.testkit.simulation.SimulatedCluster;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;

/// A random history of a fair queue in which one job crashes every worker that leases it, and one
/// has no worker. [BadJobsFailAlone] must hold.
final class BadJobsHistory {

  private static final String QUEUE = "work";
  private static final String HANDLER = "run";
  private static final String CRASHING = "crashing";
  private static final String UNKNOWN = "unknown";
  private static final int HEALTHY_JOBS = 8;
  private static final Duration WORK = Duration.ofSeconds(2);

  private final Random random;
  private final SimulatedCluster cluster;
  private final ResumableClient client;
  private int crashes;

  BadJobsHistory(HistorySetup setup) {
    random = setup.random;
    cluster = setup.start(3, true, false);
    // Lost responses would also use up the attempts of healthy jobs.
    setup.operator().endFaults();
    client = new ResumableClient(cluster);
  }

  void play() {
    Queue fair =
        Queue.unlimited(QUEUE)
            .copy(it -> {
              it.order = new Queue.Order(true, random.nextBoolean());
              it.keyConcurrency = 0;
            });
    LeaseUsers.insist(cluster, new QueueCommand.PutQueue(fair, true));
    create(UNKNOWN, "removed");
    create(CRASHING, HANDLER);
    List<String> healthy = IntStream.range(0, HEALTHY_JOBS).mapToObj(i -> "job-" + i).toList();
    healthy.forEach(id -> create(id, HANDLER));
    cluster.elect(cluster.someNode());
    cluster.advance(Duration.ofSeconds(15));
    for (int worker = random.nextInt(3); worker >= 0; worker--) {
      poll("w" + worker);
    }
    cluster.advance(Duration.ofMinutes(5));
    BadJobsFailAlone promise = new BadJobsFailAlone();
    healthy.forEach(id -> promise.checkHealthy(job(id)));
    promise.checkCrashing(job(CRASHING), crashes);
    client.ask(services -> services.jobs().cancel(new JobId(UNKNOWN), null, Precondition.none()));
  }

  private void create(String id, String handler) {
    JobValues job =
        new JobValues()
            .set(JobSchema.ID, id)
            .set(JobSchema.DELAY, Duration.ZERO)
            .set(JobSchema.QUEUE, QUEUE)
            .set(JobSchema.HANDLER, handler)
            .set(JobSchema.CONCURRENCY_KEY, "tenant-" + random.nextInt(2))
            .set(JobSchema.MAX_ATTEMPTS, 2L + random.nextInt(3))
            .set(JobSchema.HEARTBEAT_TIMEOUT, Duration.ofSeconds(8));
    client.ask(services -> services.jobs().create(ResumableClient.draft(job)));
    cluster.advance(Duration.ofSeconds(1));
  }

  private Job job(String id) {
    return Objects.requireNonNull(
        cluster
            .someNode()
            .await(services -> services.jobs().job(new JobId(id), Consistency.LINEARIZABLE)));
  }

  /// Runs one batch. A crash loses all of it, and the worker may restart under a new name.
  private void poll(String worker) {
    LeaseRequest request =
        new LeaseRequest(QUEUE, List.of(HANDLER), worker, 1 + random.nextInt(20), null);
    List<GrantedLease> leases =
        Objects.requireNonNullElse(
            cluster.someNode().await(services -> services.leases().lease(request)), List.of());
    if (leases.stream().anyMatch(lease -> lease.job().value().equals(CRASHING))) {
      crashes++;
      String name = random.nextBoolean() ? worker : worker + "-" + crashes;
      cluster.after(Duration.ofSeconds(1L + random.nextInt(20)), () -> poll(name));
    } else {
      cluster.after(
          WORK,
          () -> {
            leases.forEach(lease -> client.report(lease, new LeaseReport.Complete(null)));
            poll(worker);
          });
    }
  }
}
