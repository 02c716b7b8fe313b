package io.scheduleddb.testkit.simulation;

import io.scheduleddb.api.Invariant;
import io.scheduleddb.api.cluster.CallExchange;
import io.scheduleddb.api.delivery.CallSender;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.Headroom;
import io.scheduleddb.api.log.LogEntry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Nodes that share one log and run on one thread, with a clock that the test advances. The seed
/// determines the whole run.
///
/// An appended entry is committed shortly afterward. If an election comes first, a prefix of the
/// uncommitted entries survives and the rest is lost.
///
/// A deposed leader doesn't learn of the election immediately. Until then, it applies no new
/// entries, and the entries that it appends are never committed. It may keep starting calls until
/// [SimulationSettings#FENCE] has passed since a majority last confirmed its leadership. That
/// confirmation never comes after the election of the next leader.
public final class SimulatedCluster implements AutoCloseable {
  /// The default start time of a simulation.
  public static final Instant START = Instant.parse("2026-06-01T12:00:00Z");

  /// The maximum number of rounds of work at one instant. More rounds indicate a livelock.
  private static final int MAX_ROUNDS = 100_000;

  /// A log that gains this many entries within [#BUSY_PERIOD] indicates a livelock in which time
  /// advances by a millisecond per round.
  private static final int MAX_BUSY_ENTRIES = 5_000;

  private static final Duration BUSY_PERIOD = Duration.ofSeconds(10);

  private final Random random;
  private final SchedulerFactory schedulers;
  private final boolean delegation;
  private final RandomFaults randomFaults;
  private final EventQueue events;
  private final SharedLog log = new SharedLog();
  private final List<SimulatedNode> nodes = new ArrayList<>();
  private @Nullable SimulatedNode leader;

  /// Determines the response to each call.
  public Receiver receiver = (_, _) -> new SimulatedCallSender.Response(200, Duration.ofMillis(3));

  /// Receives all events.
  public SimulationObserver observer = SimulationObserver.NONE;

  /// Also receive the applied entries and started calls, for checks that every history shares.
  public List<SimulationObserver> checkers = List.of();

  /// Whether a voter's disk is under pressure.
  public boolean diskPressure;

  /// Whether early purging may remove more than successes, which most checkers need to read.
  public boolean purgesAllHistory;

  /// Whether the leader holds deferred commands back.
  public boolean defersCommands;

  /// Whether forwarded commands can reach the leader out of order, and after their timeout.
  public boolean delaysForwarding;

  /// The smallest headroom of the voters.
  public Headroom headroom = Headroom.UNUSED;

  /// Like [SimulatedCallSender.Receiver], but also gets the node that makes the call.
  @FunctionalInterface
  public interface Receiver {
    SimulatedCallSender.@Nullable Response receive(
        SimulatedNode node, CallSender.Delivery delivery);
  }

  public SimulatedCluster(SimulationSettings setting) {
    random = setting.random();
    schedulers = setting.schedulers();
    delegation = setting.delegation();
    randomFaults = new RandomFaults(random);
    events = new EventQueue(setting.start());
    for (Duration ahead : setting.ahead()) {
      String name = "n" + (nodes.size() + 1);
      nodes.add(
          new SimulatedNode(this, setting.drawLimits(name), setting.stores().apply(name), ahead));
    }
    elect(nodes.getFirst());
  }

  public Instant now() {
    return events.now();
  }

  /// Returns the channel through which a node shares calls with other nodes.
  CallExchange exchange(SimulatedNode node) {
    return delegation ? new SimulatedExchange(this, node) : CallExchange.NONE;
  }

  public SchedulerFactory schedulers() {
    return schedulers;
  }

  public Random random() {
    return random;
  }

  public RandomFaults randomFaults() {
    return randomFaults;
  }

  public List<SimulatedNode> nodes() {
    return nodes;
  }

  public SimulatedNode someNode() {
    return nodes.get(random.nextInt(nodes.size()));
  }

  public @Nullable SimulatedNode leader() {
    return leader;
  }

  /// Returns whether a node is the leader and knows it.
  public boolean leads(SimulatedNode node) {
    return leader == node && node.believesToLead();
  }

  /// Returns the committed entries.
  public List<LogEntry> committed() {
    return log.committed();
  }

  SharedLog log() {
    return log;
  }

