package io.scheduleddb.testkit.fuzzing;

import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobNotifications;
import io.scheduleddb.api.job.KeyOverrides;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.log.NamespaceCommand;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.namespace.Quota;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.api.service.Services;
import io.scheduleddb.testkit.promises.OrderRecorder;
import io.scheduleddb.testkit.simulation.SimulatedCallSender;
import io.scheduleddb.testkit.simulation.SimulatedCluster;
import io.scheduleddb.testkit.simulation.SimulatedNode;
import io.scheduleddb.testkit.simulation.SimulationObserver;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A random history of backlogs in queues whose order and limits change. Handlers report rate
/// limits, and in every other history the queues compete for the quota of their namespace.
final class QueueOrderHistory implements SimulationObserver {
  private static final String CALLS = LeaseUsers.TEAM.qualify("calls");
  private static final List<String> QUEUES =
      Stream.concat(LeaseUsers.QUEUES.stream(), Stream.of(CALLS)).toList();
  private static final List<String> HANDLERS = List.of("sync", "mail");
  private static final int STEPS = 24;
  private static final int MAX_DRAIN_ROUNDS = 300;

  private final HistorySetup setup;
  private final Random random;
  private final SimulatedCluster cluster;
  private final boolean calm;
  private final OrderRecorder recorder;
  private final List<SimulatedWorker> workers = new ArrayList<>();
  private int jobs;

  QueueOrderHistory(HistorySetup setup) {
    this.setup = setup;
    random = setup.random;
    calm = random.nextBoolean();
    cluster = setup.start(calm ? 1 : 3, !calm, false);
    recorder = new OrderRecorder(cluster, setup.trace);
    cluster.observer = this;
    cluster.receiver =
        (_, _) -> new SimulatedCallSender.Response(random.nextInt(6) == 0 ? 500 : 200, millis(600));
    cluster.nodes().forEach(this::listen);
  }

  /// Returns random settings for a queue.
  static Queue settings(String name, Random random) {
    boolean fair = random.nextInt(3) > 0;
    return new Queue(
        name,
        rate(random),
        random.nextInt(4),
        fair && random.nextInt(3) > 1 ? 0 : 1 + random.nextInt(3),
        false,
        null,
        null,
        JobNotifications.NONE,
        null,
        new Queue.Order(fair, random.nextBoolean()),
        rate(random),
        null,
        Queue.KeyBackoff.BY_LIMIT,
        KeyOverrides.NONE);
  }

  private Queue withKeys(Queue queue) {
    return setup.conditions.keySettings.draw(queue);
  }

  private static Queue.@Nullable Rate rate(Random random) {
    return random.nextInt(3) == 0
        ? new Queue.Rate(2 + random.nextInt(6), Duration.ofSeconds(4), random.nextInt(4))
        : null;
  }

  void play() {
    if (calm) {
      cluster.randomFaults().end();
    }
    LeaseUsers.insist(
        cluster,
        new NamespaceCommand.PutNamespace(
            LeaseUsers.TEAM, new Quota(0, null, null, random.nextInt(2))));
    QUEUES.forEach(name ->
        LeaseUsers.insist(
            cluster, new QueueCommand.PutQueue(withKeys(settings(name, random)), true)));
    for (int i = 0; i < 4; i++) {
      LeaseRequest template = new LeaseRequest(QUEUES.get(i % 2), HANDLERS, "w" + i, 1, null);
      workers.add(new SimulatedWorker(cluster, template, calm, this::begin));
    }
    NodeFaults faults = new NodeFaults(cluster);
    for (int i = 0; i < STEPS; i++) {
      act();
      if (!calm && random.nextInt(3) == 0) {
        faults.step();
      }
      cluster.advance(millis(1_500));
    }
    setup.operator().endFaults();
    // A node that is down returns within 20 seconds.
    for (int round = 0; round < MAX_DRAIN_ROUNDS && (round < 5 || !recorder.isIdle()); round++) {
      cluster.advance(Duration.ofSeconds(5));
    }
    recorder.finish();
    LeftoverCheck.checkEqual(cluster);
  }

