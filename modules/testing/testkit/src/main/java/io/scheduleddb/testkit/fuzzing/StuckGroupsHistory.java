package io.scheduleddb.testkit.fuzzing;

import io.scheduleddb.api.Invariant;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.api.step.ResumableHandlers;
import io.scheduleddb.api.step.StoredStep;
import io.scheduleddb.testkit.promises.OnlyStuckGroupsTimeOut;
import io.scheduleddb.testkit.simulation.SimulatedCluster;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.SequencedMap;
import java.util.TreeMap;

/// A history of two days, in which groups with the default timeout have random children that are
/// active, limited or stuck for hours, while nodes fail. [OnlyStuckGroupsTimeOut] must hold.
final class StuckGroupsHistory {
  private static final String QUEUE = "work";
  private static final String GROUP = "group";
  private static final int PARENTS = 6;
  private static final int MAX_HOURS = 27;

  /// The nodes are frozen between polls, because idle hours are expensive to simulate. A deadline
  /// that is handled five minutes late would count as an outage.
  private static final Duration FROZEN = Duration.ofMinutes(4);

  /// What a child does.
  private enum Role {
    /// It is due after its time, and no worker has its handler.
    ORPHAN,
    /// Its queue is paused for its time, and has no worker.
    PAUSED_ORPHAN,
    SLEEPER,
    /// It fails once, and its time is its backoff.
    RETRIER,
    /// It needs the key of a job that sleeps for its time.
    KEY_WAITER
  }

  /// @param key identifies it among all children, and names its own queue or concurrency key
  private record Child(String key, Role role, Duration time) {}

  private final HistorySetup setup;
  private final Random random;
  private final SimulatedCluster cluster;
  private final ResumableClient client;
  private final OnlyStuckGroupsTimeOut promise;
  private final Map<String, SequencedMap<String, JobDraft>> groups = new LinkedHashMap<>();
  private final Map<String, Child> children = new HashMap<>();

  StuckGroupsHistory(HistorySetup setup) {
    this.setup = setup;
    random = setup.random;
    cluster = setup.start(random.nextBoolean() ? 1 : 3, true, false);
    client = new ResumableClient(cluster);
    // The expected times rest on requests that succeed, so only whole nodes fail, and only later.
    setup.operator().endFaults();
    cluster.advance(Duration.ofSeconds(10));
    promise = new OnlyStuckGroupsTimeOut(cluster.now());
  }

  void play() {
    for (int i = 0; i < PARENTS; i++) {
      planParent("parent-" + i);
    }
    List<String> ring = List.of("ring-0", "ring-1", "ring-2").subList(0, 2 + random.nextInt(2));
    planDeadlock(ring);
    // The holders get their keys before any child exists.
    cluster.advance(Duration.ofSeconds(5));
    cluster.after(Duration.ZERO, this::work);
    cluster.advance(Duration.ofMinutes(1));
    NodeFaults faults = new NodeFaults(cluster);
    while (!promise.isOver(cluster.now())) {
      cluster.nodes().forEach(node -> node.freeze(FROZEN));
      cluster.advance(FROZEN.plusSeconds(2));
      cluster.after(Duration.ZERO, this::work);
      cluster.advance(Duration.ofSeconds(6));
      if (random.nextInt(20) == 0) {
        faults.step();
        cluster.advance(Duration.ofSeconds(25));
      }
    }
  }

  private void planParent(String id) {
    SequencedMap<String, JobDraft> drafts = new TreeMap<>();
    Duration active = Duration.ZERO;
    boolean isStuck = false;
    for (int i = random.nextInt(3); i >= 0; i--) {
      Role role = Role.values()[random.nextInt(Role.values().length)];
      Duration time = Duration.ofHours(random.nextBoolean() ? MAX_HOURS : 1 + random.nextInt(20));
      Child child = new Child(id + "-" + i, role, time);
      children.put(child.key(), child);
      drafts.put(child.key(), ResumableClient.draft(prepare(child)));
      active = time.compareTo(active) > 0 ? time : active;
      isStuck |= role == Role.ORPHAN || role == Role.PAUSED_ORPHAN;
    }
    groups.put(id, drafts);
    promise.expect(id, active, isStuck);
    create(job(id).set(JobSchema.ID, id));
  }

