package io.scheduleddb.sdk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.client.ApiException;
import io.scheduleddb.client.ApiRequest;
import io.scheduleddb.client.AsyncJobs;
import io.scheduleddb.client.Job;
import io.scheduleddb.client.JobFilter;
import io.scheduleddb.client.Jobs;
import io.scheduleddb.client.JsonObject;
import io.scheduleddb.client.NewJob;
import io.scheduleddb.client.RequestOption;
import io.scheduleddb.client.ScheduledDbClient;
import io.scheduleddb.testkit.cluster.ServerProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Checks against a real node that a combined create behaves exactly like a single one.
@Timeout(180)
class CombinedCreatesIT {
  private static final String ADMIN = "the-key-of-the-administrator";
  private static final int CALLS = 300;

  @Test
  void eachCallGetsTheResultOrErrorOfASingleRequest(@TempDir Path folder) throws Exception {
    Map<String, String> settings =
        Map.of(
            "ADMIN_KEY_FILE",
            Files.writeString(folder.resolve("admin.key"), ADMIN).toString(),
            "MAX_REQUEST_BODY_SIZE",
            "4096");
    Path image = Path.of(System.getProperty(ServerProcess.IMAGE));
    try (ServerProcess node =
        ServerProcess.started(image, folder, settings).awaitHealthy(Duration.ofMinutes(1))) {
      ScheduledDbClient.builder(node.url())
          .apiKey(ADMIN)
          .build()
          .send(ApiRequest.put("/namespaces", "team").bodyJson("{}"));
      ScheduledDbClient.Builder team =
          ScheduledDbClient.builder(node.url()).namespace("team").timeLimit(Duration.ofMinutes(1));
      ApiRequest restricted =
          ApiRequest.post("/keys")
              .bodyJson(
                  """
                  {"name":"mail","scopes":["read","write"],"queues":["mail"]}\
                  """);
      String key = team.apiKey(ADMIN).build().send(restricted).json().string("key").orElseThrow();
      ScheduledDbClient client = team.apiKey(key).build();

      List<String> combined = createAll(client.jobs().async());
      assertEquals(createAll(team.combineCreates(false).build().jobs().async()), combined);
      assertEquals(CALLS / 2, client.jobs().list(new JobFilter()).count());
      for (String status : List.of("400: ", "403: ", "413: ")) {
        assertEquals(
            CALLS / 6, combined.stream().filter(each -> each.startsWith(status)).count(), status);
      }
      assertTrue(combined.get(1).contains("\"next\":["), combined.get(1));

      assertEnqueuesInOrder(client.jobs());
      assertEnqueueLogsWarnings(team.apiKey(ADMIN).build().jobs());
    }
  }

  private static void assertEnqueuesInOrder(Jobs jobs) {
    NewJob job =
        NewJob.fromJson(JsonObject.parse("{}"))
            .queue("mail")
            .handler("h")
            .concurrencyKey("k")
            .label("via", "enqueue");
    var calls = IntStream.range(0, 50).mapToObj(_ -> jobs.async().enqueue(job)).toList();
    List<String> ids = calls.stream().map(call -> call.join().id()).toList();
    assertEquals(ids, jobs.list(new JobFilter().label("via", "enqueue")).map(Job::id).toList());

    RequestOption key = RequestOption.idempotencyKey("own");
    assertEquals(jobs.enqueue(job, key).id(), jobs.enqueue(job, key).id());
    assertEquals("own", jobs.enqueue(job.id("own")).id());
    assertEquals(
        409, assertThrows(ApiException.class, () -> jobs.enqueue(job.payload(1))).status());
  }

  private static void assertEnqueueLogsWarnings(Jobs jobs) throws Exception {
    CompletableFuture<String> logged = new CompletableFuture<>();
    Logger logger = Logger.getLogger("io.scheduleddb.client");
    // Spring tests in the same JVM raise the level of the root logger.
    logger.setLevel(Level.WARNING);
    logger.setFilter(
        line -> !(line.getMessage().contains("absent") && logged.complete(line.getMessage())));
    try {
      jobs.enqueue(job(0).set("signing_secret", "absent"));
      assertTrue(
          logged.get().startsWith("The server accepted a request with a warning: "), logged.get());
    } finally {
      logger.setFilter(null);
      logger.setLevel(null);
    }
  }

  private static List<String> createAll(AsyncJobs jobs) {
    return IntStream.range(0, CALLS)
        .mapToObj(i ->
            jobs.create(job(i), RequestOption.idempotencyKey("key-" + i))
                .handle((job, thrown) ->
                    thrown instanceof ApiException e ? e.getMessage() : job.toString()))
        .toList()
        .stream()
        .map(CompletableFuture::join)
        .toList();
  }

  private static NewJob job(int index) {
    NewJob job =
        index % 6 == 1 ? NewJob.cron("0 0 29 2 *", ZoneOffset.UTC) : NewJob.in(Duration.ofDays(1));
    job.queue("mail").webhookUrl("http://127.0.0.1:9/").payload(index);
    return switch (index % 6) {
      case 2 -> job.payload("x".repeat(3000));
      case 3 -> job.priority(10);
      case 4 -> job.queue("forbidden");
      case 5 -> job.payload("x".repeat(5000));
      default -> job;
    };
  }
}
