package io.scheduleddb.bench;

import io.scheduleddb.testkit.cluster.PostgresServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/// Compares the client libraries with BullMQ and db-scheduler. Each client is a [PeerProcess] that
/// runs these commands:
///
/// - `enqueue JOBS CALLERS` creates worker jobs for now. Each caller waits until its job is
///   durable.
/// - `drain JOBS CONCURRENCY` runs a worker until the server has recorded that many outcomes.
/// - `both JOBS CALLERS CONCURRENCY` does the two at once.
/// - `lateness JOBS RATE CONCURRENCY` responds with each job's microseconds from due time to
///   handler.
/// - `create-later JOBS CALLERS` and `enqueue-later JOBS CALLERS` create webhook jobs for tomorrow.
final class VersusScenario {
  private static final int LATENESS_WARM_UP_SECONDS = 15;

  private final BenchOptions options;
  private final int jobs;
  private final int callers;
  private final int concurrency;

  VersusScenario(BenchOptions options) {
    this.options = options;
    jobs = options.number("jobs", 20_000);
    callers = options.number("callers", 64);
    concurrency = options.number("concurrency", 100);
  }

  /// Starts one of our clients for the node at a URL.
  @FunctionalInterface
  private interface ClientFactory {
    PeerProcess start(String url) throws IOException;
  }

  String typeScriptAndBullMq() throws IOException, InterruptedException {
    return compareQueues(PeerProcess::node);
  }

  String javaAndBullMq() throws IOException, InterruptedException {
    return compareQueues(url -> PeerProcess.java("ClientWorkloads", url));
  }

  /// Compares with BullMQ, or with the same client on the image that `--with` names.
  private String compareQueues(ClientFactory clients) throws IOException, InterruptedException {
    try (BenchCluster nodes = BenchCluster.start(options);
        PeerProcess ours = clients.start(nodes.leader().url())) {
      if (options.has("with")) {
        if (options.has("quota")) {
          throw new IllegalArgumentException("--with and --quota can't be combined");
        }
        String image = options.text("with", "");
        try (BenchCluster others = BenchCluster.start(options.with("image", image));
            PeerProcess theirs = clients.start(others.leader().url())) {
          return measure(nodes, ours, theirs, image);
        }
      }
      try (RedisServer redis = new RedisServer();
          PeerProcess theirs = PeerProcess.node(redis.url())) {
        return measure(nodes, ours, theirs, "BullMQ");
      }
    }
  }

  private String measure(BenchCluster nodes, PeerProcess ours, PeerProcess theirs, String peer)
      throws IOException {
    PairedRounds rounds = new PairedRounds(nodes, ours, theirs);
    int singleJobs = Math.ceilDiv(jobs, 5);
    String table =
        rounds.measure(
            options,
            peer,
            () -> {
              rounds.time("enqueue, 1 caller", "enqueue", singleJobs, 1);
              rounds.time("enqueue, " + callers + " callers", "enqueue", jobs, callers);
              rounds.time("drain", "drain", singleJobs + jobs, concurrency);
              rounds.time("enqueue and work at once", "both", jobs, callers, concurrency);
            });
    return table + lateness(ours, theirs, peer);
  }

  /// Measures both clients at the same time for `--seconds`, so that they see the same machine.
  private String lateness(PeerProcess ours, PeerProcess theirs, String peer) throws IOException {
    if (options.number("seconds", 15) == 0) {
      return "";
    }
    FutureTask<String> ofPeer = new FutureTask<>(() -> lateness(peer, theirs));
    Thread.ofVirtual().start(ofPeer);
    try {
      return lateness("Scheduled-DB", ours) + ofPeer.get();
    } catch (InterruptedException | ExecutionException e) {
      throw new IOException("measuring the lateness of " + peer + " failed", e);
    }
  }

  private String lateness(String name, PeerProcess client) throws IOException {
    int rate = options.number("rate", 200);
    int counted = rate * options.number("seconds", 15);
    int skipped = rate * LATENESS_WARM_UP_SECONDS;
    long[] micros =
        Arrays.stream(client.ask("lateness", skipped + counted, rate, concurrency).split(" "))
            .skip(skipped)
            .mapToLong(Long::parseLong)
            .toArray();
    return "lateness of %s at %d jobs/s: %s%n"
        .formatted(name, rate, new Percentiles(micros, counted).millis());
  }

  String javaAndDbScheduler() throws IOException, InterruptedException {
    Path programs = PostgresServer.programs();
    if (programs == null || PeerBenchmark.missing() != null) {
      throw new IllegalStateException(PeerBenchmark.missing());
    }
    try (BenchCluster nodes = BenchCluster.start(options);
        PostgresServer database = PostgresServer.start(programs);
        PeerProcess ours = PeerProcess.java("ClientWorkloads", nodes.leader().url());
        PeerProcess theirs =
            PeerProcess.java("DbSchedulerWorkloads", database.url(), String.valueOf(callers))) {
      PairedRounds rounds = new PairedRounds(nodes, ours, theirs);
      return rounds.measure(
          options,
          "db-scheduler",
          () -> {
            rounds.time("create, " + callers + " callers", "create-later", jobs, callers);
            rounds.time("enqueue, " + callers + " callers", "enqueue-later", jobs, callers);
          });
    }
  }
}
