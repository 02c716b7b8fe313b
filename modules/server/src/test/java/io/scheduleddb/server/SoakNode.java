package io.scheduleddb.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.api.store.MigrationProgress;
import io.scheduleddb.api.store.RecordUsageStore;
import io.scheduleddb.client.ApiRequest;
import io.scheduleddb.client.ScheduledDbClient;
import io.scheduleddb.consensus.config.ClusterClock;
import io.scheduleddb.server.config.Configuration;
import io.scheduleddb.server.config.ModuleOptionsFactory;
import io.scheduleddb.server.config.SettingSource;
import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/// A node with API keys and otherwise default settings, on a small volume of its own. It runs in
/// this process, so that a test can move its clock. Needs root and `sqlite3`.
final class SoakNode implements AutoCloseable {
  static final long VOLUME_BYTES = Long.getLong("soak.volume.mb", 128) << 20;

  static final String KEY = "the-key-of-the-administrator-of-this-soak";

  final String url;
  final ScheduledDbClient client;

  private final Instant start = Instant.now();
  private final long startNanos = System.nanoTime();
  private final AtomicLong skippedNanos = new AtomicLong();
  private final Path volume;
  private final Node node;

  SoakNode(Path directory) throws IOException {
    volume = Files.createDirectory(directory.resolve("volume"));
    run("mount", "-t", "tmpfs", "-o", "size=" + VOLUME_BYTES, "none", volume.toString());
    int port = FreePorts.next();
    Map<String, String> settings =
        Map.of(
            "DATA_DIR",
            volume.resolve("data").toString(),
            "HTTP_PORT",
            String.valueOf(port),
            "RAFT_PORT",
            String.valueOf(FreePorts.next()),
            "ADMIN_KEY_FILE",
            Files.writeString(directory.resolve("admin.key"), KEY).toString());
    try {
      node =
          Node.start(
              new ModuleOptionsFactory(
                  Configuration.of(new SettingSource(List.of(), settings)), "soak"),
              (what, cause) -> {
                throw new AssertionError(what, cause);
              },
              new MigrationProgress(),
              new ClusterClock(this::now, this::nanos));
    } catch (RuntimeException e) {
      unmount();
      throw e;
    }
    url = "http://127.0.0.1:" + port;
    client = ScheduledDbClient.builder(url).apiKey(KEY).timeLimit(Duration.ofSeconds(30)).build();
  }

  Instant now() {
    return start.plusNanos(nanos());
  }

  private long nanos() {
    return System.nanoTime() - startNanos + skippedNanos.get();
  }

  /// Moves the clock forward to `time`, unless that has passed.
  void skipTo(Instant time) {
    skippedNanos.addAndGet(Math.max(0, Duration.between(now(), time).toNanos()));
  }

  void skip(Duration time) {
    skipTo(now().plus(time));
  }

  long freeBytes() {
    return volume.toFile().getUsableSpace();
  }

  /// Returns the size of the store without its free pages.
  long storeBytes() {
    return query(
        "SELECT (page_count - freelist_count) * page_size FROM pragma_page_count, pragma_freelist_count, pragma_page_size");
  }

  long rows(String table) {
    return query("SELECT count(*) FROM " + table);
  }

  /// Queries the store from another process, because closing it here would release its locks.
  long query(String sql) {
    return Long.parseLong(
        run("sqlite3", "-readonly", "-cmd", ".timeout 5000", storeFile(), sql).strip());
  }

  /// Gives a new node the audit log that its first creates would leave, so that summaries begin.
  void fillAuditLog() {
    long records = VOLUME_BYTES * 8 / 100 / RecordUsageStore.Kind.AUDIT_RECORD.typicalBytes() + 100;
    String insert =
        """
        INSERT INTO audit (number, at, actor, address, action, subject, result, count, hash)
        SELECT value, %d, 'admin', '127.0.0.1', 'POST /jobs', printf('%%036d', value), 0, 0, randomblob(32)
        FROM generate_series(1, %d)\
        """
            .formatted(now().toEpochMilli(), records);
    client.send(ApiRequest.get("/jobs"));
    run("sqlite3", "-cmd", ".timeout 5000", storeFile(), insert);
    Await.LONG.until(
        "summaries have begun",
        () -> {
          skip(Duration.ofSeconds(10));
          return rows("audit_settings WHERE mode = 'ALL_SUMMARIES'") == 1;
        });
  }

  private String storeFile() {
    return volume.resolve("data/state/scheduled.db").toString();
  }

  @Override
  public void close() {
    try {
      node.close();
    } finally {
      unmount();
    }
  }

  private void unmount() {
    run("umount", "--lazy", volume.toString());
  }

  private static String run(String... command) {
    try {
      Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
      String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      assertEquals(0, process.onExit().join().exitValue(), command[0] + ": " + output);
      return output;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
