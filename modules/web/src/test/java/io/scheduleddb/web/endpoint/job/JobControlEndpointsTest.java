package io.scheduleddb.web.endpoint.job;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.log.IdempotencyKey;
import io.scheduleddb.web.RunningServer;
import io.scheduleddb.web.ServiceSpy;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Tests the requests and responses of trigger, pause and resume.
final class JobControlEndpointsTest {
  private final RunningServer server = RunningServer.serving();

  @BeforeEach
  void create() {
    server.create("{\"id\":\"a\",\"interval\":\"1h\",\"webhook_url\":\"http://h/x\"}");
  }

  @AfterEach
  void stop() {
    server.close();
  }

  private HttpResponse<String> keyed(String path, String key, String body) {
    return server.send(
        server
            .request(path)
            .header("Content-Type", "application/json")
            .header("Idempotency-Key", key)
            .POST(BodyPublishers.ofString(body)));
  }

  /// Returns the policy and the reason that the scheduler last received for an operation.
  private String requested(String operation, Class<?> policy) {
    ServiceSpy.Invocation last = server.spy.last(operation);
    return last.argument(policy) + " " + last.argument(String.class);
  }

  private IdempotencyKey lastKey() {
    return Objects.requireNonNull(server.spy.last("trigger").argument(IdempotencyKey.class));
  }

  @Test
  void triggersAJob() {
    var triggered =
        server.post("/jobs/a/trigger", "{\"overlap_policy\":\"allow\",\"reason\":\"now\"}");
    assertEquals(202, triggered.statusCode(), triggered.body());
    assertEquals(
        "{\"job_id\":\"a\",\"scheduled_at\":\"2026-01-02T03:04:05.007Z\","
            + "\"execution_id\":\"a@1767323045007\","
            + "\"webhook_id\":\"a@1767323045007\",\"origin\":\"triggered\"}",
        triggered.body());
    assertEquals("\"1\"", triggered.headers().firstValue("ETag").orElse(""));
    assertEquals("ALLOW now", requested("trigger", Policies.Overlap.class));
    assertEquals(202, server.post("/jobs/a/trigger", "").statusCode());
    assertEquals("null null", requested("trigger", Policies.Overlap.class));
    assertEquals(404, server.post("/jobs/none/trigger", "").statusCode());
    var unknown = server.post("/jobs/a/trigger", "{\"at\":1}");
    assertEquals(400, unknown.statusCode());
    assertTrue(unknown.body().contains("\"pointer\":\"/at\""), unknown.body());
    var bad = server.post("/jobs/a/trigger", "{\"overlap_policy\":\"never\"}");
    assertTrue(bad.body().contains("\"pointer\":\"/overlap_policy\""), bad.body());
    var long_ = server.post("/jobs/a/trigger", "{\"reason\":\"" + "x".repeat(501) + "\"}");
    assertEquals(400, long_.statusCode());
  }

  @Test
  void pausesUntilAnInstantOrForAWhile() {
    String until = "\"paused_until\":\"2026-01-02T05:04:05.006Z\"";
    for (String given :
        new String[] {"\"2h\"", "\"2026-01-02T06:04:05.006+01:00\"", "1767330245.006"}) {
      var paused =
          server.post(
              "/jobs/a/pause", "{\"until\":" + given + ",\"misfire_policy\":\"fire_last\"}");
      assertEquals(200, paused.statusCode(), paused.body());
      assertTrue(paused.body().contains(until + ",\"resume_policy\":\"fire_last\""), paused.body());
    }
    assertFalse(server.post("/jobs/a/pause", "").body().contains("paused_until"));
    for (String bad : new String[] {"\"soon\"", "\"0s\"", "true", "\"20000d\""}) {
      var refused = server.post("/jobs/a/pause", "{\"until\":" + bad + "}");
      assertEquals(400, refused.statusCode(), bad);
      assertTrue(refused.body().contains("\"pointer\":\"/until\""), refused.body());
    }
  }

  @Test
  void resumesWithAPolicy() {
    server.post("/jobs/a/pause", "");
    var resumed =
        server.post("/jobs/a/resume", "{\"misfire_policy\":\"fire_all\",\"reason\":\"done\"}");
    assertEquals(200, resumed.statusCode(), resumed.body());
    assertEquals("FIRE_ALL done", requested("resume", Policies.Misfire.class));
    server.post("/jobs/a/pause", "");
    assertEquals(200, server.post("/jobs/a/resume", "").statusCode());
    assertEquals("null null", requested("resume", Policies.Misfire.class));
    var bad = server.post("/jobs/a/resume", "{\"misfire_policy\":\"some\"}");
    assertTrue(bad.body().contains("\"pointer\":\"/misfire_policy\""), bad.body());
    assertEquals(400, server.post("/jobs/a/resume", "{\"until\":\"1h\"}").statusCode());
  }

  @Test
  void anIdempotencyKeyCoversThePathAndBody() {
    keyed("/jobs/a/trigger", "k", "{\"reason\":\"x\"}");
    IdempotencyKey first = lastKey();
    keyed("/jobs/a/trigger", "k", "{ \"reason\" : \"x\" }");
    assertEquals(first, lastKey());
    keyed("/jobs/a/trigger", "k", "{}");
    assertNotEquals(first, lastKey());
    server.create("{\"id\":\"b\",\"interval\":\"1h\",\"webhook_url\":\"http://h/x\"}");
    keyed("/jobs/b/trigger", "k", "{\"reason\":\"x\"}");
    assertNotEquals(first, lastKey());
  }
}
