package io.scheduleddb.testkit.trial;

import io.scheduleddb.testkit.checker.ActivityChecker;
import io.scheduleddb.testkit.checker.DeliveryChecker;
import io.scheduleddb.testkit.checker.Fault;
import io.scheduleddb.testkit.checker.FenceChecker;
import io.scheduleddb.testkit.checker.History;
import io.scheduleddb.testkit.checker.History.Create;
import io.scheduleddb.testkit.checker.History.FinalJob;
import io.scheduleddb.testkit.checker.ReadChecker;
import io.scheduleddb.testkit.checker.ReplicaChecker;
import io.scheduleddb.testkit.checker.Tolerance;
import io.scheduleddb.testkit.checker.Violation;
import io.scheduleddb.testkit.cluster.ClusterClient;
import io.scheduleddb.testkit.cluster.NodeStatus;
import io.scheduleddb.testkit.cluster.ServerCluster;
import io.scheduleddb.testkit.cluster.ServerProcess;
import io.scheduleddb.testkit.receiver.Receiver;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Runs clients against a cluster while a test injects faults, and then checks all jobs against the
/// guarantees. The clients have their own threads; everything else runs on the test's thread.
public final class Trial implements AutoCloseable {
  /// The main loop of one client.
  @FunctionalInterface
  private interface Client {
    void run() throws InterruptedException;
  }

  private static final Duration AGREED = Duration.ofSeconds(60);

  /// The shortest pause between two reads. Otherwise reads are as frequent as writes.
  private static final int MIN_READ_MILLIS = 30;

  private final ServerCluster cluster;
  private final Options options;
  private final Receiver receiver;
  private final ClusterClient clusterClient;
  private final ReadWorkload reader;
  private final LeaderWatch watch;
  private final List<Workload> clients = new ArrayList<>();
  private final List<Fault> faults = new ArrayList<>();
  private final CountDownLatch over = new CountDownLatch(1);
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final List<Future<?>> running = new ArrayList<>();

  /// The configuration of a trial.
  ///
  /// @param perSecond the total request rate of all clients
  /// @param retries whether clients retry once on another node
  /// @param avoid how long clients avoid a node that failed
  /// @param timeout the request timeout
  /// @param quiet how long to wait at the end for due executions to finish
  /// @param seed the seed of all random choices
  public record Options(
      int clients,
      int perSecond,
      boolean retries,
      Duration avoid,
      Duration timeout,
      Duration quiet,
      Tolerance tolerance,
      long seed) {

    /// Returns options for clients that retry and avoid failed nodes.
    public static Options standard(int perSecond, long seed) {
      return new Options(
          8,
          perSecond,
          true,
          Duration.ofSeconds(2),
          Duration.ofSeconds(5),
          Duration.ofSeconds(60),
          Tolerance.standard(),
          seed);
    }

    /// Returns a copy in which clients keep using a node that has failed. Their request timeout is
    /// longer than the node's timeout for a write, so a client retries only after a node has
    /// rejected its request.
    public Options withoutAvoiding() {
      return new Options(
          clients,
          perSecond,
          retries,
          Duration.ZERO,
          Duration.ofSeconds(15),
          quiet,
          tolerance,
          seed);
    }
  }

  /// An action that injects a fault.
  @FunctionalInterface
  public interface Harm {
    void run() throws Exception;
  }

  /// Creates a trial for a ready cluster. The clients use the nodes that are running now.
  public Trial(ServerCluster cluster, Options options) {
    this.cluster = cluster;
    this.options = options;
    receiver = new Receiver(cluster.network().here());
    clusterClient =
        new ClusterClient(
            new ClusterClient.Options(options.retries(), options.avoid(), options.timeout()));
    cluster.running().forEach(clusterClient::open);
    reader = new ReadWorkload(clusterClient, options.seed() - 1);
    watch = new LeaderWatch(cluster);
    for (int i = 0; i < options.clients(); i++) {
      String url = receiver.url("/hook");
      clients.add(new Workload("c" + i, clusterClient, url, options.seed() + i, reader::add));
    }
  }

  /// Starts the clients.
  public Trial start() {
    Duration pause = Duration.ofSeconds(options.clients()).dividedBy(options.perSecond());
    for (Workload client : clients) {
      submit(() -> client.run(pause, over));
    }
    Duration readPause = Duration.ofMillis(Math.max(MIN_READ_MILLIS, 1000 / options.perSecond()));
    submit(() -> reader.run(readPause, over));
    submit(() -> watch.run(over));
    return this;
  }

