package io.scheduleddb.bench;

import io.scheduleddb.bench.chart.Median;
import io.scheduleddb.testkit.cluster.ApiClient;
import io.scheduleddb.testkit.cluster.Json;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/// Compares how fast a fair queue and one in the default order drain the same jobs, and finds the
/// position of a new key behind a backlog.
record FairQueueScenario(BenchOptions options) {
  private static final String FAIR = "{\"order\":\"fair\"}";
  private static final String OLDEST = "{\"key_concurrency\":1000}";

  String measure() throws IOException, InterruptedException {
    try (BenchCluster nodes = BenchCluster.start(options)) {
      WorkerQueue fair = queue(nodes, "fair", FAIR);
      WorkerQueue oldest = queue(nodes, "oldest", OLDEST);
      return compare(fair, oldest, 1) + compare(fair, oldest, 10_000) + newKey(fair);
    }
  }

  private static WorkerQueue queue(BenchCluster nodes, String name, String settings)
      throws IOException, InterruptedException {
    send(nodes, "PUT", "/queues/" + name, settings);
    return new WorkerQueue(nodes, name);
  }

  private String compare(WorkerQueue fair, WorkerQueue oldest, int keys)
      throws IOException, InterruptedException {
    int jobs = options.number("jobs", 20_000);
    List<Double> ratios = new ArrayList<>();
    for (int round = -options.number("warmup", 2); round < options.number("rounds", 5); round++) {
      oldest.add(jobs, i -> key(i % keys));
      fair.add(jobs, i -> key(i % keys));
      oldest.awaitQueued();
      double ratio = (double) drainNanos(oldest, jobs) / drainNanos(fair, jobs);
      if (round >= 0) {
        ratios.add(ratio);
      }
    }
    return String.format(
        Locale.ROOT,
        "%d keys: fair drains %.2f times as fast as oldest (%.2f to %.2f)%n",
        keys,
        Median.of(ratios),
        Collections.min(ratios),
        Collections.max(ratios));
  }

  private String newKey(WorkerQueue fair) throws IOException, InterruptedException {
    int backlog = options.number("pending", 100_000);
    fair.add(backlog, i -> key(i % 4));
    fair.add(1, _ -> "\"id\":\"new\"," + key(4));
    int index = poll(fair, "job_id").indexOf("new");
    if (index < 0) {
      throw new IllegalStateException("the new key wasn't in the first poll");
    }
    return "behind %d jobs on four keys, a new key is start number %d%n"
        .formatted(backlog, index + 1);
  }

  private static String key(int number) {
    return "\"concurrency_key\":\"tenant-" + number + "\",";
  }

  private static long drainNanos(WorkerQueue queue, int jobs)
      throws IOException, InterruptedException {
    long start = System.nanoTime();
    for (int left = jobs; left > 0; ) {
      List<String> tokens = poll(queue, "token");
      send(
          queue.nodes(),
          "POST",
          "/leases/batch",
          tokens.stream()
              .map(token -> "{\"token\":\"" + token + "\",\"action\":\"complete\"}")
              .collect(Collectors.joining(",", "{\"reports\":[", "]}")));
      left -= tokens.size();
    }
    return System.nanoTime() - start;
  }

  /// Takes leases, and returns one field of each.
  private static List<String> poll(WorkerQueue queue, String field)
      throws IOException, InterruptedException {
    var response =
        send(
            queue.nodes(),
            "POST",
            "/queues/" + queue.name() + "/leases",
            "{\"handlers\":[\"noop\"],\"max\":100}");
    return Json.objects(response.json(), "leases").stream()
        .map(lease -> String.valueOf(lease.get(field)))
        .toList();
  }

  private static ApiClient.Response send(
      BenchCluster nodes, String method, String path, String body)
      throws IOException, InterruptedException {
    ApiClient.Response response = nodes.send(method, path, body);
    if (!response.isOk()) {
      throw new IllegalStateException(path + " failed: " + response.body());
    }
    return response;
  }
}
