package io.scheduleddb.testkit.fuzzing;

import io.scheduleddb.api.Invariant;
import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.delivery.RedeliveryOptions;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobFilter;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.log.HistoryCommand;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobInterval;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.api.service.Services;
import io.scheduleddb.api.step.ParentLink;
import io.scheduleddb.api.step.ResumableHandlers;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.testkit.promises.StepRecorder;
import io.scheduleddb.testkit.simulation.SimulatedCallSender;
import io.scheduleddb.testkit.simulation.SimulatedCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// A random history of handlers with steps, sleeps, events and children, which share a small queue
/// and a key. One worker doesn't support steps. Once the faults stop, every execution must end.
final class ResumableHistory {
  private static final String QUEUE = "work";
  private static final List<String> HANDLERS = List.of("run");
  private static final Precondition ANY = Precondition.none();
  private static final int STEPS = 40;
  private static final int LAST_PARENTS = 4;
  private static final int MAX_DRAIN_ROUNDS = 100;

  private final HistorySetup setup;
  private final Random random;
  private final SimulatedCluster cluster;
  private final boolean calm;
  private final StepRecorder recorder;
  private final Map<JobId, JobValues> parents = new HashMap<>();
  private final List<JobId> jobs = new ArrayList<>();
  private final Set<String> tokens = new HashSet<>();
  private boolean reliable;

  ResumableHistory(HistorySetup setup) {
    this.setup = setup;
    random = setup.random;
    calm = random.nextBoolean();
    reliable = setup.conditions.onceIn(2);
    cluster = setup.start(calm ? 1 : 3, !calm, false);
    recorder = new StepRecorder(cluster, setup.trace);
    cluster.receiver =
        (_, _) ->
            new SimulatedCallSender.Response(
                random.nextInt(4) == 0 ? 500 : 200, Duration.ofMillis(random.nextInt(900)));
  }

  /// Returns a job without a schedule, for a [ResumableHandler] at this depth.
  static JobValues job(int depth, Random random) {
    return new JobValues()
        .set(JobSchema.QUEUE, QUEUE)
        .set(JobSchema.HANDLER, HANDLERS.getFirst())
        .set(JobSchema.PAYLOAD, Integer.toString(depth))
        .set(JobSchema.WORK_TIMEOUT, Duration.ofSeconds(5))
        .set(JobSchema.MAX_ATTEMPTS, 1L + random.nextInt(3))
        .set(JobSchema.CONCURRENCY_KEY, random.nextBoolean() ? "shared" : null)
        .set(JobSchema.MISFIRE_MAX_AGE, random.nextBoolean() ? Duration.ofSeconds(10) : null);
  }

  /// Returns the factor by which waits are stretched, so that they outlast `keep_completed`.
  static int pace(Conditions conditions) {
    return conditions.has(Conditions.Condition.RETENTION) ? 4 : 1;
  }

  void play() {
    if (calm) {
      cluster.randomFaults().end();
    }
    LeaseUsers.insist(cluster, new QueueCommand.PutQueue(settings(), true));
    for (int i = 0; i < 4; i++) {
      var _ =
          new SimulatedWorker(
              cluster,
              new LeaseRequest(
                  QUEUE, i == 0 ? HANDLERS : ResumableHandlers.offered(HANDLERS), "w" + i, 1, null),
              false,
              this::begin);
    }
    NodeFaults faults = new NodeFaults(cluster);
    for (int i = 0; i < STEPS; i++) {
      if (i < 3 || random.nextInt(12) == 0) {
        create();
      } else {
        act(jobs.get(random.nextInt(jobs.size())));
      }
      sendEvents();
      if (setup.conditions.has(Conditions.Condition.RETENTION)) {
        cancelAcrossDeletedJob();
      }
      if (!calm && random.nextInt(3) == 0) {
        faults.step();
      }
      cluster.advance(
          Duration.ofMillis(1 + random.nextInt(3_000)).multipliedBy(pace(setup.conditions)));
    }
    if (!setup.conditions.isEmpty()) {
      createLastParents();
    }
    setup.operator().endFaults();
    // A handler that fails at random would end a deadlock with its children.
    reliable = !setup.conditions.isEmpty();
    drain();
    Instant end = cluster.now().plus(Duration.ofDays(1));
    LeaseUsers.insist(cluster, new HistoryCommand.PurgeHistory(end, end, 100_000, null));
    recorder.checkPurged();
    LeftoverCheck.checkEqual(cluster);
  }

  /// Returns the queue's settings. Shared keys matter most under the default limit of one per key.
  private Queue settings() {
    return setup.conditions.has(Conditions.Condition.KEYS)
        ? Queue.unlimited(QUEUE)
        : setup.conditions.keySettings.draw(QueueOrderHistory.settings(QUEUE, random));
  }

  /// Fills the namespace with parents. Only work that is open when the faults end can show a
  /// deadlock.
  private void createLastParents() {
    int stored = recorder.store().jobs(JobFilter.ALL, 0, Integer.MAX_VALUE).size();
    int limit = stored + LAST_PARENTS;
    setup.operator().limitJobs(limit);
    for (int i = 0; i < LAST_PARENTS; i++) {
      create();
    }
    // Children may exceed the quota by 200 unless it is below 10, so lower it now.
    cluster.advance(Duration.ofMillis(50));
    setup.operator().limitJobs(Math.min(limit, 7));
  }

