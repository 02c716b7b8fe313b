package io.scheduleddb.testkit.fuzzing;

import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Policies.Guarantee;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.testkit.promises.UndeliveredLeasesCostNothing;
import io.scheduleddb.testkit.simulation.SimulatedCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/// A random history of polls that are logged after their timeout. The worker repeats some of them
/// on any node, and gives up on others. [UndeliveredLeasesCostNothing] must hold.
final class LatePollsHistory {
  private static final String QUEUE = "work";
  private static final int JOBS = 30;

  private final Random random;
  private final SimulatedCluster cluster;
  private final ResumableClient client;
  private final UndeliveredLeasesCostNothing promise = new UndeliveredLeasesCostNothing();
  private final List<GrantedLease> running = new ArrayList<>();
  private int polls;

  LatePollsHistory(HistorySetup setup) {
    random = setup.random;
    cluster = setup.start(3, false, false);
    client = new ResumableClient(cluster);
    setup.operator().endFaults();
  }

  void play() {
    List<JobId> jobs = IntStream.range(0, JOBS).mapToObj(i -> new JobId("job-" + i)).toList();
    cluster.advance(Duration.ofSeconds(30));
    jobs.forEach(this::create);
    cluster.advance(Duration.ofSeconds(1));
    cluster.delaysForwarding = true;
    cluster.after(Duration.ZERO, () -> poll(nextRequest()));
    cluster.advance(Duration.ofMinutes(1));
    cluster.delaysForwarding = false;
    cluster.advance(Duration.ofMinutes(1));
    promise.checkAll(jobs);
    running.forEach(lease ->
        cluster.after(Duration.ZERO, () -> client.report(lease, new LeaseReport.Complete(null))));
  }

  private void create(JobId id) {
    JobValues job =
        new JobValues()
            .set(JobSchema.ID, id.value())
            .set(JobSchema.DELAY, Duration.ofSeconds(random.nextInt(40)))
            .set(JobSchema.QUEUE, QUEUE)
            .set(JobSchema.HANDLER, "run")
            .set(JobSchema.HEARTBEAT_TIMEOUT, Duration.ofMinutes(3))
            .set(JobSchema.MAX_ATTEMPTS, 1L)
            .set(JobSchema.DELIVERY, random.nextBoolean() ? Guarantee.AT_MOST_ONCE : null);
    client.ask(services -> services.jobs().create(ResumableClient.draft(job)));
  }

  private LeaseRequest nextRequest() {
    return new LeaseRequest(
        QUEUE,
        List.of("run"),
        "w",
        1 + random.nextInt(2),
        random.nextInt(4) == 0 ? null : "r" + polls++);
  }

  private void poll(LeaseRequest request) {
    List<GrantedLease> leases =
        cluster.someNode().await(services -> services.leases().lease(request));
    if (leases != null) {
      leases.forEach(promise::received);
      running.addAll(leases);
    }
    LeaseRequest next = leases == null && random.nextInt(4) > 0 ? request : nextRequest();
    cluster.after(Duration.ofMillis(1 + random.nextInt(1_000)), () -> poll(next));
  }
}
