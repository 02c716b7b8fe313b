package io.scheduleddb.testkit.trial;

import io.scheduleddb.testkit.checker.ActivityChecker;
import io.scheduleddb.testkit.checker.DeliveryChecker;
import io.scheduleddb.testkit.checker.History;
import io.scheduleddb.testkit.checker.ReadChecker;
import io.scheduleddb.testkit.checker.Tolerance;
import io.scheduleddb.testkit.checker.Violation;
import io.scheduleddb.testkit.cluster.ApiClient;
import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.ClusterClient;
import io.scheduleddb.testkit.cluster.NodeStatus;
import io.scheduleddb.testkit.receiver.Receiver;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/// Runs the clients of a [Trial] against a load balancer until a file exists, and checks the
/// guarantees. `scripts/k8s-test` injects the faults.
///
/// The arguments are the URL, the receiver's address, the file, the longest wait that a client may
/// have, such as `PT2S`, and how long a client retries a refused connection. `SCHEDULED_DB_KEY` may
/// hold an API key. Exits with 1 after a violation, a failed request or a longer wait.
public final class ServiceTrial {
  /// The pause of each client, which results in ten writes per second.
  private static final Duration PAUSE = Duration.ofMillis(100);

  private static final Duration SLOT_GAP = Duration.ofSeconds(10);
  private static final Duration TIMEOUT = Duration.ofSeconds(15);
  private static final Duration QUIET = Duration.ofMinutes(1);

  private final ApiClient api;
  private final Receiver receiver;
  private final ReadWorkload reader;
  private final Workload writer;
  private final ElectionRecorder electionRecorder = new ElectionRecorder();

  private ServiceTrial(ApiClient api, ClusterClient client, Receiver receiver) {
    this.api = api;
    this.receiver = receiver;
    long seed = System.currentTimeMillis();
    reader = new ReadWorkload(client, seed);
    writer = new Workload("c" + seed, client, receiver.url("/hook"), seed, reader::add);
  }

  public static void main(String[] arguments) throws Exception {
    var options =
        new ClusterClient.Options(true, Duration.ZERO, TIMEOUT, Duration.parse(arguments[4]));
    String key = System.getenv("SCHEDULED_DB_KEY");
    TrialReport report;
    try (ApiClient api = new ApiClient(arguments[0], TIMEOUT, key);
        ClusterClient client = new ClusterClient(options);
        Receiver receiver = new Receiver(InetAddress.getByName(arguments[1]))) {
      // A retry goes to the other target, and therefore uses another connection.
      client.open("first", new ApiClient(arguments[0], TIMEOUT, key));
      client.open("second", new ApiClient(arguments[0], TIMEOUT, key));
      report = new ServiceTrial(api, client, receiver).run(Path.of(arguments[2]));
    }
    System.out.print(report.text());
    boolean fast = report.failures().longest().compareTo(Duration.parse(arguments[3])) <= 0;
    System.exit(fast && report.violations().isEmpty() && report.failures().unserved() == 0 ? 0 : 1);
  }

  private TrialReport run(Path stop) throws InterruptedException, ExecutionException {
    CountDownLatch over = new CountDownLatch(1);
    Callable<Workload> writing =
        () -> {
          writer.run(PAUSE, over);
          return writer;
        };
    Callable<ReadWorkload> reading =
        () -> {
          reader.run(PAUSE, over);
          return reader;
        };
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      List<Future<?>> clients = List.of(threads.submit(writing), threads.submit(reading));
      try {
        recordElections(stop);
      } finally {
        over.countDown();
      }
      for (Future<?> client : clients) {
        client.get();
      }
    }
    Instant deadline = Instant.now().plus(QUIET);
    writer.cancelRecurring(deadline);
    while (true) {
      Await.pause(SLOT_GAP);
      TrialReport report = check();
      boolean open =
          report.violations().stream().anyMatch(each -> each.kind() == Violation.Kind.UNSETTLED);
      if (!open || Instant.now().isAfter(deadline)) {
        return report;
      }
    }
  }

  /// Records each new term as a fault, because only a failover may repeat a call.
  private void recordElections(Path stop) throws InterruptedException {
    while (!Files.exists(stop)) {
      Instant requested = Instant.now();
      NodeStatus status = NodeStatus.of(api);
      if (status != null) {
        electionRecorder.observe(status, requested, Instant.now());
      }
      Await.pause(PAUSE);
    }
  }

  private TrialReport check() throws InterruptedException, ExecutionException {
    List<String> ids = writer.creates.stream().map(History.Create::job).toList();
    var jobs = new FinalStates(api).of(ids);
    History history =
        new History(
            writer.creates,
            writer.cancels,
            reader.reads,
            receiver.received(),
            electionRecorder.elections(),
            jobs,
            Instant.now());
    Tolerance usual = Tolerance.standard();
    Tolerance tolerance =
        new Tolerance(usual.unrecorded(), usual.fenceWindow(), usual.travel(), SLOT_GAP);
    List<Violation> violations = new ArrayList<>(ActivityChecker.check(history));
    violations.addAll(DeliveryChecker.check(history, tolerance));
    violations.addAll(ReadChecker.check(history));
    ClientFailures failures = new ClientFailures();
    failures.add(writer.failures);
    failures.add(reader.failures);
    return new TrialReport(history, violations, failures);
  }
}
