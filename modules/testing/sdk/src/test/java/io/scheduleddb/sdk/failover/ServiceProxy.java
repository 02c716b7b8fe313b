package io.scheduleddb.sdk.failover;

import io.scheduleddb.testkit.cluster.ApiClient;
import io.scheduleddb.testkit.cluster.NodePlace;
import io.scheduleddb.testkit.cluster.ServerProcess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;

/// One address for several nodes, like the Service in `k8s/`. It sends each new connection to a
/// random ready node, and leaves open connections alone. Its readiness probe is the StatefulSet's.
final class ServiceProxy implements AutoCloseable {
  private static final Duration PROBE_PERIOD = Duration.ofSeconds(5);
  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(3);
  private static final int FAILURE_THRESHOLD = 2;

  private final ServerSocket server = new ServerSocket(0, 200, InetAddress.getLoopbackAddress());
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final Set<NodePlace> ready = ConcurrentHashMap.newKeySet();
  private final Map<NodePlace, Long> lastWriteNanos = new ConcurrentHashMap<>();

  ServiceProxy(List<ServerProcess> nodes) throws IOException {
    for (ServerProcess node : nodes) {
      ready.add(node.place());
      threads.execute(() -> probe(node.place()));
    }
    threads.execute(this::accept);
  }

  String url() {
    return "http://127.0.0.1:" + server.getLocalPort();
  }

  int readyNodes() {
    return ready.size();
  }

  /// Returns the nodes that have received a `POST` request within `period`.
  Set<NodePlace> writtenWithin(Duration period) {
    long now = System.nanoTime();
    return lastWriteNanos.entrySet().stream()
        .filter(each -> now - each.getValue() < period.toNanos())
        .map(Map.Entry::getKey)
        .collect(Collectors.toSet());
  }

  private void probe(NodePlace node) {
    try (ApiClient api = new ApiClient(node.url(), PROBE_TIMEOUT)) {
      for (int failures = 0; ; ) {
        long start = System.nanoTime();
        failures = isReady(api) ? 0 : failures + 1;
        if (failures == 0) {
          ready.add(node);
        } else if (failures >= FAILURE_THRESHOLD) {
          ready.remove(node);
        }
        Thread.sleep(PROBE_PERIOD.minusNanos(System.nanoTime() - start));
      }
    } catch (InterruptedException _) {
      // The proxy was closed.
    }
  }

  private static boolean isReady(ApiClient api) throws InterruptedException {
    try {
      return api.get("/health/ready").isOk();
    } catch (IOException _) {
      return false;
    }
  }

  private void accept() {
    try {
      while (true) {
        Socket client = server.accept();
        threads.execute(() -> forward(client));
      }
    } catch (IOException _) {
      // The proxy was closed.
    }
  }

  private void forward(Socket client) {
    List<NodePlace> nodes = List.copyOf(ready);
    try (client) {
      if (!nodes.isEmpty()) {
        NodePlace node = nodes.get(ThreadLocalRandom.current().nextInt(nodes.size()));
        Socket backend = new Socket(node.host(), node.httpPort());
        threads.execute(() -> copy(backend, client, () -> {}));
        copy(client, backend, () -> lastWriteNanos.put(node, System.nanoTime()));
      }
    } catch (IOException _) {
      // The node is down, so the client sees its connection close.
    }
  }

  private static void copy(Socket from, Socket to, Runnable onPost) {
    try (from;
        to) {
      to.setTcpNoDelay(true);
      byte[] buffer = new byte[8192];
      for (int count; (count = from.getInputStream().read(buffer)) >= 0; ) {
        if (new String(buffer, 0, count, StandardCharsets.ISO_8859_1).startsWith("POST ")) {
          onPost.run();
        }
        to.getOutputStream().write(buffer, 0, count);
      }
    } catch (IOException _) {
      // The other direction has ended.
    }
  }

  @Override
  public void close() throws IOException {
    server.close();
    threads.shutdownNow();
  }
}
