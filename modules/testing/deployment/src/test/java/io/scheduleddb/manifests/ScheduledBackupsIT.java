package io.scheduleddb.manifests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.ExternalProgram;
import io.scheduleddb.testkit.cluster.NodePlace;
import io.scheduleddb.testkit.cluster.ServerProcess;
import io.scheduleddb.testkit.cluster.TestAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Runs the script of `components/backups` against a node with TLS and API keys.
class ScheduledBackupsIT {
  private static final Path IMAGE =
      Path.of(System.getProperty(ServerProcess.IMAGE)).toAbsolutePath();
  private static final String SCRIPT =
      Kustomize.K8S.resolve("helm/scheduled-db/backups/backups.sh").toString();
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final String TOKEN = "t".repeat(32);
  private static final String LAST_SUCCESS =
      "scheduled_db_backup_last_success_timestamp_seconds{statefulset=\"prod-scheduled-db\"} ";
  private static final List<String> OLD =
      List.of("backup-20200101T020000Z.db", "backup-20200102T020000Z.db");

  @TempDir static Path shared;
  private static Map<String, String> settings;
  private static ServerProcess node;

  @TempDir Path folder;
  private final Map<String, String> pod = new HashMap<>();
  private Path stored;

  @BeforeAll
  static void startANodeWithAJob() throws Exception {
    String missing =
        ExternalProgram.missing(
            ExternalProgram.CURL,
            ExternalProgram.OPENSSL,
            ExternalProgram.RCLONE,
            ExternalProgram.WEED);
    Assumptions.assumeTrue(missing == null, missing);
    settings = new HashMap<>(new TestAuthority(shared.resolve("ca")).certify("n1"));
    settings.put("CLUSTER_TOKEN", TOKEN);
    settings.put(
        "ADMIN_KEY_FILE", Files.writeString(shared.resolve("key"), "k".repeat(32)).toString());
    node = ServerProcess.started(IMAGE, shared, settings).awaitHealthy(TIMEOUT);
    var created = node.api().post("/jobs", "{\"id\":\"kept\",\"delay\":\"24h\"}");
    assertTrue(created.isOk(), created.body());
  }

  @AfterAll
  static void stopTheNode() {
    if (node != null) {
      node.close();
    }
  }

  @BeforeEach
  void configureThePod() throws IOException {
    stored = Files.createDirectories(folder.resolve("backups/default/prod-scheduled-db"));
    pod.put("PATH", IMAGE.resolve("bin") + ":" + System.getenv("PATH"));
    pod.put("BACKUP_WORK_DIR", folder.resolve("work").toString());
    pod.put("BACKUP_DESTINATION", folder.resolve("backups").toString());
    pod.put("BACKUP_INTERVAL_HOURS", "24");
    // No period starts during the test.
    pod.put(
        "BACKUP_HOUR",
        Integer.toString((Instant.now().atOffset(ZoneOffset.UTC).getHour() + 12) % 24));
    pod.put("BACKUP_KEEP", "2");
    pod.put("POD_NAMESPACE", "default");
    pod.put("STATEFULSET", "prod-scheduled-db");
    pod.put("SCHEDULED_DB_URL", node.url());
    pod.put("SCHEDULED_DB_CA_FILE", settings.get("TLS_CA_FILE"));
    pod.put("CLUSTER_TOKEN", TOKEN);
  }

  @Test
  void aBackupInS3RestoresTheCluster() throws Exception {
    try (S3Server s3 = new S3Server(folder.resolve("s3"))) {
      pod.putAll(s3.secret("backups", TIMEOUT));
      pod.put("BACKUP_KEEP", "1");
      Shell.run(
          folder,
          pod,
          "rclone",
          "--config=/dev/null",
          "touch",
          ":s3:backups/default/prod-scheduled-db/" + OLD.getFirst());
      assertTrue(backups("check").contains("Deleted"));
      assertEquals(1, backups("list").lines().count());
      Shell.run(folder, pod, "sh", "-c", "sh \"$0\" fetch latest > backup.db", SCRIPT);
    }
    try (ServerProcess restored =
        new ServerProcess(IMAGE, folder, NodePlace.onLoopback("n1"), Map.of())) {
      assertEquals(
          0,
          restored.run(TIMEOUT, "restore", folder.resolve("backup.db").toString()),
          restored::lastOutput);
      assertTrue(restored.start().awaitHealthy(TIMEOUT).api().get("/jobs/kept").isOk());
    }
  }

