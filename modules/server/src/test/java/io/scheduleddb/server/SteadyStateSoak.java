package io.scheduleddb.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.api.store.MigrationProgress;
import io.scheduleddb.client.ApiRequest;
import io.scheduleddb.client.JsonObject;
import io.scheduleddb.client.NewJob;
import io.scheduleddb.client.ScheduledDbClient;
import io.scheduleddb.client.Worker;
import io.scheduleddb.consensus.config.ClusterClock;
import io.scheduleddb.server.config.Configuration;
import io.scheduleddb.server.config.ModuleOptionsFactory;
import io.scheduleddb.server.config.SettingSource;
import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Runs a queue on a small volume until it has stored five times the volume's size; see
/// `scripts/soak storage`.
///
/// The node has API keys and otherwise default settings. It runs in this process, so that the test
/// can move its clock: by a second for every 100 jobs, and past the retention after the first half.
class SteadyStateSoak {
  private static final long VOLUME_BYTES = Long.getLong("soak.volume.mb", 128) << 20;
  private static final int JOBS_PER_SECOND = 100;
  private static final int JOBS_PER_ROUND = 500;

  /// The size of a finished job in the manual's sizing table, without its request records.
  private static final int JOB_BYTES = 480;

  private static final String KEY = "the-key-of-the-administrator-of-this-soak";

  private final Instant start = Instant.now();
  private final long startNanos = System.nanoTime();
  private final AtomicLong skippedNanos = new AtomicLong();
  private final BitSet handled = new BitSet();
  private final AtomicInteger runs = new AtomicInteger();
  @TempDir private Path directory;

  @Test
  @Timeout(3_600)
  void aQueueRunsIndefinitelyOnASmallVolume() throws Exception {
    Path volume = Files.createDirectory(directory.resolve("volume"));
    run("mount", "-t", "tmpfs", "-o", "size=" + VOLUME_BYTES, "none", volume.toString());
    int port = FreePorts.next();
    try (Node _ = start(volume, port)) {
      ScheduledDbClient client =
          ScheduledDbClient.builder("http://127.0.0.1:" + port)
              .apiKey(KEY)
              .timeLimit(Duration.ofSeconds(30))
              .build();
      int jobs = (int) (5 * VOLUME_BYTES / JOB_BYTES / JOBS_PER_ROUND / 2 + 1) * JOBS_PER_ROUND;
      for (int month = 1; month <= 2; month++) {
        long leastFree = produce(client, jobs, volume);
        skip(Duration.ofMinutes(2));
        Await.LONG.untilEquals(
            "the creates in the audit log", (long) jobs, () -> auditedCreates(client));
        System.out.printf(
            "%d jobs completed in month %d, none refused; at least %d of %d MB stayed free%n",
            jobs, month, leastFree >> 20, VOLUME_BYTES >> 20);
        // The newest audit record never expires, so it must not be a create.
        client.send(ApiRequest.put("/queues/other").field("concurrency", month));
        skip(Duration.ofDays(31));
        Await.LONG.until("the audit log has expired", () -> auditedCreates(client) == 0);
      }
      assertEquals(2 * jobs, runs.get());
      assertEquals(2 * jobs, handled.cardinality());
    } finally {
      run("umount", "--lazy", volume.toString());
    }
  }

  private Node start(Path volume, int port) throws IOException {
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
    return Node.start(
        new ModuleOptionsFactory(Configuration.of(new SettingSource(List.of(), settings)), "soak"),
        (what, cause) -> {
          throw new AssertionError(what, cause);
        },
        new MigrationProgress(),
        new ClusterClock(() -> start.plusNanos(nanos()), this::nanos));
  }

  /// Runs jobs, half from `enqueue` and half from `create`, and returns the least free space.
  private long produce(ScheduledDbClient client, int jobs, Path volume) {
    long leastFree = VOLUME_BYTES;
    try (Worker _ =
        client
            .worker("mail")
            .concurrency(200)
            .handle("send", String.class, (payload, _) -> handle(payload))
            .start()) {
      for (int round = 0; round < jobs / JOBS_PER_ROUND; round++) {
        long end = nanos() + Duration.ofSeconds(JOBS_PER_ROUND / JOBS_PER_SECOND).toNanos();
        int first = runs.get();
        IntStream.range(first, first + JOBS_PER_ROUND)
            .mapToObj(number -> submit(client, number))
            .toList()
            .forEach(CompletableFuture::join);
        Await.SHORT.untilEquals("the runs", first + JOBS_PER_ROUND, runs::get);
        skip(Duration.ofNanos(Math.max(0, end - nanos())));
        leastFree = Math.min(leastFree, volume.toFile().getUsableSpace());
      }
    }
    return leastFree;
  }

  private static CompletableFuture<?> submit(ScheduledDbClient client, int number) {
    NewJob job = NewJob.now().queue("mail").handler("send").payload("%0100d".formatted(number));
    return number % 2 == 0 ? client.jobs().async().enqueue(job) : client.jobs().async().create(job);
  }

  private synchronized void handle(String payload) {
    handled.set(Integer.parseInt(payload));
    runs.incrementAndGet();
  }

  private static long auditedCreates(ScheduledDbClient client) {
    long creates = 0;
    String cursor = null;
    do {
      ApiRequest request = ApiRequest.get("/audit").parameter("limit", 1_000);
      JsonObject page =
          client.send(cursor == null ? request : request.parameter("cursor", cursor)).json();
      creates +=
          page.objects("records").stream()
              .filter(each -> each.string("action").orElseThrow().startsWith("POST /jobs"))
              .mapToLong(each -> each.integer("count").orElseThrow())
              .sum();
      cursor = page.string("next_cursor").orElse(null);
    } while (cursor != null);
    return creates;
  }

  private long nanos() {
    return System.nanoTime() - startNanos + skippedNanos.get();
  }

  private void skip(Duration time) {
    skippedNanos.addAndGet(time.toNanos());
  }

  private static void run(String... command) throws IOException, InterruptedException {
    assertEquals(0, new ProcessBuilder(command).start().waitFor(), command[0] + " needs root");
  }
}
