package io.scheduleddb.testkit.fuzzing;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.testkit.model.JobHistory;
import io.scheduleddb.testkit.promises.EventRecorder;
import io.scheduleddb.testkit.simulation.SimulatedCluster;
import io.scheduleddb.testkit.simulation.SimulatedNode;
import io.scheduleddb.testkit.simulation.SimulationSettings;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/// A directed history of calls that start after their term has ended, which the next leader must
/// wait for. It has no other faults. The promises of the main history must hold.
final class LateCallsHistory {
  private static final String URL = "http://receiver.test/";
  private static final Duration MAX_SKEW = Duration.ofMillis(SimulationSettings.CLOCK_OFF_MS);

  /// Long enough for a takeover, and for the call to be repeated.
  private static final Duration RECOVERY = Duration.ofSeconds(15);

  private final Random random;
  private final SimulatedCluster cluster;
  private final EventRecorder recorder;

  LateCallsHistory(HistorySetup setup) {
    random = setup.random;
    cluster = setup.start(true);
    setup.operator().endFaults();
    recorder = new EventRecorder(cluster, setup.trace);
    cluster.observer = recorder;
    cluster.receiver = new RandomReceivers(cluster, recorder)::receive;
  }

  void play() {
    cluster.advance(Duration.ofSeconds(2));
    reelectWhileDelegateConnects();
    deposeLeaderWhoseClockIsAhead();
    addUrlWhileDeposedLeaderDecides();
    recorder.end(leader());
    LeftoverCheck.checkEqual(cluster);
  }

  /// A delegate that misses the election sends its request within its permit.
  private void reelectWhileDelegateConnects() {
    SimulatedNode leader = leader();
    Instant due = createJob("delegated", URL);
    Duration connecting = SimulationSettings.FENCE.minusMillis(100 + random.nextInt(1_200));
    followers().forEach(node -> node.callSender().delayConnections(connecting));
    advanceTo(due.plusMillis(100));
    followers().forEach(node -> node.callSender().delayConnections(Duration.ZERO));
    SimulatedNode delegate =
        followers().stream()
            .filter(node -> node.callSender().next().isBefore(Instant.MAX))
            .findFirst()
            .orElseThrow(() -> new AssertionError("no delegate is connecting"));
    electWithout(delegate, leader);
  }

  /// A deposed leader starts a call near the end of its fence window. By its successor's clock,
  /// that call isn't due until after the window.
  private void deposeLeaderWhoseClockIsAhead() {
    SimulatedNode deposed = leader();
    SimulatedNode successor = followers().get(random.nextInt(2));
    deposed.setClock(MAX_SKEW);
    successor.setClock(MAX_SKEW.negated());
    Instant due = createJob("deposed", URL);
    // The leader makes the call itself after it has waited 250 ms for a delegate.
    advanceTo(due.minus(SimulationSettings.FENCE).plusMillis(300 + random.nextInt(600)));
    electWithout(deposed, successor);
  }

  /// A deposed leader decides that a job needs no call, and its command reaches the log after the
  /// job has got a URL.
  private void addUrlWhileDeposedLeaderDecides() {
    cluster.nodes().forEach(node -> node.setClock(Duration.ZERO));
    SimulatedNode deposed = leader();
    SimulatedNode successor = followers().get(random.nextInt(2));
    Instant due = createJob("uncalled", null);
    advanceTo(due.minusMillis(200 + random.nextInt(200)));
    deposed.isolate();
    cluster.elect(successor);
    cluster.advance(Duration.ofMillis(100));
    JobDraft withUrl = draft("uncalled", due, URL);
    var _ = successor.ask(services -> services.jobs().replace(withUrl, Precondition.none()));
    cluster.advance(Duration.ofMillis(400));
    deposed.heal();
    cluster.advance(RECOVERY);
  }

  private void electWithout(SimulatedNode isolated, SimulatedNode elected) {
    isolated.isolate();
    cluster.elect(elected);
    cluster.advance(RECOVERY);
    isolated.heal();
    cluster.advance(RECOVERY);
  }

  /// Creates a job and returns its due time, which is so far into a slot that the slot is granted
  /// more than a fence window earlier.
  private Instant createJob(String id, @Nullable String url) {
    SimulatedNode leader = leader();
    Instant due = leader.clock().truncatedTo(ChronoUnit.MINUTES).plusSeconds(65);
    JobDraft draft = draft(id, due, url);
    JobHistory history = recorder.history(new JobId(id));
    history.requests().askCreation(leader.clock());
    var _ =
        Objects.requireNonNull(leader.ask(services -> services.jobs().create(draft)).reply())
            .thenAccept(reply -> recorder.replied(leader, history, reply));
    return due;
  }

  private static JobDraft draft(String id, Instant due, @Nullable String url) {
    JobValues job =
        new JobValues()
            .set(JobSchema.ID, id)
            .set(JobSchema.TIMESTAMP, due)
            .set(JobSchema.WEBHOOK_URL, url);
    return new JobDraft(job, id, null, NamespaceName.DEFAULT);
  }

  /// Advances to a time on the leader's clock.
  private void advanceTo(Instant time) {
    cluster.advance(Duration.between(leader().clock(), time));
  }

  private SimulatedNode leader() {
    return Objects.requireNonNull(cluster.leader());
  }

  private List<SimulatedNode> followers() {
    return cluster.nodes().stream().filter(node -> !cluster.leads(node)).toList();
  }
}
