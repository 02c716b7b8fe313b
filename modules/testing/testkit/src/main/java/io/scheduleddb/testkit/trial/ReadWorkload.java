package io.scheduleddb.testkit.trial;

import io.scheduleddb.testkit.checker.History.Read;
import io.scheduleddb.testkit.cluster.ApiClient.Response;
import io.scheduleddb.testkit.cluster.ClusterClient;
import io.scheduleddb.testkit.cluster.ClusterClient.Reached;
import io.scheduleddb.testkit.cluster.Json;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/// A client that reads the jobs that other clients create, usually the newest job. Each read is
/// linearizable and goes to a random node. The client runs on one thread, but any thread can add
/// jobs.
final class ReadWorkload {
  private final ClusterClient clusterClient;
  private final Random random;
  private final List<String> jobs = Collections.synchronizedList(new ArrayList<>());
  final ClientFailures failures = new ClientFailures();
  final List<Read> reads = new ArrayList<>();

  ReadWorkload(ClusterClient clusterClient, long seed) {
    this.clusterClient = clusterClient;
    this.random = new Random(seed);
  }

  /// Adds a job to read.
  void add(String job) {
    jobs.add(job);
  }

  /// Reads a job every `pause` until `over` is released.
  void run(Duration pause, CountDownLatch over) throws InterruptedException {
    while (!over.await(pause.toNanos(), TimeUnit.NANOSECONDS)) {
      int size = jobs.size();
      if (size > 0) {
        int back = random.nextInt(4) == 0 ? random.nextInt(size) : 0;
        read(jobs.get(size - 1 - back));
      }
    }
  }

  private void read(String job) throws InterruptedException {
    Instant requestedAt = Instant.now();
    Reached reached = clusterClient.send("GET", "/jobs/" + job, "", random);
    Response response = reached.response();
    if (response.isOk()) {
      String status = Json.text(response.json(), "status");
      reads.add(new Read(job, reached.node(), requestedAt, Instant.now(), status));
    } else if (response.status() == 404) {
      reads.add(new Read(job, reached.node(), requestedAt, Instant.now(), null));
    } else {
      failures.note(reached, job);
    }
  }
}
