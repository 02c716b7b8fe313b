package io.scheduleddb.testkit.fuzzing;

import io.scheduleddb.api.delivery.ExecutionState.Untimed;
import io.scheduleddb.api.delivery.Incident;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.namespace.Quota;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.testkit.model.JobHistory;
import io.scheduleddb.testkit.promises.EventRecorder;
import io.scheduleddb.testkit.promises.EveryExecutionFinishes;
import io.scheduleddb.testkit.simulation.ExemptionCounts;
import io.scheduleddb.testkit.simulation.SchedulerFactory;
import io.scheduleddb.testkit.simulation.SimulatedCluster;
import io.scheduleddb.testkit.simulation.SimulatedNode;
import io.scheduleddb.testkit.simulation.SimulationSettings;
import io.scheduleddb.testkit.simulation.SimulationTrace;
import io.scheduleddb.testkit.store.MemoryJobStore;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// One random history of a cluster: a period with faults, a quiet period and the final checks. The
/// seed determines every byte of its trace.
public final class RandomHistory implements AutoCloseable {
  private static final int MAX_QUEUE_WAIT_SECONDS = 3;
  private static final int STEPS = 40;
  private static final int FAILOVERS = 10;
  private static final int MAX_NOTIFICATION_WAITS = 900;
  private static final Duration QUIET = Duration.ofSeconds(60);

  /// A job whose next execution is later than this is still catching up.
  private static final Duration BACKLOG_LATENESS = Duration.ofSeconds(5);

  private final HistoryKind kind;
  private final long seed;
  private final Random random;
  private final Duration slotGap;
  private final SimulatedCluster cluster;
  private final SimulationTrace trace;
  private final EventRecorder recorder;
  private final RandomOperator operator;
  private final RandomUsers users;
  private final SecretActions secrets;
  private final UserActions userActions;
  private final NodeFaults nodeFaults;
  private final DeliveryActions deliveryActions;

  /// Creates a history that uses in-memory stores.
  ///
  /// @param reader receives each line of the trace; null for no trace
  public static RandomHistory inMemory(
      long seed, SchedulerFactory schedulers, @Nullable Consumer<String> reader) {
    MemoryJobStore.Files files = new MemoryJobStore.Files();
    return new RandomHistory(
        HistoryKind.MAIN, seed, schedulers, _ -> new MemoryJobStore(files), reader);
  }

  /// Creates a history that gets each node's store from `stores`, by node name.
  ///
  /// @param kind the main kind, or one that differs from it only in its steps
  RandomHistory(
      HistoryKind kind,
      long seed,
      SchedulerFactory schedulers,
      Function<String, JobStore> stores,
      @Nullable Consumer<String> reader) {
    this.kind = kind;
    this.seed = seed;
    random = new Random(kind == HistoryKind.MAIN ? seed : new SplittableRandom(seed).nextLong());
    slotGap = Duration.ofSeconds(List.of(1, 3, 10, 3600).get(random.nextInt(4)));
    HistoryPeriod historyPeriod = HistoryPeriod.draw(random);
    int nodes = random.nextInt(5) == 0 && kind == HistoryKind.MAIN ? 1 : 3;
    List<Duration> clocks =
        IntStream.range(0, nodes).mapToObj(_ -> SimulationSettings.drawClock(random)).toList();
    cluster =
        new SimulatedCluster(
            new SimulationSettings(
                random, historyPeriod.start(random), slotGap, clocks, stores, schedulers, true));
    trace = new SimulationTrace(reader);
    recorder = new EventRecorder(cluster, trace);
    Conditions conditions = new Conditions(seed);
    operator = new RandomOperator(cluster, conditions, trace);
    users =
        new RandomUsers(
            cluster, recorder, new JobGenerator(kind, random, historyPeriod, conditions));
    secrets = new SecretActions(users);
    userActions = new UserActions(secrets, users);
    deliveryActions = new DeliveryActions(cluster, users);
    nodeFaults = new NodeFaults(cluster);
    cluster.observer = recorder;
    cluster.receiver = new RandomReceivers(cluster, recorder)::receive;
  }

