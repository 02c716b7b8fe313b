package io.scheduleddb.system;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.testkit.cluster.ApiClient;
import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.ServerProcess;
import io.scheduleddb.testkit.receiver.Behavior;
import io.scheduleddb.testkit.receiver.Received;
import io.scheduleddb.testkit.receiver.Receiver;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Delivers a large burst with a small heap while one receiver hangs.
class BurstIT {
  private static final int JOBS = 10_000;
  private static final int HANGING = 300;

  @TempDir private Path folder;

  @Test
  @Timeout(180)
  void deliversTenThousandAtOneInstantOnceInASmallHeap() throws Exception {
    Map<String, String> settings = Map.of("SCHEDULED_DB_JVM_OPTIONS", "-Xmx96m");
    CountDownLatch arrived = new CountDownLatch(JOBS);
    Behavior counting = Behavior.counting(arrived, Behavior.status(200));
    try (Receiver good = new Receiver().on("/", counting);
        Receiver hangs = new Receiver().on("/", Behavior.hang());
        ServerProcess node = ServerProcess.started(NodeUnderTest.IMAGE, folder, settings);
        ApiClient api = new ApiClient(node.awaitHealthy(NodeUnderTest.WAIT_TIMEOUT).url())) {
      Instant due = Instant.now().plusSeconds(8).truncatedTo(ChronoUnit.MILLIS);
      create(api, "h", HANGING, due, hangs.url("/"));
      create(api, "g", JOBS, due, good.url("/"));
      arrived.await();
      Await.LONG.untilValue(JOBS + " jobs have completed", () -> completed(api), it -> it == JOBS);
      Set<String> delivered = new HashSet<>();
      for (Received one : good.received()) {
        assertTrue(delivered.add(one.job()), one.job() + " was delivered twice");
        assertTrue(!one.at().isBefore(due), one.job() + " was early");
      }
      assertEquals(JOBS, delivered.size());
      String health = api.get("/health").body();
      assertTrue(health.contains("\"in_flight\":128"), "what hangs keeps its share: " + health);
    }
  }

  private static void create(ApiClient api, String name, int count, Instant due, String url)
      throws Exception {
    String rest =
        ",\"timestamp\":\"%s\",\"webhook_url\":\"%s\",\"timeout\":\"3m\"}".formatted(due, url);
    String jobs =
        IntStream.range(0, count)
            .mapToObj(i -> "{\"id\":\"" + name + i + '"' + rest)
            .collect(Collectors.joining(",", "[", "]"));
    ApiClient.Response response = api.post("/jobs/batch", jobs);
    assertEquals(count, ((Number) response.json().get("created")).intValue(), response.body());
  }

  private static int completed(ApiClient api) throws Exception {
    Object total = api.get("/jobs?status=completed&limit=1").json().get("total");
    return ((Number) total).intValue();
  }
}
