package io.scheduleddb.testkit.fuzzing;

import static io.scheduleddb.api.delivery.ExecutionState.Untimed.QUEUED;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.DeliveryState;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobFilter;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.log.Headroom;
import io.scheduleddb.api.log.NamespaceCommand;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.namespace.Namespace;
import io.scheduleddb.api.namespace.Quota;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.testkit.fuzzing.Conditions.Condition;
import io.scheduleddb.testkit.promises.HeldRetriesNeverStart;
import io.scheduleddb.testkit.promises.StoppedCallsNeverStart;
import io.scheduleddb.testkit.promises.StorageHoldsAreSafe;
import io.scheduleddb.testkit.simulation.SimulatedCluster;
import io.scheduleddb.testkit.simulation.SimulatedNode;
import io.scheduleddb.testkit.simulation.SimulationTrace;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;

/// Applies the [Conditions] to the queues and namespaces of whatever jobs a history has stored, and
/// ends the faults and its own pauses at the history's request.
final class RandomOperator {
  /// The shortest `keep_completed` that the API accepts.
  private static final Duration KEEP_COMPLETED = Duration.ofMinutes(1);

  /// How long the operator leaves its quotas in place after the faults, and watches for its pauses.
  private static final Duration GRACE = Duration.ofSeconds(45);

  /// How long an execution is queued before it counts as stuck.
  private static final Duration STUCK = Duration.ofSeconds(20);

  private static final long HEADROOM_BYTES = 32 << 20;

  private final SimulatedCluster cluster;
  private final Conditions conditions;
  private final Random random;
  private final StorageHoldsAreSafe holds;
  private final Set<String> pausedQueues = new LinkedHashSet<>();
  private final Set<NamespaceName> limited = new LinkedHashSet<>();
  private Map<SlotEntry, Instant> queuedSince = Map.of();
  private boolean pausedDeliveries;
  private Instant faultsEndedAt = Instant.MAX;

  RandomOperator(SimulatedCluster cluster, Conditions conditions, SimulationTrace trace) {
    this.cluster = cluster;
    this.conditions = conditions;
    this.random = conditions.random;
    this.holds = new StorageHoldsAreSafe(cluster);
    cluster.checkers =
        List.of(holds, new StoppedCallsNeverStart(cluster), new HeldRetriesNeverStart(cluster));
    if (!conditions.isEmpty()) {
      trace.note(cluster.now(), "conditions", conditions);
      scheduleStep();
    }
  }

  /// Stops the background faults, reconnects all nodes, and starts no further pause.
  void endFaults() {
    faultsEndedAt = cluster.now();
    cluster.randomFaults().end();
    holds.setHeadroom(Headroom.UNUSED);
    cluster.nodes().forEach(SimulatedNode::heal);
  }

  /// If there are quotas, lets the default namespace hold `jobs` and at most two more.
  void limitJobs(int jobs) {
    if (conditions.has(Condition.QUOTAS)) {
      Quota quota = new Quota((long) jobs + random.nextInt(3), null, null, 0);
      LeaseUsers.insist(cluster, new NamespaceCommand.PutNamespace(NamespaceName.DEFAULT, quota));
      limited.add(NamespaceName.DEFAULT);
    }
  }

  private void scheduleStep() {
    cluster.after(Duration.ofMillis(1 + random.nextInt(4_000)), this::step);
  }

  private void step() {
    SimulatedNode leader = cluster.leader();
    boolean hasEnded = !cluster.now().isBefore(faultsEndedAt);
    if (leader != null && leader.isReachable() && cluster.leads(leader)) {
      if (hasEnded || random.nextBoolean()) {
        resume(leader);
      }
      if (hasEnded) {
        makeRoom(leader);
      } else {
        disturb(leader);
      }
    }
    // A command that was sent before the end can still take effect.
    if (!hasEnded || isWithin(GRACE, faultsEndedAt) || !limited.isEmpty()) {
      scheduleStep();
    }
  }

  private void disturb(SimulatedNode leader) {
    if (conditions.has(Condition.STORAGE_PRESSURE)) {
      cluster.diskPressure = random.nextInt(4) > 0;
    }
    if (conditions.has(Condition.HEADROOM)
        && random.nextInt(cluster.headroom.isInUse() ? 4 : 6) == 0) {
      holds.setHeadroom(
          cluster.headroom.isInUse() && random.nextBoolean()
              ? Headroom.UNUSED
              : new Headroom(HEADROOM_BYTES, random.nextLong(HEADROOM_BYTES)));
    }
    List<Job> jobs = jobs(leader.reader());
    if (jobs.isEmpty()) {
      return;
    }
    Job job = jobs.get(random.nextInt(jobs.size()));
    if (conditions.has(Condition.QUOTAS) && (limited.isEmpty() || random.nextInt(25) == 0)) {
      limit(job.id().namespace(), leader);
    }
    boolean isInQueue = job.spec().placement().isNamed();
    if (isInQueue) {
      configure(job.spec().placement().name(), leader);
    }
    if (conditions.has(Condition.PAUSES) && random.nextInt(6) == 0) {
      if (isInQueue && random.nextBoolean()) {
        String queue = job.spec().placement().name();
        pausedQueues.add(queue);
        leader.ask(services -> services.queues().pause(queue, null));
      } else {
        pausedDeliveries = true;
        leader.ask(services -> services.deliveries().pause(null));
      }
    }
  }

