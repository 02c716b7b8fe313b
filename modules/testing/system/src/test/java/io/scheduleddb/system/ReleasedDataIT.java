package io.scheduleddb.system;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.testkit.cluster.ApiClient;
import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.Json;
import io.scheduleddb.testkit.cluster.NodePlace;
import io.scheduleddb.testkit.cluster.ServerProcess;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Data that earlier releases wrote (`scripts/keep-data`) opens intact. The API returns everything
/// that it returned then, and may add fields.
@Timeout(180)
class ReleasedDataIT {
  private static final Path RELEASED = Path.of("src/test/resources/released").toAbsolutePath();
  private static final String DATA = "data.tar.gz";
  private static final String ARCHIVE = "archive.tar.gz";

  /// Keeps the aging test data from being purged.
  private static final String RETENTION = "87840h";

  /// A node extends an overdue lease when it starts, to give the holder time to report.
  private static final Pattern LEASE_EXPIRY = Pattern.compile(".* leases? (\\d+ )?expires_at");

  private static final Map<String, Object> FORMER_SHORT =
      Map.of(
          "max_attempts",
          5.0,
          "initial_backoff",
          "PT1S",
          "multiplier",
          2.0,
          "max_backoff",
          "PT5M",
          "jitter",
          "full");

  /// Matches the differences that a new retry policy causes, after the path of its job.
  private static final String UPGRADED_FIELDS =
      "(/status)? (retry (max_attempts|multiplier|max_backoff)|updated_at|revision): .*";

  @TempDir private Path folder;

  static List<String> releases() throws Exception {
    try (Stream<Path> all = Files.list(RELEASED)) {
      return all.filter(Files::isDirectory).map(Path::getFileName).map(Path::toString).toList();
    }
  }

  static List<String> releasesWithArchives() throws Exception {
    return releases().stream()
        .filter(release -> Files.exists(RELEASED.resolve(release).resolve(ARCHIVE)))
        .toList();
  }

  @Test
  void everyReleaseHasTestData() throws Exception {
    for (Release release : Release.all()) {
      assertTrue(
          (release.hasArchives() ? releasesWithArchives() : releases()).contains(release.version()),
          "run scripts/keep-data " + release.version());
    }
  }

  /// Creates a node with the keys that `scripts/keep-data` uses.
  private ServerProcess node() throws Exception {
    Path admin = Files.writeString(folder.resolve("admin.key"), "the-key-of-the-administrator");
    Path secrets = Files.writeString(folder.resolve("secrets.key"), "%064d".formatted(1));
    Map<String, String> settings =
        Map.of(
            "EXECUTION_HISTORY_RETENTION",
            RETENTION,
            "AUDIT_RETENTION",
            RETENTION,
            "ADMIN_KEY_FILE",
            admin.toString(),
            "SECRETS_KEY_FILE",
            secrets.toString());
    return new ServerProcess(NodeUnderTest.IMAGE, folder, NodePlace.onLoopback("n1"), settings);
  }

  @ParameterizedTest
  @MethodSource("releases")
  void opensTheDataOfANodeThatWasKilled(String release) throws Exception {
    unpack(release, DATA);
    try (ServerProcess node = node()) {
      assertSaysTheSame(RELEASED.resolve(release), node.start());
    }
  }

  private void unpack(String release, String file) throws Exception {
    String packed = RELEASED.resolve(release).resolve(file).toString();
    Process tar = new ProcessBuilder("tar", "-xzf", packed, "-C", folder.toString()).start();
    assertEquals(0, tar.waitFor());
  }

  @Test
  void aStoreAtItsLimitsLosesAJobOnlyToACreate() throws Exception {
    unpack("1.2", DATA);
    try (ServerProcess node = node()) {
      ApiClient api = readyApi(node.start());
      long jobs = jobs(api);
      String quota = "{\"max_jobs\":" + jobs + "}";
      var limited = api.send("PUT", "/namespaces/default", quota, Map.of());
      assertTrue(limited.isOk(), limited.body());
      node.terminate(NodeUnderTest.WAIT_TIMEOUT);

      api = readyApi(node.set("QUEUE_JOB_LIMIT", Long.toString(jobs + jobs / 10)).start());
      // An empty poll lasts longer than the interval at which the leader looks for a shortage.
      assertTrue(api.post("/queues/idle/leases", "{\"handlers\":[\"h\"],\"wait\":\"6s\"}").isOk());
      assertEquals(jobs, jobs(api));

      var created = api.post("/jobs", "{\"delay\":\"1h\",\"queue\":\"q\",\"handler\":\"h\"}");
      assertEquals(201, created.status(), created.body());
      assertTrue(jobs(api) <= jobs);
    }
  }

