package io.scheduleddb.testkit.simulation;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.FrozenState;
import io.scheduleddb.api.log.HistoryCommand;
import io.scheduleddb.api.log.Replicator;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.log.StateMachine;
import io.scheduleddb.api.service.JobService;
import io.scheduleddb.api.service.Services;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.testkit.store.MemoryJobStore;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// One node of a [SimulatedCluster]: the real scheduler with its own store and a skewed clock. Its
/// [SimulatedReplica] handles replication. A crash loses pending commands and the scheduler's
/// memory. A power cut can also lose the transactions since the last checkpoint.
public final class SimulatedNode implements AutoCloseable {
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(3);

  private final SimulatedCipher cipher = new SimulatedCipher();
  private final SimulatedCluster cluster;
  private final SchedulerFactory.Limits limits;
  private final JobStore store;
  private final SimulatedCallSender callSender;
  private final SimulatedReplica replica;
  private Duration ahead;
  private StateMachine stateMachine;
  private SchedulerFactory.Running scheduler;
  private SimulatedLog log;
  private boolean up;
  private boolean isolated;
  private Instant frozenUntil = Instant.MIN;
  private Instant wakeAt = Instant.MIN;
  private Instant spuriousWakeAt = Instant.MIN;
  private boolean wakeRequested;
  private int process;

  SimulatedNode(
      SimulatedCluster cluster, SchedulerFactory.Limits limits, JobStore store, Duration ahead) {
    this.cluster = cluster;
    this.limits = limits;
    this.store = store;
    this.ahead = ahead;
    replica = new SimulatedReplica(cluster, this);
    callSender =
        new SimulatedCallSender(
            new SimulatedCallSender.World(
                cluster::now,
                this::clock,
                cluster.randomFaults()::connecting,
                cluster.randomFaults()::connection,
                delivery -> cluster.receiver.receive(this, delivery)));
    boot();
  }

  /// Returns `wanted`, or an earlier time, because a thread can wake up without a reason.
  private Instant withSpuriousWakeUps(Instant wanted) {
    Instant latest = clock().plusSeconds(5);
    if (!clock().isBefore(spuriousWakeAt) || latest.isBefore(spuriousWakeAt)) {
      spuriousWakeAt = latest;
    }
    return spuriousWakeAt.isBefore(wanted) ? spuriousWakeAt : wanted;
  }

  private CompletableFuture<Reply> propose(Command command) {
    return command instanceof HistoryCommand.PurgeEarly && !cluster.purgesAllHistory
        ? CompletableFuture.failedFuture(
            new ProblemException(Problem.Kind.NOT_UPGRADED, "only successes are purged"))
        : submit(command);
  }

  /// Starts the process.
  public void boot() {
    process++;
    SchedulerFactory.Starting parts =
        cluster.schedulers().create(limits, store, this::clock, cluster.random());
    parts.measureWith(() -> TimeUnit.MILLISECONDS.toNanos(cluster.now().toEpochMilli()));
    stateMachine = parts.stateMachine();
    log =
        new SimulatedLog(this::propose, replica::readable, replica::mayDeliver)
            .withDeferral(this::submitDeferred)
            .withDiskPressure(() -> cluster.diskPressure)
            .withHeadroom(() -> cluster.headroom);
    scheduler =
        parts.connect(
            log,
            callSender,
            cluster.exchange(this),
            cipher,
            new ObservedTracing(
                delivery -> {
                  cluster.observer.started(this, delivery);
                  cluster.checkers.forEach(checker -> checker.started(this, delivery));
                },
                delivery -> cluster.observer.lost(this, delivery)));
    scheduler.onWork(() -> wakeRequested = true);
    up = true;
    wakeAt = cluster.now();
    spuriousWakeAt = Instant.MIN;
    cluster.observer.happened(this, "boots");
  }

  public void crash() {
    cluster.observer.happened(this, "crashes");
    up = false;
    frozenUntil = Instant.MIN;
    callSender.forget();
    replica.crash();
  }

  /// Cuts the power, which loses a random number of the newest transactions.
  public void cutPower() {
    crash();
    if (store instanceof MemoryJobStore memory) {
      memory.cutPower(cluster.random().nextInt(memory.unsafe() + 1));
      cluster.observer.onStateReset(this);
    }
  }

  /// Installs a snapshot of another node, as a node does when it lags too far behind.
  public void install(SimulatedNode other) {
    // A SQLite store renames the copy, so it must be on the file system of the tests' stores.
    Path copy = Path.of(System.getProperty("java.io.tmpdir"), "snapshot-" + UUID.randomUUID());
    other.store.copyTo(copy);
    stateMachine.replaceWith(copy);
    replica.failCoveredCommands();
    cluster.observer.onStateReset(this);
  }

  /// Suspends the process for `span`.
  public void freeze(Duration span) {
    cluster.observer.happened(this, "is suspended");
    replica.confirm();
    frozenUntil = cluster.now().plus(span);
  }

