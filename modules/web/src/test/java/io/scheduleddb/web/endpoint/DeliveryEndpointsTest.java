package io.scheduleddb.web.endpoint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.web.RunningServer;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// "Retry now", the retry fields of a job, and the delivery pause over HTTP.
final class DeliveryEndpointsTest {
  private static final String RETRY_FIELDS =
      "\"retrying\":true,\"next_attempt_at\":\"2026-01-02T03:05:06.006Z\","
          + "\"attempts_made\":1,\"attempts_limit\":14";
  private static final String TARGET =
      "\"webhook_url\":\"http://h/x\","
          + "\"retry\":{\"max_attempts\":14,\"initial_backoff\":\"1m\",\"jitter\":false}";

  private final RunningServer server = RunningServer.serving();

  @BeforeEach
  void create() {
    server.scheduler.receiver.respondWith(500, null);
    server.create("{\"id\":\"a\",\"interval\":\"1d\"," + TARGET + "}");
    server.create("{\"id\":\"b\",\"interval\":\"1d\"," + TARGET + "}");
    server.scheduler.advance(Duration.ofSeconds(1));
    server.post("/jobs/a/trigger", "");
    server.scheduler.advance(Duration.ofSeconds(1));
  }

  @AfterEach
  void stop() {
    server.close();
  }

  @Test
  void everyViewOfARetryingJobHasItsNextAttempt() {
    for (String path : List.of("/jobs/a", "/jobs/a/status", "/jobs")) {
      assertTrue(server.get(path).body().contains(RETRY_FIELDS), path);
    }
    assertFalse(server.get("/jobs/b").body().contains("retrying"));
    assertEquals(400, server.get("/jobs?retrying=maybe").statusCode());
  }

  @Test
  void aRetryingJobCanBePutBackAsItWasRead() {
    var put =
        server.send(
            server
                .request("/jobs/a")
                .header("Content-Type", "application/json")
                .PUT(BodyPublishers.ofString(server.get("/jobs/a").body())));
    assertEquals(200, put.statusCode(), put.body());
  }

  @Test
  void retriesAJob() {
    assertEquals(200, server.post("/jobs/a/retry", "").statusCode());
    server.scheduler.advance(Duration.ofSeconds(1));
    assertEquals(2, server.scheduler.receiver.calls.size());
    assertEquals(409, server.post("/jobs/b/retry", "").statusCode());
    assertEquals(404, server.post("/jobs/none/retry", "").statusCode());
    assertEquals(400, server.post("/jobs/a/retry", "{\"at\":1}").statusCode());
  }

  @Test
  void triggeringAOneTimeJobStartsItsPendingRetry() {
    server.create("{\"id\":\"once\",\"delay\":\"1s\"," + TARGET + "}");
    server.scheduler.advance(Duration.ofSeconds(2));
    server.scheduler.receiver.respondWith(200, null);

    assertTrue(server.post("/jobs/once/trigger", "").body().contains("\"origin\":\"scheduled\""));
    server.scheduler.advance(Duration.ofSeconds(1));

    assertTrue(server.get("/jobs/once").body().contains("\"status\":\"completed\""));
    assertEquals(2, server.get("/jobs/once/executions").body().split("scheduled_at", -1).length);
  }

  @Test
  void aBulkRetryAndItsDryRunRefuseTheSameJobs() {
    for (String path : List.of("/jobs/bulk?dry_run=true", "/jobs/bulk")) {
      String result = server.post(path, "{\"action\":\"retry\",\"ids\":[\"a\",\"b\"]}").body();
      assertTrue(
          result.startsWith("{\"done\":1,\"refused\":1,\"refusals\":[{\"job_id\":\"b\""), result);
    }
    server.scheduler.advance(Duration.ofSeconds(1));
    assertEquals(2, server.scheduler.receiver.calls.size(), "the first attempt and one retry");
  }

  @Test
  void pausesAndResumesDeliveries() {
    String paused =
        "{\"paused\":true,\"paused_at\":\"2026-01-02T03:04:07.006Z\",\"reason\":\"why\"}";
    assertEquals("{\"paused\":false}", server.get("/deliveries").body());
    assertEquals(401, server.post("/deliveries/pause", "").statusCode());
    assertEquals(paused, administer("/deliveries/pause", "{\"reason\":\"why\"}").body());
    assertEquals(paused, server.get("/deliveries").body());
    assertTrue(server.get("/metrics").body().contains("scheduled_db_deliveries_paused 1"));
    assertEquals(400, administer("/deliveries/pause", "{\"until\":\"1h\"}").statusCode());
    assertEquals("{\"paused\":false}", administer("/deliveries/resume", "").body());
  }

  private HttpResponse<String> administer(String path, String body) {
    return server.send(
        server
            .request(path)
            .header("Authorization", "Bearer " + RunningServer.TOKEN)
            .header("Content-Type", "application/json")
            .POST(BodyPublishers.ofString(body)));
  }
}