  /// Returns whether a node can reach a majority.
  public boolean hasMajority(SimulatedNode node) {
    // This runs in every step of a leader, so it uses a loop, which is faster than a stream.
    int reachable = 0;
    for (SimulatedNode each : nodes) {
      reachable += each.isReachable() ? 1 : 0;
    }
    return node.isReachable() && isMajority(reachable);
  }

  private boolean isMajority(long count) {
    return 2 * count > nodes.size();
  }

  /// Schedules an action after a delay.
  public void after(Duration span, Runnable action) {
    events.after(span, action);
  }

  /// Appends an entry for a node that believes it is the leader. If the node has been deposed, the
  /// entry is never committed.
  SharedLog.Appended append(
      SimulatedNode node, List<Command> commands, List<WaitingCommand> batch) {
    int earlier = committed().size() - MAX_BUSY_ENTRIES;
    Invariant.check(
        earlier < 0 || committed().get(earlier).time().plus(BUSY_PERIOD).isBefore(now()),
        "the log becomes idle",
        commands);
    Instant at = now().plus(randomFaults.committing());
    return leads(node)
        ? log.append(node.clock(), commands, batch, at)
        : log.appendAsDeposed(node.clock(), commands, batch);
  }

  private boolean commit() {
    return !log.nextCommit().isAfter(now()) && mayCommit() && log.commit(now());
  }

  private boolean mayCommit() {
    return leader != null && hasMajority(leader);
  }

  /// Starts a new term. The previous leader may have had its leadership confirmed by a majority as
  /// late as this moment, and learns of the election only later.
  public void elect(SimulatedNode elected) {
    observer.happened(elected, "elected");
    SimulatedNode deposed = leader;
    if (deposed != null && random.nextBoolean()) {
      deposed.replica().confirm();
    }
    leader = null;
    log.elect(random.nextInt(log.uncommitted() + 1), now());
    long won = log.term();
    after(randomFaults.beginning(), () -> begin(elected, won));
    if (deposed != null) {
      after(randomFaults.millis(3_000), () -> learn(deposed));
    }
  }

  private void begin(SimulatedNode elected, long won) {
    if (log.term() == won && elected.isReachable()) {
      observer.happened(elected, "leads");
      leader = elected;
      elected.replica().lead(won);
    } else if (log.term() == won) {
      expectElection();
    }
  }

  private void learn(SimulatedNode deposed) {
    if (leader != deposed && deposed.isReachable()) {
      deposed.learn();
    } else if (leader != deposed && deposed.believesToLead()) {
      after(Duration.ofMillis(100), () -> learn(deposed));
    }
  }

  /// Elects a leader if no leader can reach a majority.
  private void watch() {
    List<SimulatedNode> voters = nodes.stream().filter(SimulatedNode::isReachable).toList();
    boolean led = leader != null && leads(leader) && hasMajority(leader);
    if (!led && isMajority(voters.size())) {
      elect(voters.get(random.nextInt(voters.size())));
    } else if (!led) {
      expectElection();
    }
  }

  /// Schedules a check for whether an election is needed.
  public void expectElection() {
    after(Duration.ofMillis(300 + random.nextInt(1_200)), this::watch);
  }

  /// Runs all work that is due at the current instant.
  public void settle() {
    boolean any = true;
    for (int round = 0; any; round++) {
      Invariant.check(round < MAX_ROUNDS, "the cluster becomes idle", now());
      any = commit();
      any |= events.work();
      for (SimulatedNode node : nodes) {
        any |= node.work();
      }
    }
  }

  /// Advances the time, running all work that becomes due.
  public void advance(Duration span) {
    advanceUntil(() -> false, span);
  }

  /// Like [#advance], but stops as soon as `done` holds.
  void advanceUntil(BooleanSupplier done, Duration span) {
    Instant end = now().plus(span);
    settle();
    while (now().isBefore(end) && !done.getAsBoolean()) {
      Instant next = earlier(end, events.next());
      next = log.nextCommit().isBefore(next) && mayCommit() ? log.nextCommit() : next;
      for (SimulatedNode node : nodes) {
        next = earlier(next, node.next());
      }
      events.advanceTo(next);
      settle();
    }
  }

  private static Instant earlier(Instant one, Instant other) {
    return other.isBefore(one) ? other : one;
  }

  @Override
  public void close() {
    nodes.forEach(SimulatedNode::close);
  }
}
