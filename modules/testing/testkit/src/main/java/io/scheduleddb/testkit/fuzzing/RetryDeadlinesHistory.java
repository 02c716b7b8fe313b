package io.scheduleddb.testkit.fuzzing;

import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.schema.JobInterval;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.testkit.promises.RetriesKeepTheirDeadlines;
import io.scheduleddb.testkit.simulation.SimulatedCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;

/// A random history of jobs that always fail, some of which lose their worker across `max_age`.
/// [RetriesKeepTheirDeadlines] must hold.
final class RetryDeadlinesHistory {

  private static final String QUEUE = "work";

  private final Random random;
  private final SimulatedCluster cluster;
  private final ResumableClient client;
  private final Map<String, Duration> lastAges = new HashMap<>();
  private List<String> handlers = List.of("recurring", "expiring", "patient");

  RetryDeadlinesHistory(HistorySetup setup) {
    random = setup.random;
    cluster = setup.start(3, true, false);
    // The promise is about when attempts start, which a hold or a full disk would delay.
    setup.operator().endFaults();
    client = new ResumableClient(cluster);
  }

  void play() {
    Duration interval = Duration.ofSeconds(120L + random.nextInt(60));
    Duration age = Duration.ofSeconds(30L + random.nextInt(30));
    JobValues once =
        new JobValues().set(JobSchema.DELAY, Duration.ofSeconds(1)).set(JobSchema.MAX_AGE, age);
    poll();
    create(
        "recurring",
        new JobValues()
            .set(JobSchema.INTERVAL, new JobInterval.Exact(interval))
            .set(JobSchema.MAX_OCCURRENCES, 2L));
    create("patient", once.copy());
    create("expiring", once.set(JobSchema.MISFIRE_MAX_AGE, age));
    cluster.advance(Duration.ofSeconds(10L + random.nextInt(15)));
    List<String> all = handlers;
    handlers = List.of("recurring");
    cluster.elect(cluster.someNode());
    cluster.advance(age);
    handlers = all;
    Instant second = job("recurring").createdAt().plus(interval.multipliedBy(2));
    cluster.advance(Duration.between(cluster.now(), second).minusSeconds(5));
    RetriesKeepTheirDeadlines promise = new RetriesKeepTheirDeadlines();
    promise.checkRecurring(interval, lastAges.getOrDefault("recurring", Duration.ZERO));
    for (String id : List.of("expiring", "patient")) {
      promise.checkAfterAbsence(job(id), lastAges.getOrDefault(id, Duration.ZERO));
    }
    client.ask(
        services -> services.jobs().cancel(new JobId("recurring"), null, Precondition.none()));
  }

  private void create(String id, JobValues job) {
    job.set(JobSchema.ID, id).set(JobSchema.QUEUE, QUEUE).set(JobSchema.HANDLER, id);
    client.ask(services -> services.jobs().create(ResumableClient.draft(job)));
  }

  private Job job(String id) {
    return Objects.requireNonNull(
        cluster
            .someNode()
            .await(services -> services.jobs().job(new JobId(id), Consistency.LINEARIZABLE)));
  }

  private void poll() {
    LeaseRequest request = new LeaseRequest(QUEUE, handlers, "w", 3, null);
    List<GrantedLease> leases =
        cluster.someNode().await(services -> services.leases().lease(request));
    for (GrantedLease lease : Objects.requireNonNullElse(leases, List.<GrantedLease>of())) {
      lastAges.put(lease.handler(), Duration.between(lease.due(), cluster.now()));
      client.report(lease, new LeaseReport.Fail("failed", false, null, null, null));
    }
    cluster.after(Duration.ofSeconds(1), this::poll);
  }
}