  /// Runs the history, and returns how many of its executions were exempt from a check.
  ///
  /// @throws FailedHistoryException if a promise is broken or an invariant of the product fails
  public ExemptionCounts run() {
    try {
      return play();
    } catch (RuntimeException | AssertionError failure) {
      throw new FailedHistoryException(kind, seed, cluster.now(), failure, trace.last());
    }
  }

  private ExemptionCounts play() {
    cluster.advance(millis(1_500));
    JobGenerator.CALENDARS.forEach(users::putCalendar);
    users.limit(Quota.NONE);
    secrets.putAll(cluster.nodes().getFirst());
    switch (kind) {
      case FAILOVERS -> playFailovers();
      case LOST_CALLS -> playLostCalls();
      case CLOCK_CHANGES -> playClockChange();
      case CANCELLED_BACKLOG -> playCancelledBacklog();
      default -> playSteps();
    }
    Instant faultsEnd = cluster.now();
    runQuietPeriod();
    SimulatedNode leader = Objects.requireNonNull(cluster.leader());
    recorder.end(leader);
    // The executions of the quiet period would dilute the shares.
    ExemptionCounts exemptions = recorder.countExemptions(faultsEnd);
    EveryExecutionFinishes.await(cluster);
    users.end(leader);
    cluster.advance(Duration.ofSeconds(5));
    awaitNotifications(leader);
    recorder.drained();
    LeftoverCheck.check(leader, slotGap);
    LeftoverCheck.checkEqual(cluster);
    return exemptions;
  }

  private void playSteps() {
    for (int i = 0; i < STEPS; i++) {
      userActions.step();
      deliveryActions.step();
      nodeFaults.step();
      cluster.advance(millis(random.nextInt(4_000)));
    }
  }

  /// Deposes one leader after another, and changes jobs while its successor takes over.
  private void playFailovers() {
    for (int i = 0; i < FAILOVERS; i++) {
      users.createJob();
      deliveryActions.step();
      nodeFaults.depose();
      for (int request = 0; request < 4; request++) {
        cluster.advance(millis(random.nextInt(1_200)));
        userActions.interrupt();
      }
      cluster.advance(millis(random.nextInt(7_000)));
    }
  }

  /// Cancels the executions that delivery pauses and failovers have made overdue.
  private void playCancelledBacklog() {
    for (int i = 0; i < FAILOVERS; i++) {
      users.createJob();
      nodeFaults.step();
      deliveryActions.pause();
      for (int request = 0; request < 4; request++) {
        cluster.advance(millis(random.nextInt(4_000)));
        deliveryActions.cancelOverdue();
      }
      userActions.step();
    }
  }

  /// Cuts off the followers that receive calls, while little else is logged.
  private void playLostCalls() {
    SimulatedCluster.Receiver receiver = cluster.receiver;
    cluster.receiver =
        (node, call) -> {
          if (!cluster.leads(node) && cluster.randomFaults().isOn() && random.nextBoolean()) {
            nodeFaults.isolate(node);
          }
          return receiver.receive(node, call);
        };
    for (int i = 0; i < FAILOVERS; i++) {
      users.createJob();
      cluster.advance(millis(15_000));
    }
  }

  /// Creates jobs for the time of a daylight saving time transition, which follows.
  private void playClockChange() {
    for (int i = 0; i < 4; i++) {
      users.createJob();
    }
  }

  private void runQuietPeriod() {
    operator.endFaults();
    cluster.advance(Duration.ofSeconds(20));
    users.removePausesAndRates(awaitLeader());
    users.releaseKeys(awaitLeader());
    users.removeByteQuota(awaitLeader());
    secrets.putAll(awaitLeader());
    deliveryActions.end(awaitLeader());
    cluster.advance(QUIET);
    awaitBacklog();
    awaitRetries();
    // Stop halfway between two seconds of the leader's clock, when no execution is in flight.
    Instant now = Objects.requireNonNull(cluster.leader()).clock();
    Instant second = Instant.ofEpochSecond(now.getEpochSecond());
    cluster.advance(Duration.between(now, second.plusMillis(1_500)));
    // The rate of a key that two jobs share can delay one of them past that moment.
    for (int seconds = 0; seconds < MAX_QUEUE_WAIT_SECONDS && hasQueuedExecution(); seconds++) {
      cluster.advance(Duration.ofSeconds(1));
    }
  }

