package io.scheduleddb.bench;

import io.scheduleddb.testkit.cluster.ApiClient;
import io.scheduleddb.testkit.cluster.Network;
import io.scheduleddb.testkit.cluster.ServerCluster;
import io.scheduleddb.testkit.cluster.ServerProcess;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The node or cluster under test, started from the linked image with no data. The data is left in
/// a temporary directory after the benchmark.
final class BenchCluster implements AutoCloseable {
  private static final int BATCH = 2_000;

  private static final String ADMIN = "the-key-of-the-administrator";

  private static final Duration START = Duration.ofSeconds(120);

  /// The timeout is long because requests with expensive schedules take seconds.
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(120);

  private final ServerCluster cluster;
  private final ServerProcess leader;
  private final ApiClient client;
  private final int percent;

  /// The API key, or empty if none is required.
  private final String key;

  private @Nullable CpuQuota quota;

  private BenchCluster(ServerCluster cluster, ServerProcess leader, int percent, String key) {
    this.cluster = cluster;
    this.leader = leader;
    this.client = new ApiClient(leader.url(), REQUEST_TIMEOUT);
    this.percent = percent;
    this.key = key;
  }

  /// Starts the nodes. The options are `--image`, `--nodes`, `--quota` (percent of a CPU per node)
  /// and `--secured` (API keys, an audit log and signed calls).
  static BenchCluster start(BenchOptions options)
      throws IOException, InterruptedException, TimeoutException {
    boolean secured = options.has("secured");
    int nodes = options.number("nodes", 1);
    Path image = Path.of(options.text("image", "target/scheduled-db"));
    Path directory = Files.createTempDirectory("bench");
    Map<String, String> settings = new HashMap<>();
    settings.put("LOG_LEVEL", "warn");
    settings.put("MAX_IN_FLIGHT", "1024");
    settings.put("MAX_IN_FLIGHT_PER_HOST", "" + options.number("per-host", 1024));
    if (secured) {
      Path admin = Files.writeString(directory.resolve("admin.key"), ADMIN);
      Path secrets = Files.writeString(directory.resolve("secrets.key"), "0f".repeat(32));
      settings.put("ADMIN_KEY_FILE", admin.toString());
      settings.put("SECRETS_KEY_FILE", secrets.toString());
      settings.put("SIGNING_SECRET", "signing");
    }
    settings.put("SLOT_GAP", "10s");
    // Pass on the user's JVM options, for example for a flight recording.
    settings.put(
        "SCHEDULED_DB_JVM_OPTIONS", System.getenv().getOrDefault("SCHEDULED_DB_JVM_OPTIONS", ""));
    if (nodes == 1) {
      settings.put("DISCOVERY_STRATEGY", "none");
    }
    ServerCluster cluster =
        new ServerCluster(
            new ServerCluster.Options(image.toRealPath(), directory, settings),
            Network.loopback(),
            nodes);
    ServerProcess leader = cluster.form(START);
    String key = secured ? key(leader.api()) : "";
    return new BenchCluster(cluster, leader, options.number("quota", 0), key);
  }

  /// Creates a signing secret and an API key, and returns the key.
  private static String key(ApiClient api) throws IOException, InterruptedException {
    Map<String, String> admin = Map.of("Authorization", "Bearer " + ADMIN);
    api.send("PUT", "/secrets/signing", "{\"value\":\"whsec_MfKQ9r8GKYqrTwjU\"}", admin);
    String wanted = "{\"name\":\"bench\",\"scopes\":[\"read\",\"write\"]}";
    return String.valueOf(api.send("POST", "/keys", wanted, admin).json().get("key"));
  }

  /// Returns the value of the `Authorization` header, or an empty string if none is needed.
  String authorization() {
    return key.isEmpty() ? "" : "Bearer " + key;
  }

  /// Starts enforcing `--quota` on each node.
  void limited() throws IOException {
    List<List<Long>> machines = cluster.nodes().stream().map(node -> List.of(node.pid())).toList();
    quota = percent == 0 ? null : CpuQuota.of(machines, percent);
  }

  /// Returns the HTTP port of each node.
  List<Integer> ports() {
    return cluster.nodes().stream().map(node -> URI.create(node.url()).getPort()).toList();
  }

  /// Starts measuring the CPU time of all nodes.
  CpuTime cpu() {
    return CpuTime.of(cluster.nodes().stream().map(ServerProcess::pid).toList());
  }

  /// Starts measuring the leader's CPU time.
  CpuTime leaderCpu() {
    return CpuTime.of(List.of(leader.pid()));
  }

  /// Returns the leader's resident memory in bytes.
  long leaderMemory() throws IOException {
    try (Stream<String> lines = Files.lines(Path.of("/proc", leader.pid() + "", "status"))) {
      return lines
          .filter(line -> line.startsWith("VmRSS:"))
          .mapToLong(line -> 1024 * Long.parseLong(line.replaceAll("\\D", "")))
          .sum();
    }
  }

  /// Creates `count` jobs. `json` returns the request body for the job with a given index.
  void create(int count, IntFunction<String> json) throws IOException, InterruptedException {
    create("", count, json);
  }

  /// Creates jobs in the namespace whose routes begin with `prefix`.
  void create(String prefix, int count, IntFunction<String> json)
      throws IOException, InterruptedException {
    for (int from = 0; from < count; from += BATCH) {
      String jobs =
          IntStream.range(from, Math.min(count, from + BATCH))
              .mapToObj(json)
              .collect(Collectors.joining(",", "[", "]"));
      ApiClient.Response response = send("POST", prefix + "/jobs/batch", jobs);
      if (!response.isOk() || !response.body().endsWith("\"refused\":0}")) {
        throw new IllegalStateException("jobs refused: " + response.body());
      }
    }
  }

  /// Sends a request to the leader.
  ApiClient.Response send(String method, String path, String json)
      throws IOException, InterruptedException {
    Map<String, String> headers =
        key.isEmpty() ? Map.of() : Map.of("Authorization", authorization());
    return client.send(method, path, json, headers);
  }

  /// Sends a request that must succeed.
  void change(String method, String path, String json) throws IOException, InterruptedException {
    ApiClient.Response response = send(method, path, json);
    if (!response.isOk()) {
      throw new IllegalStateException(method + " " + path + " was refused: " + response.body());
    }
  }

  /// Returns the JSON of a job that calls `url` at `due`. The job's ID is `name`; if `name` is
  /// empty, the server generates the ID.
  static String job(String name, Instant due, String url) {
    String id = name.isEmpty() ? "" : "\"id\":\"" + name + "\",";
    return "{" + id + "\"timestamp\":\"" + due + "\",\"webhook_url\":\"" + url + "\"}";
  }

  /// Returns a job that calls `url` at `anchor` and then every `interval`.
  static String recurring(String name, Instant anchor, Duration interval, String url) {
    return "{\"id\":\"%s\",\"interval\":\"%s\",\"anchor\":\"%s\",\"webhook_url\":\"%s\"}"
        .formatted(name, interval, anchor, url);
  }

  @Override
  public void close() {
    client.close();
    cluster.close();
    if (quota != null) {
      quota.close();
    }
  }
}
