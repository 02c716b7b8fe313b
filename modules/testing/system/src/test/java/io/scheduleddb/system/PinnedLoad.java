package io.scheduleddb.system;

import com.sun.net.httpserver.HttpServer;
import io.scheduleddb.testkit.cluster.ApiClient;
import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.Json;
import io.scheduleddb.testkit.cluster.ServerCluster;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/// Gives each node a producer of webhooks and of worker jobs with a single attempt, and a worker.
/// Like an SDK, a worker repeats a failed request on another node. Unlike one, it keeps returning
/// to its own node, however sick that is.
final class PinnedLoad implements AutoCloseable {
  private static final Duration PERIOD = Duration.ofMillis(400);
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  /// When each job's creation was acknowledged, and when it first ran, by `System.nanoTime`.
  final Map<String, Long> created = new ConcurrentHashMap<>();

  final Map<String, Long> called = new ConcurrentHashMap<>();
  final Map<String, Long> leased = new ConcurrentHashMap<>();
  final Set<String> leasedTwice = ConcurrentHashMap.newKeySet();

  private final List<ApiClient> nodes;
  private final HttpServer receiver;
  private final String queue = UUID.randomUUID().toString();
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final List<Future<?>> producers = new ArrayList<>();
  private volatile boolean isProducing = true;

  PinnedLoad(ServerCluster cluster) throws IOException {
    nodes = cluster.nodes().stream().map(node -> new ApiClient(node.url(), TIMEOUT)).toList();
    receiver = HttpServer.create(new InetSocketAddress(cluster.network().here(), 0), 0);
    receiver.createContext(
        "/",
        exchange -> {
          called.putIfAbsent(exchange.getRequestURI().getQuery(), System.nanoTime());
          exchange.sendResponseHeaders(200, -1);
          exchange.close();
        });
    receiver.start();
    for (int i = 0; i < nodes.size(); i++) {
      int node = i;
      producers.add(threads.submit(() -> produce(node, cluster.nodes().get(node).node())));
      var _ = threads.submit(() -> work(node));
    }
  }

  /// The IDs of its jobs begin with the node's name.
  private Void produce(int node, String name) throws InterruptedException {
    String url =
        "http://%s:%d/?"
            .formatted(receiver.getAddress().getHostString(), receiver.getAddress().getPort());
    for (int i = 0; isProducing; i++) {
      String id = name + "-" + queue + "-" + i;
      String target =
          i % 2 == 0
              ? "'webhook_url':'" + url + id + "'"
              : "'queue':'" + queue + "','handler':'h','retry':{'max_attempts':1}";
      if (post(node, "/jobs", "{'id':'%s','delay':'0s',%s}".formatted(id, target)).isOk()) {
        created.put(id, System.nanoTime());
      }
      Await.pause(PERIOD);
    }
    return null;
  }

  private Void work(int node) throws InterruptedException {
    for (int i = 0; ; i++) {
      String poll =
          "{'worker':'w%d','handlers':['h'],'max':10,'wait':'1s','request_id':'r%d'}"
              .formatted(node, i);
      for (var lease :
          Json.objects(insist(node, "/queues/" + queue + "/leases", poll).json(), "leases")) {
        String id = String.valueOf(lease.get("job_id"));
        if (leased.putIfAbsent(id, System.nanoTime()) != null) {
          leasedTwice.add(id);
        }
        var _ =
            threads.submit(() -> insist(node, "/leases/" + lease.get("token") + "/complete", "{}"));
      }
    }
  }

  private ApiClient.Response insist(int first, String path, String body)
      throws InterruptedException {
    for (int node = first; ; node++) {
      ApiClient.Response response = post(node % nodes.size(), path, body);
      if (response.status() < 500) {
        return response;
      }
      Await.pause(PERIOD);
    }
  }

  private ApiClient.Response post(int node, String path, String body) throws InterruptedException {
    try {
      return nodes.get(node).post(path, body.replace('\'', '"'));
    } catch (IOException e) {
      return new ApiClient.Response(599, e.toString(), null, 0);
    }
  }

  void stopProducing() throws InterruptedException, ExecutionException {
    isProducing = false;
    for (Future<?> producer : producers) {
      producer.get();
    }
  }

  /// Returns the acknowledged jobs that haven't run.
  List<String> missing() {
    return created.keySet().stream()
        .filter(id -> !called.containsKey(id) && !leased.containsKey(id))
        .toList();
  }

  @Override
  public void close() {
    threads.shutdownNow();
    threads.close();
    receiver.stop(0);
    nodes.forEach(ApiClient::close);
  }
}
