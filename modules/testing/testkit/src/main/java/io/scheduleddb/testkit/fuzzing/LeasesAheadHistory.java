package io.scheduleddb.testkit.fuzzing;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.api.service.Services;
import io.scheduleddb.testkit.promises.LeasingAheadHarmsNothing;
import io.scheduleddb.testkit.simulation.SchedulerFactory;
import io.scheduleddb.testkit.simulation.SimulatedCluster;
import io.scheduleddb.testkit.simulation.SimulatedNode;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/// A random history of workers that lease ahead, and are killed and frozen. Meanwhile, a user
/// postpones jobs, and pauses their queue, all deliveries or one job. [LeasingAheadHarmsNothing]
/// must hold.
final class LeasesAheadHistory {
  private static final String QUEUE = "work";
  private static final int BATCHES = 6;
  private static final int JOBS_PER_BATCH = 10;
  private static final Duration BATCH_INTERVAL = Duration.ofSeconds(6);

  private final HistorySetup setup;
  private final Random random;
  private final SimulatedCluster cluster;
  private final ResumableClient client;
  private final LeasingAheadHarmsNothing promise;
  private final List<PrefetchingWorker> workers;
  private final Set<JobId> postponed = new HashSet<>();
  private boolean isPausing;

  LeasesAheadHistory(HistorySetup setup) {
    this.setup = setup;
    random = setup.random;
    cluster = setup.start(3, true, false);
    client = new ResumableClient(cluster);
    setup.operator().endFaults();
    cluster.advance(Duration.ofSeconds(30));
    promise = new LeasingAheadHarmsNothing(cluster);
    workers =
        IntStream.range(0, 2)
            .mapToObj(i -> new LeaseRequest(QUEUE, List.of("run"), "w" + i, 1, null, 6))
            .map(template -> new PrefetchingWorker(cluster, template, promise))
            .toList();
  }

  void play() {
    NodeFaults faults = new NodeFaults(cluster);
    boolean hasNodeFaults = random.nextBoolean();
    promise.onLease(job -> {
      if (random.nextInt(6) == 0) {
        cluster.after(Duration.ofMillis(random.nextInt(40)), () -> disturb(job));
      }
    });
    for (int batch = 0; batch < BATCHES; batch++) {
      for (int i = 0; i < JOBS_PER_BATCH; i++) {
        String kind = random.nextInt(30) == 0 ? PrefetchingWorker.CRASHING : "job";
        create(kind + "-" + batch + "-" + i);
      }
      if (hasNodeFaults) {
        cluster.after(Duration.ofMillis(random.nextInt(2_000)), faults::step);
      }
      for (int i = 0; i < BATCH_INTERVAL.toMillis() / 20; i++) {
        cluster.after(Duration.ofMillis(20L * i), promise::catchUp);
      }
      cluster.advance(BATCH_INTERVAL);
    }
    promise.onLease(_ -> {});
    cluster.advance(Duration.ofSeconds(40));
    setup.awaitExecutions();
    promise.checkOutcomes(PrefetchingWorker.CRASHING);
  }

  private void create(String id) {
    client.ask(services -> services.jobs().create(draft(id, Duration.ZERO)));
  }

  private void postpone(JobId job) {
    JobDraft later = draft(job.value(), Duration.ofSeconds(30));
    client.ask(services -> services.jobs().replace(later, Precondition.none()));
  }

  private static JobDraft draft(String id, Duration delay) {
    return ResumableClient.draft(
        new JobValues()
            .set(JobSchema.ID, id)
            .set(JobSchema.DELAY, delay)
            .set(JobSchema.QUEUE, QUEUE)
            .set(JobSchema.HANDLER, "run")
            .set(JobSchema.HEARTBEAT_TIMEOUT, Duration.ofSeconds(5))
            .set(JobSchema.MAX_ATTEMPTS, 3L));
  }

  /// Interferes with a job that has just been leased.
  private void disturb(JobId job) {
    PrefetchingWorker worker = workers.get(random.nextInt(workers.size()));
    switch (random.nextInt(4)) {
      case 0 -> worker.kill();
      case 1 -> worker.freeze(Duration.ofMillis(random.nextInt(8_000)));
      default -> {}
    }
    if (random.nextInt(3) == 0
        && !job.value().startsWith(PrefetchingWorker.CRASHING)
        && postponed.add(job)) {
      postpone(job);
    }
    switch (isPausing ? 0 : random.nextInt(5)) {
      case 1 ->
          pause(
              _ -> true,
              services -> services.queues().pause(QUEUE, null),
              services -> services.queues().resume(QUEUE));
      case 2 ->
          pause(
              _ -> true,
              services -> services.deliveries().pause(null),
              services -> services.deliveries().resume());
      case 3 ->
          pause(
              job::equals,
              services -> services.pauses().pause(job, null, null, null, Precondition.none()),
              services -> resume(job, services));
      default -> {}
    }
  }

  private static void resume(JobId job, Services services) {
    if (services.jobs().job(job, Consistency.LINEARIZABLE).status() == JobStatus.PAUSED) {
      services.pauses().resume(job, null, null, Precondition.none());
    }
  }

  private void pause(Predicate<JobId> scope, Consumer<Services> pause, Consumer<Services> resume) {
    isPausing = true;
    SimulatedNode node = cluster.someNode();
    Runnable end =
        () -> {
          promise.resuming();
          client.insist(services -> done(resume, services), _ -> isPausing = false);
        };
    if (node.await(services -> done(pause, services)) == null) {
      // The pause may still be logged, so the resume must come later.
      cluster.after(Duration.ofSeconds(20), end);
    } else {
      respond(node, node.scheduler(), scope, end);
    }
  }

  /// Delays the response to a pause, as the web server does.
  private void respond(
      SimulatedNode node, SchedulerFactory.Running process, Predicate<JobId> scope, Runnable end) {
    if (!node.isRunning() || !node.scheduler().equals(process)) {
      end.run();
    } else if (process.services().deliveries().workerMayStartStoppedJob(NamespaceName.DEFAULT)) {
      cluster.after(Duration.ofMillis(5), () -> respond(node, process, scope, end));
    } else {
      promise.paused(scope);
      cluster.after(Duration.ofMillis(random.nextInt(9_000)), end);
    }
  }

  private static boolean done(Consumer<Services> request, Services services) {
    request.accept(services);
    return true;
  }
}
