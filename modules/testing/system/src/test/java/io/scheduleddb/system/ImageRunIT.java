package io.scheduleddb.system;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.testkit.cluster.ApiClient;
import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.ServerProcess;
import io.scheduleddb.testkit.receiver.Receiver;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Starts the image as a user would. Only this detects a service provider that wasn't linked.
class ImageRunIT {
  private static final Path IMAGE = Path.of(System.getProperty(ServerProcess.IMAGE));
  private static final Path DOCS = Path.of("../../../docs/reference/metrics.md");
  private static final Duration WAIT_TIMEOUT = Duration.ofMinutes(5);

  private static final String LIMITS = "{\"concurrency\":1}";
  private static final long MEBI = 1L << 20;

  @TempDir private Path folder;

  @Test
  @Tag("everyday")
  @Timeout(900)
  void acceptsAJobDeliversItAndShutsDownOnRequest() throws Exception {
    Path loaded = folder.resolve("classes.log");
    Map<String, String> settings =
        Map.of("SLOT_GAP", "1s", "SCHEDULED_DB_JVM_OPTIONS", "-Xlog:class+load:file=" + loaded);
    try (Receiver receiver = new Receiver();
        ServerProcess node = ServerProcess.started(IMAGE, folder, settings);
        ApiClient api = new ApiClient(node.awaitHealthy(WAIT_TIMEOUT).url(), WAIT_TIMEOUT)) {
      String job = "{\"delay\":\"1s\",\"webhook_url\":\"" + receiver.url("/hook") + "\"}";
      ApiClient.Response created = api.post("/jobs", job);
      assertEquals(201, created.status(), created.body());
      assertEquals(201, api.send("PUT", "/queues/mail", LIMITS, Map.of()).status());
      String poll = "{\"handlers\":[\"send\"],\"wait\":\"0s\"}";
      assertEquals(200, api.post("/queues/mail/leases", poll).status());
      ApiClient.Response named =
          api.send(
              "PUT", "/namespaces/billing", "{\"max_jobs\":100,\"max_bytes\":10000000}", Map.of());
      assertEquals(201, named.status(), named.body());
      Await.within(WAIT_TIMEOUT)
          .until("a call arrives", () -> !receiver.received().isEmpty(), node::lastOutput);
      assertFalse(receiver.received().getFirst().headers().containsKey("traceparent"));
      assertEquals(200, api.get("/health").status());
      assertEquals(
          404, api.get("/test/clock").status(), "only `scheduled-db dev` has a clock to move");
      showsTheMetricsThatAreDocumented(api.get("/metrics").body());
      assertEquals(0, node.terminate(WAIT_TIMEOUT));
    }
    String classes = Files.readString(loaded);
    assertTrue(classes.contains(" io.scheduleddb.server.Node "), "loaded classes are logged");
    assertFalse(classes.contains(" io.opentelemetry."), "nobody asked for traces");
  }

  private static void showsTheMetricsThatAreDocumented(String text) throws IOException {
    MetricsTable documented = MetricsTable.documented(DOCS);
    assertEquals(documented.toString(), MetricsTable.served(text, documented).toString());
    for (String counted :
        List.of(
            "scheduled_db_jobs_created_total",
            "scheduled_db_grants_total",
            "scheduled_db_raft_log_sync_duration_seconds_count",
            "scheduled_db_storage_commit_duration_seconds_count",
            "scheduled_db_storage_checkpoint_duration_seconds_count",
            "scheduled_db_disk_used_ratio",
            "process_resident_memory_bytes")) {
      assertTrue(text.contains(counted + " "), counted);
      assertFalse(text.contains(counted + " 0.0\n"), counted);
    }
  }

  @Test
  @Timeout(180)
  void extractsNoLibraryAndWarnsOfNothingInTheJvm() throws Exception {
    Path temporary = Files.createDirectory(folder.resolve("tmp"));
    Map<String, String> settings =
        Map.of("SCHEDULED_DB_JVM_OPTIONS", "-Djava.io.tmpdir=" + temporary);
    try (ServerProcess node = ServerProcess.started(IMAGE, folder, settings)) {
      node.awaitHealthy(WAIT_TIMEOUT);
      try (Stream<Path> files = Files.list(temporary)) {
        assertEquals(List.of(), files.toList());
      }
      assertFalse(node.output().contains("WARNING:"), node.output());
    }
  }

  @Test
  @Timeout(180)
  void logsItsVersionLeaderAndMembersAtEveryLevel() throws Exception {
    try (ServerProcess node =
        ServerProcess.started(IMAGE, folder, Map.of("LOG_LEVEL", "error", "LOG_FORMAT", "text"))) {
      for (String event : List.of("started version=", "leads term=", "members voters=")) {
        Await.within(WAIT_TIMEOUT)
            .until(event, () -> node.output().contains("event=" + event), node::output);
      }
      assertFalse(node.output().contains("event=time-zone-data"), node.output());
      assertFalse(node.output().contains("no API keys"), node.output());
    }
  }

  @Test
  @Timeout(180)
  void writesACrashReportToItsDataDirectoryButNoMemoryDump() throws Exception {
    try (ServerProcess node = ServerProcess.started(IMAGE, folder, Map.of())) {
      node.awaitHealthy(WAIT_TIMEOUT);
      new ProcessBuilder("sh", "-c", "kill -SEGV " + node.pid()).start().waitFor();
      node.awaitEnd(WAIT_TIMEOUT);
      String report = Files.readString(node.data().resolve("hs_err.log"));
      assertTrue(report.contains("SIGSEGV"), report);
      assertTrue(node.output().contains("CreateCoredumpOnCrash turned off"), node.output());
    }
  }

  @Test
  @Timeout(180)
  void limitsItsHeapAccordingToTheAvailableMemory() throws Exception {
    assertEquals(128.0, maxHeap(65_536), 0.0);
    assertEquals(77.0, maxHeap(256), 2.0);
    assertEquals(48.0, maxHeap(160), 2.0);
  }

  /// Returns the maximum heap on a machine with this much memory. Both are in MiB.
  private static double maxHeap(long memory) throws Exception {
    ProcessBuilder launcher =
        new ProcessBuilder(IMAGE.resolve("bin/scheduled-db").toString(), "--version");
    launcher
        .environment()
        .put("SCHEDULED_DB_JVM_OPTIONS", "-XX:+PrintFlagsFinal -XX:MaxRAM=" + memory * MEBI);
    Process process = launcher.start();
    String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, process.waitFor(), out);
    String heap =
        out.lines().filter(line -> line.contains(" MaxHeapSize ")).findFirst().orElseThrow();
    return Double.parseDouble(heap.replaceAll(".*= *(\\d+) .*", "$1")) / MEBI;
  }
}
