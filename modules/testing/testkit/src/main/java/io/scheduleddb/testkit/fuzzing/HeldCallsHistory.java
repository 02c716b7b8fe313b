package io.scheduleddb.testkit.fuzzing;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.log.CredentialCommand;
import io.scheduleddb.api.log.NamespaceCommand;
import io.scheduleddb.api.namespace.Quota;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.testkit.promises.HeldCallsWait;
import io.scheduleddb.testkit.simulation.SchedulerFactory;
import io.scheduleddb.testkit.simulation.SimulatedCallSender;
import io.scheduleddb.testkit.simulation.SimulatedCipher;
import io.scheduleddb.testkit.simulation.SimulatedCluster;
import io.scheduleddb.testkit.simulation.SimulatedNode;
import io.scheduleddb.testkit.simulation.SimulationTrace;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.Random;

/// A random history in which the calls of one namespace are held back while nodes fail. They are
/// held either because the nodes lack the key to decrypt the namespace's secret, or because the
/// namespace has a very low call rate. Another namespace calls the same hosts, and must not be
/// affected.
final class HeldCallsHistory {
  private static final int STEPS = 20;
  private static final NamespaceName HELD = new NamespaceName("held");
  private static final String SECRET = "token";

  /// Long enough to deliver every job at the lowest catch-up rate, one call per second.
  private static final Duration DRAIN_TIME = Duration.ofSeconds(120);

  /// The minimum size of the dispatcher's buffer. Each queue of waiting entries can take up to half
  /// of the free buffer, rounded up. The held namespace has three such queues, so in a buffer of
  /// only a few entries they would leave no room for other namespaces.
  private static final int MIN_BUFFERED_ENTRIES = 16;

  private final HistorySetup setup;
  private final Random random;
  private final SimulatedCluster cluster;
  private final SimulationTrace trace;
  private final HeldCallsWait promise = new HeldCallsWait(HELD);
  private final boolean heldByMissingKey;
  private int jobs;

  HeldCallsHistory(HistorySetup setup) {
    this.setup = setup;
    random = setup.random;
    trace = setup.trace;
    heldByMissingKey = random.nextBoolean();
    cluster = setup.adapt(HeldCallsHistory::withMinimumBuffer).start(random.nextBoolean());
    cluster.receiver =
        (_, call) -> {
          trace.note(cluster.now(), "call", call.job(), call.due());
          promise.arrived(call);
          return new SimulatedCallSender.Response(200, Duration.ofMillis(random.nextInt(300)));
        };
  }

  private static SchedulerFactory withMinimumBuffer(SchedulerFactory schedulers) {
    return (limits, store, clock, random) ->
        schedulers.create(
            new SchedulerFactory.Limits(
                limits.node(),
                limits.slotGap(),
                limits.calls(),
                limits.callsPerHost(),
                Math.max(MIN_BUFFERED_ENTRIES, limits.buffered()),
                limits.catchUpRate()),
            store,
            clock,
            random);
  }

  void play() {
    startHolding();
    NodeFaults faults = new NodeFaults(cluster);
    for (int i = 0; i < STEPS; i++) {
      createJob(HELD);
      createJob(NamespaceName.DEFAULT);
      if (heldByMissingKey) {
        cluster.someNode().cipher().setHasKey(random.nextInt(4) == 0);
      }
      faults.step();
      cluster.advance(Duration.ofMillis(random.nextInt(3_000)));
    }
    cluster.nodes().forEach(node -> node.cipher().setHasKey(!heldByMissingKey));
    setup.operator().endFaults();
    cluster.advance(DRAIN_TIME);
    promise.checkOtherNamespaces(leader().reader());

    cluster.nodes().forEach(node -> node.cipher().setHasKey(true));
    var _ = leader().submit(new NamespaceCommand.PutNamespace(HELD, Quota.NONE));
    cluster.advance(DRAIN_TIME);
    promise.checkAllNamespaces(leader().reader());
  }

  /// Creates the namespace and its secret. Repeats both commands until the secret exists, because
  /// background faults can make either one fail.
  private void startHolding() {
    Queue.Rate hourly = new Queue.Rate(1, Duration.ofHours(1));
    Quota quota = heldByMissingKey ? Quota.NONE : new Quota(0, null, hourly, 0);
    String name = HELD.qualify(SECRET);
    String sealed = new SimulatedCipher().seal(name, "value");
    SimulatedNode node = cluster.nodes().getFirst();
    while (node.reader().secrets().secret(name) == null) {
      var _ = node.submit(new NamespaceCommand.PutNamespace(HELD, quota));
      cluster.advance(Duration.ofSeconds(1));
      var _ = node.submit(new CredentialCommand.PutSecret(name, sealed, Instant.EPOCH));
      cluster.advance(Duration.ofSeconds(1));
    }
  }

  /// Creates a job that is due now, or one that is overdue and goes through the catch-up queue.
  private void createJob(NamespaceName namespace) {
    Instant due = cluster.now().minusSeconds(random.nextBoolean() ? 0 : 60);
    JobValues job = new JobValues();
    job.set(JobSchema.ID, namespace.qualify("job-" + jobs++));
    job.set(JobSchema.TIMESTAMP, due.truncatedTo(ChronoUnit.SECONDS));
    job.set(JobSchema.WEBHOOK_URL, "http://host-" + random.nextInt(2) + ".test/");
    job.set(JobSchema.MAX_ATTEMPTS, 20L);
    job.set(JobSchema.SIGNING_SECRET, namespace.equals(HELD) ? SECRET : null);
    JobDraft draft = new JobDraft(setup.conditions.place(job), null, null, namespace);
    SimulatedNode node = cluster.someNode();
    if (node.isRunning() && !node.isFrozen()) {
      trace.note(cluster.now(), "create", String.valueOf(draft.id()), node);
      node.ask(services -> services.jobs().create(draft));
    }
  }

  private SimulatedNode leader() {
    return Objects.requireNonNull(cluster.leader());
  }
}