  private void drain() {
    // A node that is down returns within 20 seconds, and a pause ends soon afterward.
    cluster.advance(Duration.ofSeconds(40));
    for (int round = 0; round < MAX_DRAIN_ROUNDS && hasEntries(); round++) {
      cluster.advance(Duration.ofSeconds(5));
      setup.awaitExecutions();
    }
    Invariant.check(!hasEntries(), "every bounded schedule ends", parents.keySet());
  }

  private boolean hasEntries() {
    JobStore.Reader store = recorder.store();
    return store.slots(Long.MIN_VALUE, Long.MAX_VALUE, 3).stream()
        .anyMatch(load -> !store.due(load.slot(), null, 1, Long.MAX_VALUE).isEmpty());
  }

  private void begin(GrantedLease lease) {
    if (tokens.add(lease.token())) {
      recorder.received(lease);
      new ResumableHandler(cluster, setup.conditions, reliable, lease, jobs::add, recorder)
          .proceed();
    }
  }

  private void create() {
    JobId id = new JobId("parent-" + random.nextInt(1 << 30));
    JobValues job =
        job(0, random)
            .set(JobSchema.ID, id.value())
            .set(JobSchema.OVERLAP_POLICY, pick(Policies.Overlap.values()));
    if (random.nextBoolean()) {
      job.set(JobSchema.TIMESTAMP, cluster.now());
    } else {
      job.set(JobSchema.INTERVAL, new JobInterval.Exact(Duration.ofSeconds(12)))
          .set(JobSchema.ANCHOR, cluster.now().plusSeconds(1))
          .set(JobSchema.MAX_OCCURRENCES, 3L);
    }
    parents.put(id, job);
    jobs.add(id);
    put(job);
  }

  private void put(JobValues job) {
    JobDraft draft =
        new JobDraft(setup.conditions.place(job.copy()), null, null, NamespaceName.DEFAULT);
    ask(services -> services.jobs().replace(draft, ANY));
  }

  /// Deletes a finished child whose own child is open, and then cancels the execution above both.
  /// Random actions rarely do that.
  private void cancelAcrossDeletedJob() {
    JobStore.Reader store = recorder.store();
    for (JobId id : jobs) {
      Job job = store.job(id);
      Job parent = job == null || job.status().isFinal() ? null : parentOf(job);
      Job root = parent == null || !parent.status().isFinal() ? null : parentOf(parent);
      if (parent != null && root != null && !root.status().isFinal()) {
        ask(services -> {
          services.jobs().delete(parent.id(), ANY);
          return parent.id();
        });
        ask(services -> services.jobs().cancel(root.id(), null, ANY));
        return;
      }
    }
  }

  private @Nullable Job parentOf(Job job) {
    String execution = job.spec().labels().get(ParentLink.LABEL);
    return execution == null
        ? null
        : recorder.store().job(new JobId(execution.substring(0, execution.lastIndexOf('@'))));
  }

  /// Sends events to open executions, which may wait for them now, later or never.
  private void sendEvents() {
    for (int i = 0; i < 3; i++) {
      JobId id = jobs.get(random.nextInt(jobs.size()));
      Job job = recorder.store().job(id);
      String name = "event" + random.nextInt(3);
      String value = Integer.toString(random.nextInt());
      List<SlotEntry> open = job == null ? List.of() : recorder.store().entries(job.number());
      if (!open.isEmpty()) {
        ask(services ->
            services.steps().sendEvent(id, open.getFirst().due(), name, value, null, ANY));
      }
    }
  }

  private void act(JobId id) {
    JobStore.Reader store = recorder.store();
    Job job = store.job(id);
    if (job == null) {
      return;
    }
    Instant open =
        store.entries(job.number()).stream().map(SlotEntry::due).findFirst().orElse(Instant.EPOCH);
    Instant latest =
        store.executions(job.number(), null, 1).stream()
            .map(Execution::due)
            .findFirst()
            .orElse(open);
    RedeliveryOptions options =
        new RedeliveryOptions(null, false, false, pick(RedeliveryOptions.Steps.values()));
    Instant soon = cluster.now().plusSeconds(8);
    switch (random.nextInt(24)) {
      case 0 -> ask(services -> services.jobs().cancel(id, null, ANY));
      case 1 ->
          ask(services -> {
            services.jobs().delete(id, ANY);
            return id;
          });
      case 2, 3 -> ask(services -> services.executions().cancel(id, open, null, ANY));
      case 4 -> ask(services -> services.pauses().pause(id, soon, null, null, ANY));
      case 5 -> ask(services -> services.pauses().pause(id, soon, null, true, null, ANY));
      case 6 -> ask(services -> services.deliveries().retryNow(id, null, ANY));
      case 7 -> ask(services -> DeliveryActions.retryNow(services, id, List.of(open)));
      case 8 -> ask(services -> services.jobs().trigger(id, null, null, null, ANY));
      case 9 -> ask(services -> services.queues().put(settings(), null));
      case 10, 11, 12, 13 -> {
        JobValues values = parents.get(id);
        if (values != null) {
          put(values.set(JobSchema.CONCURRENCY_KEY, random.nextBoolean() ? "shared" : null));
        }
      }
      default -> ask(services -> services.redeliveries().redeliver(id, latest, options, null, ANY));
    }
  }

  private <T> T pick(T[] values) {
    return values[random.nextInt(values.length)];
  }

  private void ask(Function<Services, Object> request) {
    cluster.after(Duration.ZERO, () -> cluster.someNode().await(request));
  }
}