  /// Leaves a namespace little room. Its limits on calls stay if it has any.
  private void limit(NamespaceName name, SimulatedNode leader) {
    JobStore.Reader store = leader.reader();
    Quota before = quota(name, store);
    long count = jobs(store).stream().filter(job -> job.id().namespace().equals(name)).count();
    boolean limitsJobs = random.nextInt(3) > 0;
    Quota quota =
        new Quota(
            limitsJobs ? count + 1 + random.nextInt(5) : 0,
            random.nextInt(4) == 0 ? rate() : before.createRate(),
            before.callRate(),
            before.limitsCalls() ? before.concurrency() : random.nextInt(4),
            limitsJobs ? 0 : store.namespaces().usage(name).total() + 1 + random.nextInt(8_000));
    limited.add(name);
    var _ = leader.submit(new NamespaceCommand.PutNamespace(name, quota));
  }

  /// Adds the order and the retention to a queue that lacks them.
  private void configure(String name, SimulatedNode leader) {
    Queue before =
        Objects.requireNonNullElse(leader.reader().queues().queue(name), Queue.unlimited(name));
    Queue after =
        before.copy(it -> {
          if (conditions.has(Condition.QUEUE_ORDER) && !before.reorders()) {
            it.order = new Queue.Order(random.nextBoolean(), random.nextBoolean());
            it.keyRate = random.nextInt(3) == 0 ? rate() : null;
          }
          if (conditions.has(Condition.RETENTION) && before.keepCompleted() == null) {
            it.keepCompleted = KEEP_COMPLETED;
          }
        });
    if (after.reorders() && !before.reorders()) {
      after = conditions.keySettings.drawBackoff(after);
    }
    if (!after.equals(before)) {
      var _ = leader.submit(new QueueCommand.PutQueue(after, true));
    }
  }

  private Queue.Rate rate() {
    return new Queue.Rate(4 + random.nextInt(8), Duration.ofSeconds(2));
  }

  private void resume(SimulatedNode leader) {
    if (pausedDeliveries && leader.reader().deliveryState() instanceof DeliveryState.Paused) {
      leader.ask(services -> services.deliveries().resume());
    }
    for (String name : pausedQueues) {
      Queue queue = leader.reader().queues().queue(name);
      if (queue != null && queue.paused()) {
        leader.ask(services -> services.queues().resume(name));
      }
    }
  }

  /// Removes the limits on storage, because failures stay in the history for longer than a
  /// simulation lasts. That would also end a deadlock between a parent that waits for room and the
  /// executions that wait for its key, so it happens only while no execution is stuck in a queue.
  private void makeRoom(SimulatedNode leader) {
    JobStore.Reader store = leader.reader();
    Map<SlotEntry, Instant> queued = new HashMap<>();
    jobs(store).stream()
        .flatMap(job -> store.entries(job.number()).stream())
        .filter(entry -> entry.state() == QUEUED)
        .forEach(entry -> queued.put(entry, queuedSince.getOrDefault(entry, cluster.now())));
    queuedSince = queued;
    if (isWithin(GRACE, faultsEndedAt)
        || !queued.values().stream().allMatch(since -> isWithin(STUCK, since))) {
      return;
    }
    limited.removeIf(name -> quota(name, store).maxJobs() + quota(name, store).maxBytes() == 0);
    for (NamespaceName name : limited) {
      Quota before = quota(name, store);
      Quota quota = new Quota(0, before.createRate(), before.callRate(), before.concurrency());
      var _ = leader.submit(new NamespaceCommand.PutNamespace(name, quota));
    }
  }

  private boolean isWithin(Duration span, Instant since) {
    return cluster.now().isBefore(since.plus(span));
  }

  private static Quota quota(NamespaceName name, JobStore.Reader store) {
    Namespace namespace = store.namespaces().namespace(name);
    return namespace == null ? Quota.NONE : namespace.quota();
  }

  private static List<Job> jobs(JobStore.Reader store) {
    return store.jobs(JobFilter.ALL, 0, Integer.MAX_VALUE);
  }
}