  /// Sets up what a child will wait for, and returns its definition.
  private JobValues prepare(Child child) {
    JobValues job = job(child.key());
    return switch (child.role()) {
      case ORPHAN -> job.set(JobSchema.HANDLER, "missing").set(JobSchema.DELAY, child.time());
      case PAUSED_ORPHAN -> {
        LeaseUsers.insist(cluster, new QueueCommand.PauseQueue(child.key(), true, null));
        cluster.after(child.time(), () -> resumeQueue(child.key()));
        yield job.set(JobSchema.QUEUE, child.key());
      }
      case SLEEPER -> job;
      case RETRIER ->
          job.set(JobSchema.INITIAL_BACKOFF, Duration.ofSeconds(1))
              .set(JobSchema.MAX_AGE, Duration.ofDays(3));
      case KEY_WAITER -> {
        String holder = "holder-" + child.key();
        children.put(holder, new Child(holder, Role.SLEEPER, child.time()));
        create(holding(holder, child.key()));
        yield job.set(JobSchema.CONCURRENCY_KEY, child.key());
      }
    };
  }

  /// Repeats the request until it succeeds, because a node may be down.
  private void resumeQueue(String queue) {
    if (cluster.someNode().await(services -> services.queues().resume(queue)) == null) {
      cluster.after(Duration.ofSeconds(5), () -> resumeQueue(queue));
    }
  }

  /// Plans parents that each hold a key, and have a child that needs the next one's key.
  private void planDeadlock(List<String> ring) {
    for (int i = 0; i < ring.size(); i++) {
      JobValues child = job("leaf").set(JobSchema.CONCURRENCY_KEY, ring.get((i + 1) % ring.size()));
      groups.put(ring.get(i), new TreeMap<>(Map.of("leaf", ResumableClient.draft(child))));
      create(holding(ring.get(i), ring.get(i)));
    }
    promise.expectDeadlock(ring);
  }

  private static JobValues holding(String id, String key) {
    return job(id).set(JobSchema.ID, id).set(JobSchema.CONCURRENCY_KEY, key);
  }

  private static JobValues job(String name) {
    return new JobValues()
        .set(JobSchema.DELAY, Duration.ZERO)
        .set(JobSchema.QUEUE, QUEUE)
        .set(JobSchema.HANDLER, "run")
        .set(JobSchema.PAYLOAD, '"' + name + '"');
  }

  private void create(JobValues job) {
    client.ask(services -> services.jobs().create(ResumableClient.draft(job)));
    cluster.advance(Duration.ofSeconds(1));
  }

  /// Runs all that is ready, and looks again shortly if there was any.
  private void work() {
    LeaseRequest request =
        new LeaseRequest(QUEUE, ResumableHandlers.offered(List.of("run")), "w", 100, null);
    List<GrantedLease> leases =
        cluster.someNode().await(services -> services.leases().lease(request));
    if (leases != null && !leases.isEmpty()) {
      leases.forEach(lease -> client.report(lease, handle(lease)));
      cluster.after(Duration.ofSeconds(2), this::work);
    }
  }

  private LeaseReport.Action handle(GrantedLease lease) {
    String name = Objects.requireNonNull(lease.payload()).replace("\"", "");
    SequencedMap<String, JobDraft> drafts = groups.get(name);
    StoredStep group = ResumableClient.done(lease, GROUP);
    Child child = children.get(name);
    if (group != null) {
      setup.trace.note(cluster.now(), name, group);
      promise.ended(name, group);
    } else if (drafts != null) {
      Invariant.check(client.createChildren(lease, GROUP, drafts), "children are created", name);
      return new LeaseReport.AwaitChildren(GROUP, null);
    } else if (child != null && child.role() == Role.RETRIER && lease.attempt() == 1) {
      return new LeaseReport.Fail("failed", false, child.time(), null, null);
    } else if (child != null
        && child.role() == Role.SLEEPER
        && ResumableClient.done(lease, "sleep") == null) {
      return new LeaseReport.Sleep("sleep", child.time(), null);
    }
    return new LeaseReport.Complete(null);
  }
}