  private void act() {
    String queue = QUEUES.get(random.nextInt(QUEUES.size()));
    switch (random.nextInt(14)) {
      case 0 -> ask(services -> services.queues().put(withKeys(settings(queue, random)), null));
      case 1 -> ask(services -> services.queues().put(Queue.unlimited(queue), null));
      case 2 -> ask(services -> services.queues().resume(queue));
      case 3 ->
          ask(services ->
              services.jobs().cancel(id(random.nextInt(jobs + 1)), null, Precondition.none()));
      case 4 -> overtakeUnqueued(QUEUES.getFirst());
      case 5, 6 ->
          ask(services -> services.queues().put(withKeys(services.queues().settings(queue)), null));
      default -> {
        String key = random.nextInt(4) == 0 ? null : "k" + random.nextInt(3);
        long priority = random.nextInt(3) == 0 ? random.nextInt(10) : 5;
        for (int left = random.nextInt(5); left >= 0; left--) {
          JobDraft draft = draft(queue, key, priority);
          ask(services -> services.jobs().create(draft));
        }
      }
    }
  }

  /// A takeover keeps a call from being queued, while jobs with its key and higher priorities are.
  /// The call is then missed, because the promises expect one kind of job in a queue.
  private void overtakeUnqueued(String queue) {
    SimulatedNode elected = cluster.someNode();
    if (calm || !elected.isReachable() || cluster.leader() == null) {
      return;
    }
    Queue strict =
        Queue.unlimited(queue)
            .copy(it -> {
              it.order = new Queue.Order(true, true);
              it.keyConcurrency = 0;
            });
    ask(services -> services.queues().put(strict, null));
    cluster.advance(Duration.ofMillis(200));
    cluster.elect(elected);
    JobValues call =
        draft(CALLS, "k0", 0)
            .values()
            .copy()
            .set(JobSchema.QUEUE, queue)
            .set(JobSchema.DELAY, null)
            .set(JobSchema.TIMESTAMP, cluster.now().minusSeconds(60))
            .set(JobSchema.MISFIRE_POLICY, Misfire.SKIP);
    for (JobDraft draft :
        List.of(
            new JobDraft(call, null, null, LeaseUsers.TEAM),
            draft(queue, "k0", 9),
            draft(queue, null, 1))) {
      cluster.advance(Duration.ofMillis(300));
      ask(services -> services.jobs().create(draft));
    }
  }

  private JobDraft draft(String queue, @Nullable String key, long priority) {
    JobValues job =
        new JobValues()
            .set(JobSchema.ID, id(jobs++).value())
            .set(JobSchema.DELAY, Duration.ZERO)
            .set(JobSchema.QUEUE, queue)
            .set(JobSchema.CONCURRENCY_KEY, key)
            .set(JobSchema.PRIORITY, priority)
            .set(JobSchema.MAX_ATTEMPTS, 1L + random.nextInt(3));
    if (queue.equals(CALLS)) {
      job.set(JobSchema.WEBHOOK_URL, "http://calls.test/");
    } else {
      // Jobs without a key have a turn for each handler, which the promises don't expect.
      job.set(JobSchema.HANDLER, HANDLERS.get(key == null ? 0 : jobs % HANDLERS.size()))
          .set(JobSchema.WORK_TIMEOUT, Duration.ofSeconds(4));
    }
    return new JobDraft(setup.conditions.place(job), null, null, LeaseUsers.TEAM);
  }

  private static JobId id(int index) {
    return new JobId(LeaseUsers.TEAM.qualify("job-" + index));
  }

  private void begin(GrantedLease lease) {
    LeaseReport.Action action =
        switch (random.nextInt(10)) {
          case 0 ->
              new LeaseReport.Fail(
                  "limited", false, millis(3_000), null, null, false, true, random.nextInt(4) == 0);
          case 1 -> new LeaseReport.Fail("failed", false, null, null, null);
          case 2 -> new LeaseReport.Release(millis(500), null);
          default -> new LeaseReport.Complete(null);
        };
    cluster.after(
        millis(600),
        () ->
            cluster
                .someNode()
                .await(services ->
                    services.leases().report(List.of(new LeaseReport(lease.token(), action)))));
  }

  private void ask(Function<Services, Object> request) {
    SimulatedNode node = cluster.someNode();
    if (node.isRunning() && !node.isFrozen()) {
      var _ = node.ask(request);
    }
  }

  private Duration millis(int below) {
    return Duration.ofMillis(1 + random.nextInt(below));
  }

  private void listen(SimulatedNode node) {
    node.scheduler().services().leases().onWork(queue -> workers.forEach(it -> it.signal(queue)));
  }

  @Override
  public void happened(SimulatedNode node, String what) {
    if (what.equals("boots")) {
      listen(node);
    }
  }
}
