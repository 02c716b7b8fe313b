import io.scheduleddb.testkit.cluster.ApiClient;
import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.ServerProcess;
import io.scheduleddb.testkit.receiver.Receiver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Map;

/// Creates the AOT cache by running one node of the image under a typical workload. The JVM records
/// the classes that it loads and links, and writes the cache on exit. Run it in source-file mode
/// with testkit on the class path: `java Train.java <image>`.
final class Train {
  /// Training takes 22 s on an idle machine with two CPUs, and minutes on a busy one.
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  private static final int ROUNDS = 200;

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
    Map<String, String> settings = Map.of("SCHEDULED_DB_JVM_OPTIONS", options, "SLOT_GAP", "1s");
    try (ServerProcess node = ServerProcess.started(image, folder, settings)) {
      node.awaitHealthy(TIMEOUT);
      drive(node.url());
      Await.until(TIMEOUT, () -> node.output().contains("Commands were run."), node::output);
      node.terminate(TIMEOUT);
      Files.copy(written, cache);
    } finally {
      deleteAll(folder);
    }
    System.out.println(cache + ": " + Files.size(cache) / 1_000_000 + " MB");
  }

  private static void drive(String url) throws IOException, InterruptedException {
    try (ApiClient api = new ApiClient(url);
        Receiver receiver = new Receiver()) {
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
      Instant end = Instant.now().plus(TIMEOUT);
      while (receiver.received().isEmpty()) {
        if (Instant.now().isAfter(end)) {
          throw new IllegalStateException("nothing was delivered");
        }
        Thread.sleep(50);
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
