package io.scheduleddb.testkit.simulation;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.FrozenState;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.log.StateMachine;
import io.scheduleddb.api.service.JobService;
import io.scheduleddb.api.service.Services;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.testkit.store.MemoryJobStore;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/// One node of a [SimulatedCluster]: the real scheduler on a store of its own, by a clock that is
/// off. What it does for the log is its [SimulatedReplica]. A crash loses what waits and what the
/// scheduler remembers; a power cut also what the store has made durable last.
public final class SimulatedNode implements AutoCloseable {
  private final SimulatedCluster cluster;
  private final SchedulerFactory.Limits limits;
  private final JobStore store;
  private final SimulatedCourier courier;
  private final SimulatedReplica replica;
  private Duration ahead;
  private StateMachine stateMachine;
  private SchedulerFactory.Running scheduler;
  private SimulatedLog log;
  private boolean up;
  private boolean isolated;
  private Instant frozenUntil = Instant.MIN;
  private Instant wakeAt = Instant.MIN;
  private boolean woken;
  private int process;

  SimulatedNode(
      SimulatedCluster cluster, SchedulerFactory.Limits limits, JobStore store, Duration ahead) {
    this.cluster = cluster;
    this.limits = limits;
    this.store = store;
    this.ahead = ahead;
    replica = new SimulatedReplica(cluster, this);
    courier =
        new SimulatedCourier(
            new SimulatedCourier.World(
                cluster::now,
                this::clock,
                cluster.trouble()::connecting,
                cluster.trouble()::connection,
                delivery -> cluster.receiver.receive(this, delivery)));
    boot();
  }

  /// A start of the process.
  public void boot() {
    process++;
    SchedulerFactory.Starting parts =
        cluster.schedulers().create(limits, store, this::clock, cluster.random());
    stateMachine = parts.stateMachine();
    log =
        new SimulatedLog(this::submit, replica::readable, replica::mayDeliver)
            .withDiskPressure(() -> cluster.diskPressure);
    scheduler =
        parts.connect(
            log,
            courier,
            cluster.exchange(this),
            new ObservedTracing(
                delivery -> cluster.observer.started(this, delivery),
                delivery -> cluster.observer.lost(this, delivery)));
    scheduler.onWork(() -> woken = true);
    up = true;
    wakeAt = cluster.now();
    cluster.observer.happened(this, "boots");
  }

  public void crash() {
    cluster.observer.happened(this, "crashes");
    up = false;
    frozenUntil = Instant.MIN;
    courier.forget();
    replica.crash();
  }

  /// The power goes: some of what was applied last goes with it.
  public void cutPower() {
    crash();
    if (store instanceof MemoryJobStore memory) {
      memory.cutPower(cluster.random().nextInt(memory.unsafe() + 1));
      cluster.observer.setBack(this);
    }
  }

  /// Takes over what another node has applied, as a node does that is too far behind.
  public void install(SimulatedNode other) {
    Path copy = Path.of(other.id());
    other.store.copyTo(copy);
    stateMachine.replaceWith(copy);
    replica.passOver();
    cluster.observer.setBack(this);
  }

  /// The process gets no processor for a while.
  public void freeze(Duration span) {
    cluster.observer.happened(this, "stands still");
    replica.confirm();
    frozenUntil = cluster.now().plus(span);
  }

  /// No other node is reached any more, but receivers are.
  public void isolate() {
    cluster.observer.happened(this, "is cut off");
    replica.confirm();
    isolated = true;
  }

  public void heal() {
    isolated = false;
  }

  /// Its clock is set.
  public void setClock(Duration ahead) {
    cluster.observer.happened(this, "sets its clock");
    this.ahead = ahead;
  }

  public boolean isUp() {
    return up;
  }

  public boolean isFrozen() {
    return cluster.now().isBefore(frozenUntil);
  }

  /// Whether it can hear and be heard.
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

  /// The time of the simulation.
  public Instant now() {
    return cluster.now();
  }

  /// What its clock shows.
  public Instant clock() {
    return cluster.now().plus(ahead);
  }

  public SchedulerFactory.Running scheduler() {
    return scheduler;
  }

  public JobService scheduling() {
    return scheduler.services().jobs();
  }

  public SimulatedCourier courier() {
    return courier;
  }

  public JobStore.Reader reader() {
    return store.reader();
  }

  public long applied() {
    return store.applied().index();
  }

  /// The digest of all that equal replicas share.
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

  /// How often it was started.
  int process() {
    return process;
  }

  /// Its scheduler has something to do.
  void wake() {
    woken = true;
  }

  /// Learns that it doesn't lead, if it believes to.
  public void learn() {
    replica.learn();
  }

  public CompletableFuture<Reply> submit(Command command) {
    CompletableFuture<Reply> reply = new CompletableFuture<>();
    if (up) {
      replica.submit(new WaitingCommand(command, reply, this));
    } else {
      reply.completeExceptionally(
          new ProblemException(Problem.Kind.UNAVAILABLE, "this node is down"));
    }
    return reply;
  }

  /// Asks this node, which must be up, what a user asks.
  public SimulatedLog.Asked ask(Function<Services, Object> request) {
    return log.ask(() -> request.apply(scheduler.services()));
  }

  /// Does what can be done now; whether anything was.
  boolean work() {
    if (!up || isFrozen()) {
      return false;
    }
    boolean any = woken || !cluster.now().isBefore(wakeAt);
    if (any) {
      woken = false;
      Instant next = scheduler.step(clock()).minus(ahead);
      wakeAt = next.isAfter(cluster.now()) ? next : cluster.now().plusMillis(1);
    }
    return any || replica.propose() || replica.apply() || courier.work();
  }

  /// When there is something to do at the latest. The end of a standstill counts, since others may
  /// wait for it.
  Instant next() {
    if (!up) {
      return Instant.MAX;
    }
    if (isFrozen()) {
      return frozenUntil;
    }
    Instant next = courier.next();
    next = next.isBefore(wakeAt) ? next : wakeAt;
    return replica.next().isBefore(next) ? replica.next() : next;
  }

  @Override
  public void close() {
    store.close();
  }
}