  private static long jobs(ApiClient api) throws Exception {
    return ((Number) Objects.requireNonNull(api.get("/namespaces/default").json().get("jobs")))
        .longValue();
  }

  @ParameterizedTest
  @MethodSource("releases")
  void restoresABackup(String release) throws Exception {
    Path backup = folder.resolve("backup.db");
    Path packed = RELEASED.resolve(release).resolve("backup.db.gz");
    try (InputStream in = new GZIPInputStream(Files.newInputStream(packed))) {
      Files.copy(in, backup);
    }
    try (ServerProcess node = node()) {
      assertEquals(
          0, node.run(NodeUnderTest.WAIT_TIMEOUT, "restore", backup.toString()), node::lastOutput);
      assertSaysTheSame(RELEASED.resolve(release), node.start());
    }
  }

  @ParameterizedTest
  @MethodSource("releasesWithArchives")
  void restoresAnArchive(String release) throws Exception {
    unpack(release, ARCHIVE);
    String archive = folder.resolve("archive").toString();
    try (ServerProcess node = node()) {
      assertEquals(0, node.run(NodeUnderTest.WAIT_TIMEOUT, "restore", archive), node::lastOutput);
      assertSaysTheSame(folder, node.start());
    }
  }

  private static ApiClient readyApi(ServerProcess node) throws Exception {
    ApiClient api = node.awaitHealthy(NodeUnderTest.WAIT_TIMEOUT).api();
    Await.LONG.untilValue("the node is ready", () -> api.get("/health/ready"), it -> it.isOk());
    return api;
  }

  /// Compares with the responses that are saved in `fixture`, and finishes its open work.
  private static void assertSaysTheSame(Path fixture, ServerProcess node) throws Exception {
    ApiClient api = readyApi(node);
    List<String> differences = new ArrayList<>();
    List<String> upgraded = new ArrayList<>();
    List<String> responses = Files.readAllLines(fixture.resolve("answers.txt"));
    for (String line : responses) {
      int space = line.indexOf(' ');
      String path = line.substring(0, space);
      Map<String, @Nullable Object> now = api.get(path).json();
      Map<String, @Nullable Object> then = Json.object(line.substring(space));
      if (hasFormerShortPolicy(then)) {
        upgraded.add(path);
        Await.LONG.untilValue(
            path + " has the default backoffs",
            () -> api.get(path).body(),
            it -> it.contains("\"multiplier\":3"));
      }
      compare(path, then, now, differences);
    }
    for (String job : upgraded) {
      differences.removeIf(it -> it.matches(Pattern.quote(job) + UPGRADED_FIELDS));
    }
    assertTrue(responses.size() > 50, "answers are missing");
    assertEquals(List.of(), differences, node::lastOutput);
    Path lease = fixture.resolve("lease.txt");
    if (Files.exists(lease)) {
      new SavedWork(api).assertContinues(Files.readAllLines(lease));
    }
  }

  /// Returns whether a response is an unfinished job whose retry policy the upgrade must replace.
  private static boolean hasFormerShortPolicy(Map<String, @Nullable Object> job) {
    return (job.containsKey("concurrency_key") || job.containsKey("fixed_delay"))
        && job.get("retry") instanceof Map<?, ?> retry
        && FORMER_SHORT.entrySet().stream()
            .allMatch(it -> it.getValue().equals(retry.get(it.getKey())))
        && !retry.containsKey("max_age")
        && !retry.containsKey("give_up_after")
        && Set.of("pending", "in_progress", "paused").contains(job.get("status"));
  }

  /// Records where `now` lacks or changes a value of `then`.
  private static void compare(
      String place, @Nullable Object then, @Nullable Object now, List<String> differences) {
    if (then instanceof Map<?, ?> old && now instanceof Map<?, ?> young) {
      old.forEach(
          (name, value) -> compare(place + " " + name, value, young.get(name), differences));
    } else if (then instanceof List<?> old
        && now instanceof List<?> young
        && old.size() == young.size()) {
      for (int i = 0; i < old.size(); i++) {
        compare(place + " " + i, old.get(i), young.get(i), differences);
      }
    } else if (!Objects.equals(then, now) && !LEASE_EXPIRY.matcher(place).matches()) {
      differences.add(place + ": " + then + " is now " + now);
    }
  }
}
