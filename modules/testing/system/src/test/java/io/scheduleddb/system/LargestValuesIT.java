package io.scheduleddb.system;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.testkit.cluster.ApiClient;
import io.scheduleddb.testkit.cluster.ServerProcess;
import io.scheduleddb.testkit.receiver.Behavior;
import io.scheduleddb.testkit.receiver.Receiver;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The largest values that the API accepts don't crash a node with a small heap.
class LargestValuesIT {
  private static final int JOBS = 120;
  private static final int PAYLOAD = 256 << 10;

  @TempDir private Path folder;

  @Test
  @Timeout(120)
  void fitIntoASmallHeap() throws Exception {
    Map<String, String> settings = Map.of("SCHEDULED_DB_JVM_OPTIONS", "-Xmx96m");
    CountDownLatch arrived = new CountDownLatch(JOBS);
    try (Receiver receiver =
            new Receiver().on("/", Behavior.counting(arrived, Behavior.status(200)));
        ServerProcess node = ServerProcess.started(NodeUnderTest.IMAGE, folder, settings);
        ApiClient api = new ApiClient(node.awaitHealthy(NodeUnderTest.WAIT_TIMEOUT).url())) {
      Instant due = Instant.now().plusSeconds(6).truncatedTo(ChronoUnit.MILLIS);
      assertEquals(200, api.post("/jobs/batch", batch(due, receiver.url("/"))).status());
      try (ExecutorService clients = Executors.newFixedThreadPool(4)) {
        for (var listed : clients.invokeAll(Collections.nCopies(4, () -> listed(api)))) {
          assertEquals(JOBS, listed.get());
        }
      }
      arrived.await();
      assertEquals(200, api.get("/health").status());
      assertTrue(node.isRunning());
    }
  }

  /// Returns a batch close to the maximum size: 31 of 32 MB.
  private static String batch(Instant due, String url) {
    String payload = "x".repeat(PAYLOAD - 2);
    return IntStream.range(0, JOBS)
        .mapToObj(i ->
            "{\"id\":\"j%d\",\"timestamp\":\"%s\",\"webhook_url\":\"%s\",\"payload\":\"%s\"}"
                .formatted(i, due, url, payload))
        .collect(Collectors.joining(",", "[", "]"));
  }

  private static int listed(ApiClient api) throws Exception {
    return ((List<?>) api.get("/jobs?limit=1000").json().get("jobs")).size();
  }
}