  @Test
  void aDueBackupReplacesOnlyTheOldestAndIsNotRepeated() throws Exception {
    storeOldBackups();
    Path unrelated = Files.writeString(stored.resolve("before-upgrade.db"), "");
    backups("check");
    List<String> names = backups("list").lines().toList();
    assertEquals(2, names.size(), names::toString);
    assertEquals(OLD.getLast(), names.getFirst());
    assertTrue(Files.exists(unrelated));
    String metrics = metrics("work");

    pod.put("BACKUP_WORK_DIR", folder.resolve("next-pod").toString());
    assertEquals("", backups("check"));
    assertEquals(metrics, metrics("next-pod"));
  }

  @Test
  void aFailedBackupDeletesNothingAndReportsTheLastGoodOne() throws Exception {
    storeOldBackups();
    pod.put("BACKUP_KEEP", "1");
    pod.put("CLUSTER_TOKEN", "an-outdated-token");
    assertThrows(IllegalStateException.class, () -> backups("check"));
    assertEquals(OLD, backups("list").lines().toList());
    long time = Instant.parse("2020-01-02T02:00:00Z").getEpochSecond();
    assertTrue(metrics("work").contains(LAST_SUCCESS + time + "\n"));
  }

  @Test
  void thePodServesEveryMetricThatTheAlertUses() throws Exception {
    String address = "127.0.0.1:" + NodePlace.freePort();
    Process process = startThePod(address);
    try {
      Await.within(TIMEOUT)
          .until(
              "the metrics report a successful backup",
              () -> scrape(address).contains(LAST_SUCCESS + "1"),
              this::log);
      String response = scrape(address);
      assertTrue(response.contains("Content-Type: text/plain"), response);
      String rules =
          Files.readString(Kustomize.K8S.resolve("base/monitoring/prometheus/rules/storage.yaml"));
      // The nodes export the ages, which MonitoringIT covers.
      List<String> used =
          Pattern.compile("scheduled_db_backup_(?!(max_)?age_)\\w+")
              .matcher(rules)
              .results()
              .map(each -> each.group())
              .toList();
      assertFalse(used.isEmpty());
      used.forEach(name -> assertTrue(response.contains("\n" + name + "{"), name));
    } finally {
      kill(process);
    }
  }

  @Test
  void aPodThatStartsBeforeTheNodesMakesItsFirstBackupSoonAfterThem() throws Exception {
    String address = "127.0.0.1:" + NodePlace.freePort();
    Map<String, String> token = Map.of("CLUSTER_TOKEN", TOKEN);
    try (ServerProcess late = new ServerProcess(IMAGE, folder, NodePlace.onLoopback("n1"), token)) {
      pod.put("SCHEDULED_DB_URL", late.url());
      pod.remove("SCHEDULED_DB_CA_FILE");
      Process process = startThePod(address);
      try {
        Await.within(TIMEOUT)
            .until("a retry is logged", () -> log().contains("is retried in"), this::log);
        late.start().awaitHealthy(TIMEOUT);
        Await.within(TIMEOUT)
            .until(
                "the metrics report a successful backup",
                () -> scrape(address).contains(LAST_SUCCESS + "1"),
                this::log);
        assertEquals(1, backups("list").lines().count());
      } finally {
        kill(process);
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "BACKUP_KEEP,0",
    "BACKUP_ARCHIVE_DAYS,7d",
    "BACKUP_HOUR,24",
    "BACKUP_INTERVAL_HOURS,5",
    "BACKUP_DESTINATION,bucket"
  })
  void anInvalidSettingIsRejected(String name, String value) {
    pod.put(name, value);
    String message = assertThrows(IllegalStateException.class, () -> backups("now")).getMessage();
    assertTrue(message.contains(name + " is \"" + value + "\", but must be"), message);
  }

  private void storeOldBackups() throws IOException {
    for (String name : OLD) {
      Files.writeString(stored.resolve(name), "");
    }
  }

  private Process startThePod(String metricsAddress) throws IOException {
    ProcessBuilder builder = new ProcessBuilder("sh", SCRIPT, "run").redirectErrorStream(true);
    builder.redirectOutput(folder.resolve("log").toFile()).environment().putAll(pod);
    builder.environment().put("BACKUP_METRICS_ADDRESS", metricsAddress);
    return builder.start();
  }

  private static void kill(Process process) {
    Stream.concat(Stream.of(process.toHandle()), process.descendants())
        .toList()
        .forEach(ProcessHandle::destroyForcibly);
  }

  private String log() {
    return Shell.run(folder, "cat", "log");
  }

  private String backups(String action) {
    return Shell.run(folder, pod, "sh", SCRIPT, action);
  }

  private String metrics(String work) throws IOException {
    return Files.readString(folder.resolve(work).resolve("public/metrics.txt"));
  }

  private String scrape(String address) throws IOException, InterruptedException {
    return ExternalProgram.CURL
        .run(folder, "-si", "--noproxy", "*", "http://" + address + "/metrics.txt")
        .output();
  }
}
