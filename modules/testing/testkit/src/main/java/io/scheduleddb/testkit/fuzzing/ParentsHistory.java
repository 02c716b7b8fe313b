package io.scheduleddb.testkit.fuzzing;

import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.api.step.ResumableHandlers;
import io.scheduleddb.api.step.StoredStep;
import io.scheduleddb.testkit.promises.ParentsFollowControls;
import io.scheduleddb.testkit.simulation.SimulatedCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// A random history of parents that may hold one key, and that users pause, cancel and replace.
/// [ParentsFollowControls] must hold, and no loan of the key may end in a deadlock.
final class ParentsHistory {
  private static final String QUEUE = "work";
  private static final Precondition ANY = Precondition.none();
  private static final int STEPS = 30;
  private static final int PARENTS = 4;
  private static final int MAX_DEPTH = 2;

  /// More children than one log entry can cancel or hold.
  private static final int LARGE_GROUP = 150;

  private final HistorySetup setup;
  private final Random random;
  private final SimulatedCluster cluster;
  private final ResumableClient client;
  private final boolean calm;
  private final ParentsFollowControls promise;
  private final Map<JobId, JobValues> parents = new LinkedHashMap<>();
  private final Set<String> tokens = new HashSet<>();
  private int version;
  private boolean mayFanOut;

  ParentsHistory(HistorySetup setup) {
    this.setup = setup;
    random = setup.random;
    calm = random.nextBoolean();
    mayFanOut = random.nextInt(4) == 0;
    cluster = setup.start(calm ? 1 : 3, !calm, false);
    client = new ResumableClient(cluster);
    int limit = random.nextInt(4) == 0 ? 2 : 1;
    promise =
        new ParentsFollowControls(cluster, setup.conditions.isEmpty() ? limit : 0, setup.trace);
    if (calm) {
      cluster.randomFaults().end();
    }
    Queue queue =
        Queue.unlimited(QUEUE)
            .copy(it -> {
              it.keyConcurrency = limit;
              it.order = new Queue.Order(random.nextBoolean(), random.nextBoolean());
            });
    LeaseUsers.insist(
        cluster, new QueueCommand.PutQueue(setup.conditions.keySettings.drawBackoff(queue), true));
  }

  void play() {
    for (int i = 0; i < 3; i++) {
      LeaseRequest request =
          new LeaseRequest(QUEUE, ResumableHandlers.offered(List.of("run")), "w" + i, 1, null);
      var _ = new SimulatedWorker(cluster, request, false, this::begin);
    }
    NodeFaults faults = new NodeFaults(cluster);
    for (int i = 0; i < STEPS; i++) {
      act(new JobId("parent-" + random.nextInt(PARENTS)));
      if (!calm && random.nextInt(4) == 0) {
        faults.step();
      }
      cluster.advance(millis(2_500));
    }
    setup.operator().endFaults();
    cluster.advance(Duration.ofSeconds(40));
    setup.awaitExecutions();
    promise.catchUp();
  }

  private void act(JobId id) {
    int action = parents.containsKey(id) ? random.nextInt(8) : 0;
    Instant until = cluster.now().plus(millis(12_000)).plusSeconds(1);
    switch (action) {
      case 0, 1 -> put(id);
      case 2 -> client.ask(services -> services.jobs().cancel(id, null, ANY));
      case 3, 4, 5 -> client.ask(services -> services.pauses().pause(id, until, null, null, ANY));
      default -> {}
    }
  }

  /// Creates a parent, or schedules another execution of it with a new payload.
  private void put(JobId id) {
    JobValues job =
        parents.computeIfAbsent(
            id,
            _ ->
                job()
                    .set(JobSchema.ID, id.value())
                    .set(JobSchema.PRIORITY, (long) random.nextInt(10)));
    job.set(JobSchema.PAYLOAD, Integer.toString(++version * 10))
        .set(JobSchema.TIMESTAMP, cluster.now().plusMillis(version));
    JobDraft draft = ResumableClient.draft(job.copy());
    client.ask(services -> services.jobs().replace(draft, ANY));
  }

  private JobValues job() {
    return new JobValues()
        .set(JobSchema.QUEUE, QUEUE)
        .set(JobSchema.HANDLER, "run")
        .set(JobSchema.WORK_TIMEOUT, Duration.ofSeconds(5))
        .set(JobSchema.MAX_ATTEMPTS, 3L)
        .set(JobSchema.CONCURRENCY_KEY, random.nextInt(3) == 0 ? null : "key")
        .set(JobSchema.HOLD_KEY, Arrays.asList(false, true, null).get(random.nextInt(3)));
  }

  private void begin(GrantedLease lease) {
    if (tokens.add(lease.token())) {
      cluster.after(Duration.ZERO, () -> promise.received(lease));
      cluster.after(millis(600), () -> handle(lease));
    }
  }

  /// Stores the payload, whose last digit is the depth. Then sleeps, and waits for children.
  private void handle(GrantedLease lease) {
    String payload = Objects.requireNonNull(lease.payload());
    int depth = Integer.parseInt(payload) % 10;
    Set<String> done =
        Objects.requireNonNull(lease.steps()).steps().stream()
            .filter(StoredStep::isDone)
            .map(StoredStep::name)
            .collect(Collectors.toSet());
    if (depth == MAX_DEPTH || done.contains("group")) {
      client.report(lease, new LeaseReport.Complete(null));
      return;
    }
    client.report(lease, new LeaseReport.SaveStep(ParentsFollowControls.PAYLOAD_STEP, payload));
    if (random.nextInt(8) == 0) {
      client.report(
          lease, new LeaseReport.Fail("failed", random.nextInt(3) == 0, null, null, null));
      return;
    }
    if (random.nextInt(4) != 0) {
      createChildren(lease, depth + 1);
    }
    client.report(
        lease,
        done.contains("sleep") || random.nextBoolean()
            ? new LeaseReport.AwaitChildren(
                "group", random.nextBoolean() ? millis(8_000).plusSeconds(1) : null)
            : new LeaseReport.Sleep("sleep", millis(4_000), null));
  }

  private void createChildren(GrantedLease lease, int depth) {
    SequencedMap<String, JobDraft> drafts = new TreeMap<>();
    int count = mayFanOut ? LARGE_GROUP : 1 + random.nextInt(2);
    for (int i = 0; i < count; i++) {
      JobValues child =
          job()
              .set(JobSchema.DELAY, Duration.ZERO)
              .set(JobSchema.PAYLOAD, Integer.toString(mayFanOut ? MAX_DEPTH : depth));
      drafts.put(
          "k" + i,
          ResumableClient.draft(mayFanOut ? child.set(JobSchema.CONCURRENCY_KEY, null) : child));
    }
    mayFanOut = false;
    var _ = client.createChildren(lease, "group", drafts);
  }

  private Duration millis(int below) {
    return Duration.ofMillis(1 + random.nextInt(below));
  }
}