  private boolean hasQueuedExecution() {
    JobStore.Reader reader = Objects.requireNonNull(cluster.leader()).reader();
    return users.all().stream()
        .flatMap(history -> Stream.ofNullable(reader.job(history.id())))
        .flatMap(job -> reader.entries(job.number()).stream())
        .anyMatch(entry -> entry.state() == Untimed.QUEUED);
  }

  /// Waits for a leader. A node that has just started may not lead yet.
  private SimulatedNode awaitLeader() {
    for (int seconds = 0; seconds < 20; seconds++) {
      SimulatedNode leader = cluster.leader();
      if (leader != null && leader.isReachable() && leader.believesToLead()) {
        return leader;
      }
      cluster.advance(Duration.ofSeconds(1));
    }
    throw new AssertionError("no leader was elected");
  }

  private void awaitBacklog() {
    SimulatedNode leader = Objects.requireNonNull(cluster.leader());
    BacklogWait.await(() -> backlog(leader), cluster::advance);
  }

  /// Returns the total lateness of the active recurring jobs that are still catching up.
  private Duration backlog(SimulatedNode leader) {
    Duration total = Duration.ZERO;
    for (JobHistory history : users.all()) {
      Job job = leader.reader().job(history.id());
      Instant next = job == null ? null : nextToStart(job, leader.reader());
      if (job != null
          && next != null
          && job.spec().schedule().recurring()
          && job.status() != JobStatus.PAUSED) {
        Duration late = Duration.between(job.spec().startOf(next), leader.clock());
        total = late.compareTo(BACKLOG_LATENESS) > 0 ? total.plus(late) : total;
      }
    }
    return total;
  }

  /// Returns the job's oldest scheduled time that hasn't started. A job advances past the times
  /// that it has put into a queue.
  private static @Nullable Instant nextToStart(Job job, JobStore.Reader reader) {
    Stream<Instant> queued =
        reader.entries(job.number()).stream()
            .filter(entry -> entry.state() == Untimed.QUEUED)
            .map(SlotEntry::due);
    return Stream.concat(queued, Stream.ofNullable(job.nextDue()))
        .min(Instant::compareTo)
        .orElse(null);
  }

  /// Waits for all pending retries. After repeated failures, the backoff lasts minutes.
  private void awaitRetries() {
    SimulatedNode leader = Objects.requireNonNull(cluster.leader());
    for (Instant last = users.lastRetry(leader); last != null; last = users.lastRetry(leader)) {
      cluster.advance(Duration.between(leader.clock(), last).plusSeconds(1));
    }
  }

  /// Waits for notifications that are still to be retried, repeated or sent in a digest. If one of
  /// them never finishes, [LeftoverCheck] reports it.
  private void awaitNotifications(SimulatedNode leader) {
    JobStore.Reader reader = leader.reader();
    for (int waits = 0; waits < MAX_NOTIFICATION_WAITS; waits++) {
      if (reader.notifications().recipients(1).isEmpty()
          && !hasUndeliveredIncident(reader)
          && reader.slots(Long.MIN_VALUE, Long.MAX_VALUE, 1).isEmpty()) {
        return;
      }
      cluster.advance(Duration.ofSeconds(10));
    }
  }

  private static boolean hasUndeliveredIncident(JobStore.Reader reader) {
    return reader.health().jobsWithIncidents("", Integer.MAX_VALUE).stream()
        .flatMap(id -> reader.health().incidents(id).stream())
        .anyMatch(incident -> incident.phase() != Incident.Phase.DELIVERED || incident.isOver());
  }

  private static Duration millis(int count) {
    return Duration.ofMillis(count);
  }

  @Override
  public void close() {
    cluster.close();
  }
}