  private void submit(Client client) {
    running.add(
        threads.submit(() -> {
          client.run();
          return client;
        }));
  }

  /// Adds a node to the clients' targets.
  public void open(ServerProcess node) {
    clusterClient.open(node);
  }

  /// Removes a node from the clients' targets.
  public void shut(ServerProcess node) {
    clusterClient.shut(node);
  }

  /// Injects a fault into a node and records it.
  public void harm(Fault.Kind kind, ServerProcess node, Harm harm) throws Exception {
    harm(kind, node, NodeStatus.of(node.api()), harm);
  }

  /// Injects a fault into the leader, records it, and returns that node. First waits until all
  /// running nodes agree on the leader, and checks that this node still reports itself as the
  /// leader.
  public ServerProcess harmLeader(Fault.Kind kind, Function<ServerProcess, Harm> harm)
      throws Exception {
    while (true) {
      ServerProcess leader = cluster.awaitAgreed(AGREED, cluster.running());
      NodeStatus status = NodeStatus.of(leader.api());
      if (status != null && status.leads()) {
        harm(kind, leader, status, harm.apply(leader));
        return leader;
      }
    }
  }

  private void harm(Fault.Kind kind, ServerProcess node, @Nullable NodeStatus status, Harm harm)
      throws Exception {
    Instant requestedAt = Instant.now();
    harm.run();
    // A node that doesn't respond may have been the leader.
    boolean leads = status == null || status.leads();
    long index = status == null ? -1 : status.commitIndex();
    faults.add(new Fault(kind, node.node(), requestedAt, Instant.now(), leads, index));
  }

  /// Stops the clients, waits until all due executions have finished or the wait times out, and
  /// checks every running node.
  public TrialReport finish() throws InterruptedException, ExecutionException {
    over.countDown();
    for (Future<?> client : running) {
      client.get();
    }
    Instant deadline = Instant.now().plus(options.quiet());
    for (Workload client : clients) {
      client.cancelRecurring(deadline);
    }
    QuiescenceWait quiet = new QuiescenceWait(cluster, lastDue());
    while (true) {
      quiet.await(Duration.between(Instant.now(), deadline));
      TrialReport report = check(Instant.now());
      boolean open =
          report.violations().stream().anyMatch(v -> v.kind() == Violation.Kind.UNSETTLED);
      if (!open || Instant.now().isAfter(deadline)) {
        return report;
      }
    }
  }

  private Instant lastDue() {
    return clients.stream()
        .flatMap(client -> client.creates.stream())
        .map(Create::due)
        .max(Instant::compareTo)
        .orElse(Instant.MIN);
  }

  private TrialReport check(Instant end) throws InterruptedException, ExecutionException {
    List<Create> creates = clients.stream().flatMap(client -> client.creates.stream()).toList();
    List<String> ids = creates.stream().map(Create::job).toList();
    Map<String, Map<String, FinalJob>> replicas = new TreeMap<>();
    for (ServerProcess node : cluster.running()) {
      replicas.put(node.node(), new FinalStates(node.api()).of(ids));
    }
    List<Fault> all = new ArrayList<>(faults);
    all.addAll(watch.unexpectedChanges(faults));
    History history =
        new History(
            creates,
            clients.stream().flatMap(client -> client.cancels.stream()).toList(),
            reader.reads,
            receiver.received(),
            all,
            replicas.values().iterator().next(),
            end);
    return new TrialReport(history, violations(history, replicas), failures());
  }

  private List<Violation> violations(History history, Map<String, Map<String, FinalJob>> replicas) {
    List<Violation> violations = new ArrayList<>(ActivityChecker.check(history));
    violations.addAll(DeliveryChecker.check(history, options.tolerance()));
    violations.addAll(FenceChecker.check(history, options.tolerance()));
    violations.addAll(ReadChecker.check(history));
    violations.addAll(ReplicaChecker.check(history.creates(), replicas));
    return violations;
  }

  private ClientFailures failures() {
    ClientFailures all = new ClientFailures();
    clients.forEach(client -> all.add(client.failures));
    all.add(reader.failures);
    return all;
  }

  @Override
  public void close() {
    over.countDown();
    threads.close();
    clusterClient.close();
    receiver.close();
  }
}
