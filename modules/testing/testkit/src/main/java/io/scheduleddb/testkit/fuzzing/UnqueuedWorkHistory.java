package io.scheduleddb.testkit.fuzzing;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.api.service.Services;
import io.scheduleddb.testkit.promises.OrderRecorder;
import io.scheduleddb.testkit.simulation.SimulatedCluster;
import io.scheduleddb.testkit.simulation.SimulatedNode;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// A directed history in which a job with a strict priority arrives while an earlier job with its
/// key is due but not queued. A leader that is shutting down causes this: it no longer dispatches,
/// but still queues new jobs and leases them. The promises of the [OrderRecorder] must hold.
final class UnqueuedWorkHistory {
  private static final String QUEUE = "work";
  private static final String HANDLER = "sync";
  private static final String KEY = "k";
  private static final Duration DELAY = Duration.ofMillis(500);

  private final Random random;
  private final SimulatedCluster cluster;
  private final OrderRecorder recorder;

  UnqueuedWorkHistory(HistorySetup setup) {
    random = setup.random;
    cluster = setup.start(false);
    setup.operator().endFaults();
    recorder = new OrderRecorder(cluster, setup.trace);
  }

  void play() {
    Queue strict =
        Queue.unlimited(QUEUE)
            .copy(it -> {
              it.order = new Queue.Order(true, true);
              it.keyConcurrency = 0;
            });
    LeaseUsers.insist(cluster, new QueueCommand.PutQueue(strict, true));
    int urgent = 1 + random.nextInt(9);
    create("earlier", KEY, random.nextInt(urgent), DELAY);
    SimulatedNode leader = leader();
    var _ = leader.scheduler().stop();
    cluster.advance(DELAY);
    create("urgent", KEY, urgent, Duration.ZERO);
    create("other", null, random.nextInt(urgent), Duration.ZERO);
    workOnOneJob();
    workOnOneJob();
    leader.crash();
    leader.boot();
    cluster.expectElection();
    cluster.advance(Duration.ofSeconds(10));
    for (int i = 0; i < 3 && !recorder.isIdle(); i++) {
      workOnOneJob();
    }
    recorder.finish();
    LeftoverCheck.checkEqual(cluster);
  }

  private void create(String id, @Nullable String key, long priority, Duration delay) {
    JobValues job =
        new JobValues()
            .set(JobSchema.ID, id)
            .set(JobSchema.DELAY, delay)
            .set(JobSchema.QUEUE, QUEUE)
            .set(JobSchema.HANDLER, HANDLER)
            .set(JobSchema.CONCURRENCY_KEY, key)
            .set(JobSchema.PRIORITY, priority);
    send(services -> services.jobs().create(new JobDraft(job, id, null, NamespaceName.DEFAULT)));
  }

  private void workOnOneJob() {
    LeaseRequest poll = new LeaseRequest(QUEUE, List.of(HANDLER), "worker", 1, null);
    send(services ->
        services.leases().lease(poll).stream()
            .map(GrantedLease::token)
            .map(token -> new LeaseReport(token, new LeaseReport.Complete(null)))
            .map(report -> services.leases().report(List.of(report)))
            .toList());
  }

  private SimulatedNode leader() {
    return Objects.requireNonNull(cluster.leader());
  }

  /// Sends a request to the leader, so that one clock determines all due times.
  private void send(Function<Services, Object> request) {
    cluster.after(Duration.ZERO, () -> leader().await(request));
    cluster.advance(Duration.ofMillis(200));
  }
}