  /// Disconnects the node from its peers. It can still reach receivers.
  public void isolate() {
    cluster.observer.happened(this, "is cut off");
    replica.confirm();
    isolated = true;
  }

  public void heal() {
    isolated = false;
  }

  /// Sets the offset of the node's clock.
  public void setClock(Duration ahead) {
    cluster.observer.happened(this, "sets its clock");
    this.ahead = ahead;
  }

  public boolean isRunning() {
    return up;
  }

  public boolean isFrozen() {
    return cluster.now().isBefore(frozenUntil);
  }

  /// Returns whether the node can exchange messages with its peers.
  public boolean isReachable() {
    return up && !isolated && !isFrozen();
  }

  boolean isIsolated() {
    return isolated;
  }

  public boolean believesToLead() {
    return replica.believesToLead();
  }

  public String id() {
    return limits.node();
  }

  @Override
  public String toString() {
    return id();
  }

  /// Returns the simulation time.
  public Instant now() {
    return cluster.now();
  }

  /// Returns the time on this node's clock.
  public Instant clock() {
    return cluster.now().plus(ahead);
  }

  public SchedulerFactory.Running scheduler() {
    return scheduler;
  }

  public JobService scheduling() {
    return scheduler.services().jobs();
  }

  public SimulatedCallSender callSender() {
    return callSender;
  }

  public JobStore.Reader reader() {
    return store.reader();
  }

  public long applied() {
    return store.applied().index();
  }

  /// Returns a hash of the replicated state.
  public String content() {
    try (FrozenState frozen = store.freeze()) {
      return frozen.hash();
    }
  }

  StateMachine stateMachine() {
    return stateMachine;
  }

  SimulatedReplica replica() {
    return replica;
  }

  /// Returns how many times the node has been started.
  int process() {
    return process;
  }

  /// Signals that the scheduler has work.
  void wake() {
    wakeRequested = true;
  }

  /// Makes the node step down if it believes that it leads.
  public void learn() {
    replica.learn();
  }

  public CompletableFuture<Reply> submit(Command command) {
    return submit(command, Instant.MIN);
  }

  private CompletableFuture<Reply> submitDeferred(Command command) {
    if (!cluster.defersCommands) {
      return submit(command);
    }
    cluster.after(Replicator.MAX_DEFERRAL, () -> {});
    return submit(command, cluster.now().plus(Replicator.MAX_DEFERRAL));
  }

  private CompletableFuture<Reply> submit(Command command, Instant deferredUntil) {
    CompletableFuture<Reply> reply = new CompletableFuture<>();
    if (up) {
      replica.submit(new WaitingCommand(command, reply, this, deferredUntil));
    } else {
      reply.completeExceptionally(
          new ProblemException(Problem.Kind.UNAVAILABLE, "this node is down"));
    }
    return reply;
  }

  /// Runs a user's request on this node, which must be up.
  public SimulatedLog.Asked ask(Function<Services, Object> request) {
    return log.ask(() -> request.apply(scheduler.services()));
  }

  /// Runs a request to its end, and returns its response, or null if it gets none or is refused.
  /// The simulation continues while the request waits for the log, so call this only from a
  /// scheduled action. A request that begins in the meantime returns first.
  public <T> @Nullable T await(Function<Services, T> request) {
    if (!up || isFrozen()) {
      return null;
    }
    int asked = process;
    try {
      return log.await(
          () -> request.apply(scheduler.services()),
          reply -> {
            cluster.advanceUntil(reply::isDone, REQUEST_TIMEOUT);
            if (!up || process != asked) {
              throw new ProblemException(Problem.Kind.UNAVAILABLE, "the node has crashed");
            }
          });
    } catch (ProblemException _) {
      return null;
    }
  }

  /// Runs due work and returns whether there was any.
  boolean work() {
    if (!up || isFrozen()) {
      return false;
    }
    boolean any = wakeRequested || !cluster.now().isBefore(wakeAt);
    if (any) {
      wakeRequested = false;
      Instant next = withSpuriousWakeUps(scheduler.step(clock())).minus(ahead);
      wakeAt = next.isAfter(cluster.now()) ? next : cluster.now().plusMillis(1);
    }
    return any || replica.propose() || replica.apply() || callSender.work();
  }

  /// Returns the time by which [#work] must be called again. For a suspended node, this is the end
  /// of the suspension, because other nodes may be waiting for this node to resume.
  Instant next() {
    if (!up) {
      return Instant.MAX;
    }
    if (isFrozen()) {
      return frozenUntil;
    }
    Instant next = callSender.next();
    next = next.isBefore(wakeAt) ? next : wakeAt;
    return replica.next().isBefore(next) ? replica.next() : next;
  }

  @Override
  public void close() {
    store.close();
  }

  /// Returns the cipher with which this node decrypts secrets. The node keeps the same cipher
  /// across restarts.
  public SimulatedCipher cipher() {
    return cipher;
  }
}
