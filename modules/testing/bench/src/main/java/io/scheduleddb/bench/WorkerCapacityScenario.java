package io.scheduleddb.bench;

import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.Json;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;

/// Checks that a node holds many waiting jobs, open leases and idle polls at once in its default
/// heap. It fails unless every poll then receives a job.
final class WorkerCapacityScenario {
  private static final Duration IDLE = Duration.ofSeconds(10);
  private static final int POLLS_PER_STEP = 50;

  private final BenchOptions options;

  WorkerCapacityScenario(BenchOptions options) {
    this.options = options;
  }

  String measure() throws IOException, InterruptedException {
    int waiting = options.number("jobs", 1_000_000);
    int leases = options.number("leases", 100_000);
    int pollers = options.number("pollers", 2_000);
    try (BenchCluster nodes = BenchCluster.start(options);
        HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
      WorkerQueue full = new WorkerQueue(nodes, "full");
      full.add(waiting + leases);
      full.awaitQueued();
      lease(full, leases);
      long entriesBefore = full.logEntriesDuring(IDLE);
      WorkerQueue empty = new WorkerQueue(nodes, "empty");
      List<CompletableFuture<HttpResponse<String>>> polls = poll(http, empty, pollers);
      long entries = full.logEntriesDuring(IDLE);
      String memory = memory(nodes);
      empty.add(pollers);
      polls.stream().map(CompletableFuture::join).forEach(WorkerCapacityScenario::checkLeased);
      return String.format(
          Locale.ROOT,
          "%d waiting jobs, %d open leases and %d idle polls: %s%n"
              + "log entries in %d s: %d with the polls, %d without; every poll then got a job%n",
          waiting,
          leases,
          pollers,
          memory,
          IDLE.toSeconds(),
          entries,
          entriesBefore);
    }
  }

  private static void lease(WorkerQueue queue, int count) throws IOException, InterruptedException {
    for (int left = count; left > 0; ) {
      String body = "{\"handlers\":[\"noop\"],\"max\":" + Math.min(100, left) + "}";
      var response = queue.nodes().send("POST", "/queues/" + queue.name() + "/leases", body);
      int taken = response.isOk() ? Json.objects(response.json(), "leases").size() : 0;
      if (taken == 0) {
        throw new IllegalStateException("a poll got no lease: " + response.body());
      }
      left -= taken;
    }
  }

  /// Opens the polls gradually, so that they don't exceed the limit on concurrent requests.
  private static List<CompletableFuture<HttpResponse<String>>> poll(
      HttpClient http, WorkerQueue queue, int count) throws InterruptedException {
    int port = queue.nodes().ports().getFirst();
    URI uri = URI.create("http://127.0.0.1:" + port + "/queues/" + queue.name() + "/leases");
    List<CompletableFuture<HttpResponse<String>>> polls = new ArrayList<>();
    for (int i = 1; i <= count; i++) {
      String body = "{\"handlers\":[\"noop\"],\"wait\":\"50s\",\"worker\":\"w" + i + "\"}";
      HttpRequest request =
          HttpRequest.newBuilder(uri)
              .header("Content-Type", "application/json")
              .POST(HttpRequest.BodyPublishers.ofString(body))
              .build();
      polls.add(http.sendAsync(request, HttpResponse.BodyHandlers.ofString()));
      if (i % POLLS_PER_STEP == 0) {
        Await.pause(Duration.ofMillis(100));
      }
    }
    return polls;
  }

  private static void checkLeased(HttpResponse<String> poll) {
    if (poll.statusCode() != 200 || Json.objects(Json.object(poll.body()), "leases").isEmpty()) {
      throw new IllegalStateException("an idle poll got no job: " + poll.body());
    }
  }

  private static String memory(BenchCluster nodes) throws IOException, InterruptedException {
    String metrics = nodes.send("GET", "/metrics", "").body();
    return String.format(
        Locale.ROOT,
        "heap %.0f of %.0f MB (including garbage), resident %.0f MB",
        gauge(metrics, "memory_used_heap_bytes") / 1e6,
        gauge(metrics, "memory_max_heap_bytes") / 1e6,
        nodes.leaderMemory() / 1e6);
  }

  private static double gauge(String metrics, String name) {
    return metrics
        .lines()
        .filter(line -> line.startsWith(name))
        .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
        .findFirst()
        .orElseThrow();
  }
}
