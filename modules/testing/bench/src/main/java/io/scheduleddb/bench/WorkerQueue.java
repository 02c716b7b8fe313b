package io.scheduleddb.bench;

import io.scheduleddb.testkit.cluster.ApiClient;
import io.scheduleddb.testkit.cluster.Await;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.function.IntFunction;

/// A queue of empty worker jobs with the handler `noop`.
record WorkerQueue(BenchCluster nodes, String name) {
  private static final Duration TIMEOUT = Duration.ofMinutes(30);

  /// Creates jobs that are due now. Their leases don't expire during a benchmark.
  void add(int jobs) throws IOException, InterruptedException {
    add(jobs, _ -> "");
  }

  /// Like [#add(int)], with further JSON members for each job, each followed by a comma.
  void add(int jobs, IntFunction<String> members) throws IOException, InterruptedException {
    nodes.create(
        jobs,
        i ->
            """
            {%s"timestamp":"%s","queue":"%s","handler":"noop",\
            "heartbeat_timeout":"24h","work_timeout":"24h"}\
            """
                .formatted(members.apply(i), Instant.now(), name));
  }

  /// Waits until jobs wait for a worker and the log is idle, so that all of them are in the queue.
  void awaitQueued() throws IOException, InterruptedException {
    Await.within(TIMEOUT)
        .until(
            "all jobs are queued",
            () -> count("waiting") > 0 && logEntriesDuring(Duration.ofSeconds(2)) == 0);
  }

  /// Returns how many entries the log gains during `span`.
  long logEntriesDuring(Duration span) throws IOException, InterruptedException {
    long before = read().index();
    Await.pause(span);
    return read().index() - before;
  }

  /// Returns a count of the queue, such as `waiting` or `leased`.
  long count(String field) throws IOException, InterruptedException {
    return read().json().get(field) instanceof Number count ? count.longValue() : 0;
  }

  private ApiClient.Response read() throws IOException, InterruptedException {
    return nodes.send("GET", "/queues/" + name, "");
  }
}
