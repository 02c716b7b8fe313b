import io.scheduleddb.testkit.cluster.ApiClient;
import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.Network;
import io.scheduleddb.testkit.cluster.Operator;
import io.scheduleddb.testkit.cluster.ServerCluster;
import io.scheduleddb.testkit.cluster.ServerProcess;
import io.scheduleddb.testkit.receiver.Receiver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/// Creates the AOT cache by running a node of the image under a typical workload, first as the
/// leader of two nodes and then as the follower. The JVM records the classes that it loads and
/// links, and writes the cache on exit. Run it in source-file mode with testkit on the class path:
/// `java Train.java <image>`.
final class Train {
  /// Training takes half a minute on an idle machine with two CPUs, and minutes on a busy one.
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  private static final int ROUNDS = 50;
  private static final int BURST = 100;

  private Train() {}

  static void main(String[] args) throws Exception {
    Path image = Path.of(args[0]).toAbsolutePath();
    Path cache = image.resolve("lib/scheduled-db.aot");
    Path folder = Files.createTempDirectory("scheduled-db-train");
    Path written = folder.resolve("cache.aot");
    Files.deleteIfExists(cache);
    // Method profiles aren't recorded: compiling from them made job creation up to a third more
    // expensive than profiling at run time. These options precede the launcher's -m, and the first
    // -m takes effect.
    String options =
        "-XX:-AOTRecordTraining -XX:AOTCacheOutput="
            + written
            + " -m io.scheduleddb.server/io.scheduleddb.server.AotTraining";
    // The limit exceeds every disk, because training stores little and needs no headroom.
    Map<String, String> settings = Map.of("SLOT_GAP", "1s", "QUEUE_STORAGE_LIMIT", "1000000TB");
    try (ServerCluster cluster =
        new ServerCluster(
            new ServerCluster.Options(image, folder, settings), Network.loopback(), 1)) {
      ServerProcess node = cluster.node(1).set("SCHEDULED_DB_JVM_OPTIONS", options);
      node.start().awaitHealthy(TIMEOUT);
      Await.within(TIMEOUT)
          .until(
              "the node has run its commands",
              () -> node.output().contains("Commands were run."),
              node::output);
      ServerProcess other = cluster.add(Map.of()).start();
      cluster.awaitMembers(TIMEOUT, cluster.nodes());
      drive(other.url());
      Await.within(TIMEOUT)
          .until(
              "leadership is transferred",
              () -> new Operator(node.api()).lead(other.node()).isOk(),
              node::output);
      cluster.awaitAgreed(TIMEOUT, cluster.nodes());
      drive(node.url());
      node.terminate(TIMEOUT);
      Files.copy(written, cache);
    } finally {
      deleteAll(folder);
    }
    System.out.println(cache + ": " + Files.size(cache) / 1_000_000 + " MB");
  }

  private static void drive(String url) throws IOException, InterruptedException {
    try (ApiClient api = new ApiClient(url);
        Receiver receiver = new Receiver();
        ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      String target = "\"webhook_url\":\"" + receiver.url("/") + "\"}";
      String once = "{\"delay\":\"1s\",\"payload\":{\"n\":1}," + target;
      String weekly =
          "{\"cron_expression\":\"0 9 * * 1-5\",\"time_zone\":\"Europe/Madrid\"," + target;
      for (int i = 0; i < ROUNDS; i++) {
        require(api.post("/jobs", i % 2 == 0 ? once : weekly));
        require(api.get("/jobs?limit=10"));
        if (i % 10 == 0) {
          require(api.get("/health"));
          require(api.get("/metrics"));
        }
      }
      // A burst is delegated to the follower. The HTTPS call fails, but loads the TLS client.
      require(api.post("/jobs/batch", "[" + (once + ",").repeat(BURST - 1) + once + "]"));
      String https = "https://127.0.0.1:" + silent.getLocalPort() + "/";
      require(api.post("/jobs", once.replace(receiver.url("/"), https)));
      work(api);
      Await.within(TIMEOUT)
          .untilValue(
              "all calls are delivered",
              () -> receiver.received().size(),
              it -> it >= BURST + ROUNDS / 2);
    }
  }

  /// Leases a job and reports on it, as a worker does.
  private static void work(ApiClient api) throws IOException, InterruptedException {
    require(api.post("/jobs", "{\"delay\":\"0s\",\"queue\":\"training\",\"handler\":\"run\"}"));
    ApiClient.Response poll =
        api.post("/queues/training/leases", "{\"handlers\":[\"run\"],\"wait\":\"5s\"}");
    require(poll);
    if (poll.json().get("leases") instanceof List<?> leases) {
      for (Object lease : leases) {
        String path = "/leases/" + ((Map<?, ?>) lease).get("token");
        require(api.post(path + "/heartbeat", "{\"progress\":0.5}"));
        require(api.post(path + "/complete", "{}"));
      }
    }
  }

  private static void require(ApiClient.Response response) {
    if (!response.isOk()) {
      throw new IllegalStateException(response.status() + " " + response.body());
    }
  }

  private static void deleteAll(Path folder) throws IOException {
    try (var files = Files.walk(folder)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }
}
