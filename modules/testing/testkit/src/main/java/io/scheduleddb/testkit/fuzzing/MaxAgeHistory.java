package io.scheduleddb.testkit.fuzzing;

import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.schema.JobField;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.testkit.promises.RetriesLastUntilMaxAge;
import io.scheduleddb.testkit.simulation.SimulatedCluster;
import java.time.Duration;
import java.util.List;
import java.util.Random;

/// A random history of jobs that always fail, and whose retry policy sets only `max_age`, or only
/// `give_up_after`. The latter start late, because no worker polls. [RetriesLastUntilMaxAge] must
/// hold.
final class MaxAgeHistory {
  private static final String QUEUE = "work";
  private static final String HANDLER = "send";
  private static final int JOBS = 5;

  private final Random random;
  private final SimulatedCluster cluster;
  private final ResumableClient client;
  private final Duration limit;
  private final JobField<Duration> field;
  private final RetriesLastUntilMaxAge promise;

  MaxAgeHistory(HistorySetup setup) {
    random = setup.random;
    cluster = setup.start(3, true, false);
    // The promise is about when attempts start, which a hold or a full disk would delay.
    setup.operator().endFaults();
    client = new ResumableClient(cluster);
    limit = Duration.ofSeconds(30L + random.nextInt(300));
    field = random.nextBoolean() ? JobSchema.MAX_AGE : JobSchema.GIVE_UP_AFTER;
    promise = new RetriesLastUntilMaxAge(limit, field == JobSchema.GIVE_UP_AFTER);
  }

  void play() {
    boolean startsLate = field == JobSchema.GIVE_UP_AFTER;
    cluster.after(startsLate ? limit.multipliedBy(random.nextInt(3)) : Duration.ZERO, this::poll);
    for (int i = 0; i < JOBS; i++) {
      JobValues job =
          new JobValues()
              .set(JobSchema.ID, "job-" + i)
              .set(JobSchema.DELAY, Duration.ofSeconds(1))
              .set(JobSchema.QUEUE, QUEUE)
              .set(JobSchema.HANDLER, HANDLER)
              .set(JobSchema.CONCURRENCY_KEY, i % 2 == 0 ? null : "key-" + i)
              .set(field, limit);
      client.ask(services -> services.jobs().create(ResumableClient.draft(job)));
      cluster.advance(Duration.ofSeconds(5));
    }
    cluster.advance(limit.multipliedBy(startsLate ? 4 : 2));
    promise.checkAllEnded(JOBS);
  }

  /// Polls every second. A [SimulatedWorker] would stall and lose responses.
  private void poll() {
    LeaseRequest request = new LeaseRequest(QUEUE, List.of(HANDLER), "w", JOBS, null);
    List<GrantedLease> leases =
        cluster.someNode().await(services -> services.leases().lease(request));
    if (leases != null) {
      leases.forEach(this::fail);
    }
    cluster.after(Duration.ofSeconds(1), this::poll);
  }

  private void fail(GrantedLease lease) {
    promise.attempted(lease, cluster.now());
    Duration retryAfter = random.nextBoolean() ? Duration.ofSeconds(1) : null;
    client.report(lease, new LeaseReport.Fail("failed", false, retryAfter, null, null));
  }
}
