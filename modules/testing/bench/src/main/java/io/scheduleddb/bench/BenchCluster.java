package io.scheduleddb.bench;

import io.scheduleddb.testkit.cluster.ApiClient;
import io.scheduleddb.testkit.cluster.Network;
import io.scheduleddb.testkit.cluster.ServerCluster;
import io.scheduleddb.testkit.cluster.ServerProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The node or cluster under test, started from the linked image with no data.
final class BenchCluster implements AutoCloseable {
  private static final int BATCH = 2_000;

  private static final String ADMIN = "the-key-of-the-administrator";

  private static final Duration START = Duration.ofSeconds(120);

  /// The timeout is long because requests with expensive schedules take seconds.
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(120);

  private final ServerCluster cluster;
  private final Path directory;
  private final ServerProcess leader;
  private final ApiClient client;
  private final @Nullable CpuQuota quota;

  /// The API key, or empty if none is required.
  private final String key;

  private BenchCluster(
      ServerCluster cluster,
      Path directory,
      ServerProcess leader,
      @Nullable CpuQuota quota,
      String key) {
    this.cluster = cluster;
    this.directory = directory;
    this.leader = leader;
    this.client = new ApiClient(leader.url(), REQUEST_TIMEOUT);
    this.quota = quota;
    this.key = key;
  }

  /// Starts the nodes. The options are `--image`, `--nodes`, `--quota` (percent of a CPU per node)
  /// or `--memory` (MiB per node), and `--secured` (API keys, an audit log and signed calls). The
  /// quota is lifted from here until [#limited], unless `--cold` is set.
  static BenchCluster start(BenchOptions options) throws IOException, InterruptedException {
    return start(
        options, options.number("nodes", 1) == 1 ? Map.of("DISCOVERY_STRATEGY", "none") : Map.of());
  }

  /// Starts the nodes with additional settings. Other nodes can join them later.
  static BenchCluster start(BenchOptions options, Map<String, String> more)
      throws IOException, InterruptedException {
    if (options.has("quota") && options.has("memory")) {
      throw new IllegalArgumentException("--quota and --memory can't be combined");
    }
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
    settings.putAll(more);
    CpuQuota quota =
        options.number("quota", 0) == 0 ? null : new CpuQuota(options.number("quota", 0));
    LimitedNetwork.Limit limit =
        quota == null && options.has("memory")
            ? new MemoryLimit(options.number("memory", 0))
            : quota;
    ServerCluster cluster =
        new ServerCluster(
            new ServerCluster.Options(image.toRealPath(), directory, settings),
            limit == null ? Network.loopback() : new LimitedNetwork(limit),
            nodes);
    ServerProcess leader = cluster.form(START);
    String key = secured ? createKey(leader.api()) : "";
    if (quota != null) {
      quota.enforce(options.has("cold"));
    }
    return new BenchCluster(cluster, directory, leader, quota, key);
  }

  /// Creates a signing secret and an API key, and returns the key.
  private static String createKey(ApiClient api) throws IOException, InterruptedException {
    Map<String, String> admin = Map.of("Authorization", "Bearer " + ADMIN);
    api.send("PUT", "/secrets/signing", "{\"value\":\"whsec_MfKQ9r8GKYqrTwjU\"}", admin);
    String wanted = "{\"name\":\"bench\",\"scopes\":[\"read\",\"write\",\"work\"]}";
    return String.valueOf(api.send("POST", "/keys", wanted, admin).json().get("key"));
  }

  /// Returns the API key, or an empty string if none is needed.
  String key() {
    return key;
  }

  /// Returns the value of the `Authorization` header, or an empty string if none is needed.
  String authorization() {
    return key.isEmpty() ? "" : "Bearer " + key;
  }

  /// Starts enforcing `--quota` on each node.
  void limited() throws IOException {
    if (quota != null) {
      quota.enforce(true);
    }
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

  long completedJobs() throws IOException, InterruptedException {
    Object total = send("GET", "/jobs?status=completed&limit=1", "").json().get("total");
    return ((Number) Objects.requireNonNull(total)).longValue();
  }

  ServerCluster cluster() {
    return cluster;
  }

  ServerProcess leader() {
    return leader;
  }

  static void deleteAll(Path directory) {
    try (Stream<Path> files = Files.walk(directory)) {
      files.sorted(Comparator.reverseOrder()).forEach(file -> file.toFile().delete());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    client.close();
    cluster.close();
    deleteAll(directory);
  }
}
