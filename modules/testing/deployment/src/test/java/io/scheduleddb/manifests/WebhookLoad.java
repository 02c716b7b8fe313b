package io.scheduleddb.manifests;

import io.scheduleddb.testkit.cluster.ServerCluster;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/// Creates webhook jobs at a steady rate on all nodes, and records when each was acknowledged.
final class WebhookLoad implements AutoCloseable {
  private static final int MAX_OPEN_REQUESTS = 200;

  private final Map<String, Instant> acknowledged = new ConcurrentHashMap<>();
  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private final ExecutorService requests = Executors.newVirtualThreadPerTaskExecutor();
  private final Semaphore permits = new Semaphore(MAX_OPEN_REQUESTS);
  private final AtomicInteger count = new AtomicInteger();

  WebhookLoad(ServerCluster cluster, String url, int jobsPerSecond) {
    Runnable next =
        () -> {
          if (permits.tryAcquire()) {
            // A request that fails is simply not acknowledged.
            var _ = requests.submit(() -> create(cluster, url));
          }
        };
    var _ = timer.scheduleAtFixedRate(next, 0, 1_000_000 / jobsPerSecond, TimeUnit.MICROSECONDS);
  }

  private String create(ServerCluster cluster, String url) throws Exception {
    int number = count.incrementAndGet();
    String id = "job-" + number;
    String job = "{\"id\":\"%s\",\"delay\":\"2s\",\"webhook_url\":\"%s\"}".formatted(id, url);
    try {
      if (cluster.node(number % cluster.nodes().size() + 1).api().post("/jobs", job).isOk()) {
        acknowledged.put(id, Instant.now());
      }
      return id;
    } finally {
      permits.release();
    }
  }

  /// Returns a live view of the times of acknowledgment, by job ID.
  Map<String, Instant> acknowledged() {
    return acknowledged;
  }

  @Override
  public void close() {
    timer.close();
    requests.close();
  }
}
