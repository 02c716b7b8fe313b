package io.scheduleddb.system;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.system.Containers.Container;
import io.scheduleddb.testkit.cluster.ApiClient;
import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.receiver.Behavior;
import io.scheduleddb.testkit.receiver.Receiver;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/// Measures the container's resource needs, which `scripts/container test` prints. Use
/// `-Dcontainer.memory=160m` to try another limit.
@EnabledIfSystemProperty(named = Containers.IMAGE, matches = ".+")
@Timeout(300)
class ContainerLimitsIT {
  private static final Duration WAIT_TIMEOUT = Duration.ofSeconds(60);

  /// The time that the startup probe allows: 60 attempts, two seconds apart.
  private static final Duration START = Duration.ofSeconds(120);

  private static final String MEMORY = System.getProperty("container.memory", Containers.MEMORY);

  /// Less than the manifests request, to prove that there is headroom.
  private static final String UNDER_LOAD = System.getProperty("container.memory", "192m");

  private static final int JOBS = 30_000;
  private static final int CLIENTS = 32;
  private static final Duration AHEAD = Duration.ofSeconds(15);

  @Test
  void startsInTimeOnAFifthOfACpu() throws Exception {
    try (Containers containers = new Containers(MEMORY)) {
      Container node = containers.start("n1", "--cpus=0.2");
      Duration started = node.await("/health/started", START);
      Duration ready = started.plus(node.await("/health/ready", WAIT_TIMEOUT));
      System.out.printf(
          "on 0.2 CPU and %s: started after %d ms, ready after %d ms, takes %s%n",
          MEMORY, started.toMillis(), ready.toMillis(), mostMemory(node));
    }
  }

  @Test
  void staysWithinItsMemoryLimitDuringALargeBurst() throws Exception {
    CountDownLatch delivered = new CountDownLatch(JOBS);
    Behavior counting = Behavior.counting(delivered, Behavior.status(200));
    try (Containers containers = new Containers(UNDER_LOAD)) {
      Container node = containers.start("n1", "--cpus=1");
      node.await("/health/ready", WAIT_TIMEOUT);
      try (Receiver receiver = new Receiver(containers.here()).on("/", counting);
          ApiClient api = node.api()) {
        create(api, receiver.url("/"));
        Await.within(WAIT_TIMEOUT.multipliedBy(2))
            .until(
                "all jobs are delivered",
                () -> delivered.getCount() == 0 || !node.isRunning(),
                () -> delivered.getCount() + " aren't delivered");
      }
      assertTrue(node.isRunning(), node::log);
      System.out.printf(
          "%d jobs at one instant on 1 CPU and %s: takes %s%n", JOBS, UNDER_LOAD, mostMemory(node));
    }
  }

  private static void create(ApiClient api, String url) throws Exception {
    String due = Instant.now().plus(AHEAD).toString();
    String job = "{\"timestamp\":\"%s\",\"webhook_url\":\"%s\"}".formatted(due, url);
    Callable<Integer> post = () -> api.post("/jobs", job).status();
    try (ExecutorService clients = Executors.newFixedThreadPool(CLIENTS)) {
      for (Future<Integer> status : clients.invokeAll(Collections.nCopies(JOBS, post))) {
        assertEquals(201, status.get());
      }
    }
  }

  /// Returns the container's peak memory usage, including reclaimable page cache.
  private static String mostMemory(Container node) throws Exception {
    String files = "/sys/fs/cgroup/memory.peak /sys/fs/cgroup/memory/memory.max_usage_in_bytes";
    String most = node.exec("sh", "-c", "cat " + files + " 2>/dev/null || true");
    return most.isEmpty() ? "?" : (Long.parseLong(most) >> 20) + " MiB at most";
  }
}
