package io.scheduleddb.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.web.json.Fingerprint;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Tests the job endpoints by comparing their responses byte for byte.
final class JobEndpointsTest {
  private static final String ONCE =
      "{\"id\":\"a\",\"timestamp\":\"2030-01-01T02:00:00+02:00\",\"webhook_url\":\"http://h/x\"}";
  private static final String ONCE_SPEC =
      "\"id\":\"a\",\"type\":\"one_time\",\"timestamp\":\"2030-01-01T00:00:00.000Z\","
          + "\"misfire_policy\":\"fire_all\",\"webhook_url\":\"http://h/x\","
          + "\"webhook_method\":\"POST\",\"webhook_body\":\"envelope\",\"timeout\":\"PT30S\","
          + "\"retry\":{\"max_attempts\":5,\"initial_backoff\":\"PT1S\",\"multiplier\":3,"
          + "\"max_backoff\":\"PT24H\",\"jitter\":\"full\",\"until_next_execution\":true},"
          + "\"delivery\":\"at_least_once\"";
  private static final String STATE =
      "\"created_at\":\"2026-01-02T03:04:05.006Z\",\"updated_at\":\"2026-01-02T03:04:05.006Z\",";
  private static final String ONCE_JOB =
      "{"
          + ONCE_SPEC
          + ",\"status\":\"pending\",\"next_due\":\"2030-01-01T00:00:00.000Z\","
          + STATE
          + "\"revision\":1,\"paused\":false}";

  private final RunningServer server = RunningServer.serving();

  @BeforeEach
  void create() {
    var created = server.create(ONCE);
    assertEquals(201, created.statusCode(), created.body());
    assertEquals(ONCE_JOB, created.body());
    assertEquals("/jobs/a", header(created, "Location"));
    assertEquals("\"1\"", header(created, "ETag"));
  }

  @AfterEach
  void stop() {
    server.close();
  }

  private static String header(HttpResponse<String> response, String name) {
    return response.headers().firstValue(name).orElse("");
  }

  @Test
  void returnsTheStoredJobForARepeatedRequest() {
    var again =
        server.create(
            "{ \"webhook_url\" : \"http://h/x\",\n\"timestamp\":\"2030-01-01T02:00:00+02:00\","
                + "\"id\":\"\\u0061\"}");
    assertEquals(200, again.statusCode(), again.body());
    assertEquals(ONCE_JOB, again.body());
    var other = server.create(ONCE.replace("http://h/x", "http://h/y"));
    assertEquals(409, other.statusCode());
    assertEquals(
        "{\"type\":\"/problems/conflict\",\"code\":\"job_exists\","
            + "\"title\":\"The request conflicts with the state of the"
            + " resource\",\"status\":409,\"detail\":\"job \\\"a\\\" already exists with different content; replace it, or use another ID\","
            + "\"instance\":\"/jobs\"}",
        other.body());
  }

  @Test
  void showsARecurringJobWithAllItsFields() {
    String all =
        "{\"id\":\"b\",\"type\":\"recurrente\",\"cron_expression\":\"0 9 * * MON-FRI\","
            + "\"cron_dialect\":\"unix\",\"time_zone\":\"Europe/Berlin\","
            + "\"start_date\":1893456000,\"last_date\":\"1924992000.5\",\"max_occurrences\":7,"
            + "\"misfire_policy\":\"fire_last\",\"misfire_max_age\":\"36h\","
            + "\"overlap_policy\":\"allow\",\"jitter\":\"10m\","
            + "\"queue\":\"mail\",\"priority\":7,\"concurrency_key\":\"customer 7\","
            + "\"webhook_url\":\"https://h:8443/x?y=z\",\"webhook_method\":\"put\","
            + "\"webhook_headers\":{\"Authorization\":\"Bearer t\",\"X-B\":\"é\"},"
            + "\"webhook_body\":\"raw\",\"payload\":[1.0,1e400],\"timeout\":\"1m30s\","
            + "\"retry\":{\"jitter\":false},\"delivery\":\"at_most_once\","
            + "\"labels\":{\"z\":\"1\",\"team/x\":\"A \\\"b\\\"\"},\"description\":\"Tägliches\"}";
    var created = server.create(all);
    assertEquals(201, created.statusCode(), created.body());
    assertEquals(
        "{\"id\":\"b\",\"type\":\"recurring\",\"cron_expression\":\"0 9 * * MON-FRI\","
            + "\"cron_dialect\":\"unix\",\"time_zone\":\"Europe/Berlin\","
            + "\"start_date\":\"2030-01-01T00:00:00.000Z\","
            + "\"last_date\":\"2031-01-01T00:00:00.500Z\",\"max_occurrences\":7,"
            + "\"misfire_policy\":\"fire_last\",\"misfire_max_age\":\"PT36H\","
            + "\"overlap_policy\":\"allow\",\"jitter\":\"PT10M\","
            + "\"jitter_offset\":\"PT26.704S\","
            + "\"queue\":\"mail\",\"priority\":7,\"concurrency_key\":\"customer 7\","
            + "\"webhook_url\":\"https://h:8443/x?y=z\",\"webhook_method\":\"PUT\","
            + "\"webhook_headers\":{\"Authorization\":\"Bearer t\",\"X-B\":\"é\"},"
            + "\"webhook_body\":\"raw\",\"payload\":[1.0,1e400],\"timeout\":\"PT1M30S\","
            + "\"retry\":{\"give_up_after\":\"PT24H\",\"max_attempts\":5,"
            + "\"initial_backoff\":\"PT1S\",\"multiplier\":3,"
            + "\"max_backoff\":\"PT19H13M\",\"jitter\":\"none\","
            + "\"until_next_execution\":true},\"delivery\":\"at_most_once\","
            + "\"labels\":{\"team/x\":\"A \\\"b\\\"\",\"z\":\"1\"},"
            + "\"description\":\"Tägliches\","
            + "\"cron_normalized\":\"0 9 * * 1-5\",\"dst_gap\":\"run_after\","
            + "\"dst_overlap\":\"once\",\"next\":[{\"scheduled_at\":\"2030-01-01T08:00:00.000Z\","
            + "\"local_time\":\"2030-01-01T09:00:00.000+01:00\"},"
            + "{\"scheduled_at\":\"2030-01-02T08:00:00.000Z\","
            + "\"local_time\":\"2030-01-02T09:00:00.000+01:00\"},"
            + "{\"scheduled_at\":\"2030-01-03T08:00:00.000Z\","
            + "\"local_time\":\"2030-01-03T09:00:00.000+01:00\"},"
            + "{\"scheduled_at\":\"2030-01-04T08:00:00.000Z\","
            + "\"local_time\":\"2030-01-04T09:00:00.000+01:00\"},"
            + "{\"scheduled_at\":\"2030-01-07T08:00:00.000Z\","
            + "\"local_time\":\"2030-01-07T09:00:00.000+01:00\"}],\"status\":\"pending\","
            + "\"next_due\":\"2030-01-01T08:00:00.000Z\","
            + "\"health\":{\"status\":\"healthy\"},"
            + STATE
            + "\"revision\":1,\"paused\":false}",
        created.body());
  }

  @Test
  void showsIntervals() {
    var exact =
        server.create("{\"id\":\"e\",\"interval\":\"90m\",\"webhook_url\":\"http://h/x\"}").body();
    assertTrue(exact.contains("\"interval\":\"PT1H30M\",\"anchor\":\"2026-01-02T"), exact);
    var civil =
        server
            .create(
                "{\"id\":\"c\",\"interval\":\"P1W\",\"time_zone\":\"Asia/Tokyo\","
                    + "\"webhook_url\":\"http://h/x\"}")
            .body();
    assertTrue(civil.contains("\"interval\":\"P7D\",\"anchor\":"), civil);
    assertTrue(civil.contains("\"time_zone\":\"Asia/Tokyo\""), civil);
  }

  @Test
  void showsARecurrenceRule() {
    var rule =
        server
            .create(
                "{\"id\":\"m\",\"rrule\":\"FREQ=DAILY\",\"time_zone\":\"Asia/Tokyo\","
                    + "\"webhook_url\":\"http://h/x\"}")
            .body();
    assertTrue(
        rule.contains(
            "\"type\":\"recurring\",\"rrule\":\"FREQ=DAILY\",\"anchor\":\"2026-01-02T03:04:05.000Z\","
                + "\"time_zone\":\"Asia/Tokyo\""),
        rule);
    var next = server.get("/jobs/m/next?count=1").body();
    assertTrue(next.contains("\"time_zone\":\"Asia/Tokyo\""), next);
  }

  @Test
  void keepsAPayloadAsItWasWritten() {
    String text = "\"a\\\\b\\\"c\\u0001\\ud800\\/\\u00e9\u20ac\ud83d\ude00\"";
    String payload =
        "{\"n\": [1.0, -0, 1e400, 123456789012345678901234567890],\n\"t\": "
            + text
            + ", \"x\":null}";
    var created =
        server.create(
            "{\"id\":\"p\",\"timestamp\":1,\"webhook_url\":\"http://h\",\"payload\":"
                + payload
                + "}");
    assertEquals(201, created.statusCode(), created.body());
    String kept =
        "{\"n\":[1.0,-0,1e400,123456789012345678901234567890],"
            + "\"t\":\"a\\\\b\\\"c\\u0001\\ud800/é€\ud83d\ude00\",\"x\":null}";
    assertEquals(kept, server.drafts().getLast().get(JobSchema.PAYLOAD));
    assertTrue(server.get("/jobs/p").body().contains("\"payload\":" + kept + ","));
    String large = '"' + "é".repeat(131_071) + '"';
    var big =
        server.create(
            "{\"id\":\"q\",\"timestamp\":1,\"webhook_url\":\"http://h\",\"payload\":"
                + large
                + "}");
    assertEquals(201, big.statusCode());
    assertTrue(server.get("/jobs/q").body().contains(large));
  }

  @Test
  void previewsWithoutStoring() {
    var preview = server.post("/jobs?dry_run=true", ONCE.replace("\"a\"", "\"z\""));
    assertEquals(200, preview.statusCode());
    assertEquals(
        "{\"job\":{"
            + ONCE_SPEC.replace("\"a\"", "\"z\"")
            + "},\"next\":[\"2030-01-01T00:00:00.000Z\"],"
            + "\"retry_summary\":\"5 attempts over 40 seconds\"}",
        preview.body());
    assertEquals(404, server.get("/jobs/z").statusCode());
    assertEquals(400, server.post("/jobs?dry_run=yes", ONCE).statusCode());
  }

  @Test
  void fingerprintsOnlyRepeatableRequests() {
    String keyless = "{\"timestamp\":1,\"webhook_url\":\"http://h\"}";
    server.create(keyless);
    assertEquals(null, server.drafts().getLast().fingerprint());
    for (String key : List.of("\"k-1\"", "k-1")) {
      var sent =
          server.send(
              server
                  .request("/jobs")
                  .header("Content-Type", "application/json")
                  .header("Idempotency-Key", key)
                  .POST(BodyPublishers.ofString(keyless)));
      assertEquals(key.equals("k-1") ? 200 : 201, sent.statusCode(), sent.body());
      assertEquals("k-1", server.drafts().getLast().idempotencyKey());
      assertEquals(64, String.valueOf(server.drafts().getLast().fingerprint()).length());
    }
    assertNotEquals(Fingerprint.of("{\"a\":1}"), Fingerprint.of("{\"a\":2}"));
    assertEquals(
        Fingerprint.of("{\"a\":{\"x\":1,\"y\":[2, 3]},\"b\":\"\\u00e9\"}"),
        Fingerprint.of("{\"b\":\"é\", \"a\":{\"y\":[2,3],\"x\":1}}"));
  }

  @Test
  void cancelsPausesResumesAndDeletes() {
    var paused = server.post("/jobs/a/pause", "{\"reason\":\"holiday\"}");
    assertTrue(paused.body().endsWith("\"revision\":2,\"paused\":true,\"reason\":\"holiday\"}"));
    assertEquals("\"2\"", header(paused, "ETag"));
    var resumed = server.post("/jobs/a/resume", "{}");
    assertTrue(resumed.body().contains("\"status\":\"pending\""), resumed.body());
    assertEquals(400, server.post("/jobs/a/resume", "{\"until\":\"1h\"}").statusCode());
    assertEquals(
        "{\"job_id\":\"a\",\"status\":\"cancelled\","
            + STATE
            + "\"revision\":4,\"paused\":false,\"reason\":\"no\"}",
        server.post("/jobs/a/cancel", "{\"reason\":\"no\"}").body());
    server.scheduler.callsTake("http://slow", Duration.ofSeconds(5));
    server.create("{\"id\":\"b\",\"timestamp\":1,\"webhook_url\":\"http://slow\"}");
    assertEquals(
        "{\"job_id\":\"b\",\"status\":\"in_flight\"," + STATE + "\"revision\":2,\"paused\":false}",
        server.post("/jobs/b/cancel", "").body());
    var deleted = server.send(server.request("/jobs/a").DELETE());
    assertEquals(204, deleted.statusCode());
    assertEquals("", deleted.body());
    assertEquals(404, server.get("/jobs/a").statusCode());
  }

  @Test
  void listsPageByPage() {
    for (int i = 0; i < 5; i++) {
      server.create(
          ONCE.replace("\"a\"", "\"j" + i + "\"").replace("}", ",\"labels\":{\"k\":\"v w\"}}"));
    }
    String path = "/jobs?limit=2&label=k:v%20w";
    StringBuilder ids = new StringBuilder();
    for (int page = 0; page < 3; page++) {
      var list = server.get(path);
      assertEquals(200, list.statusCode(), list.body());
      assertFalse(list.body().contains("\"total\""));
      Pattern.compile("\"id\":\"(j\\d)\"")
          .matcher(list.body())
          .results()
          .forEach(id -> ids.append(id.group(1)));
      String link = header(list, "Link");
      assertEquals(page == 2, link.isEmpty(), link);
      path = link.isEmpty() ? path : link.substring(1, link.indexOf('>'));
    }
    assertEquals("j0j1j2j3j4", ids.toString());
  }

  @Test
  void filtersTheListAndCountsByStatus() {
    server.create("{\"id\":\"c\",\"interval\":\"1h\",\"webhook_url\":\"http://h/x\"}");
    server.post("/jobs/a/pause", "");
    assertEquals("{\"jobs\":[],\"total\":0}", server.get("/jobs?status=failed").body());
    String some = server.get("/jobs?status=paused,failed&status=pending").body();
    assertTrue(some.endsWith(",\"total\":2}"), some);
    assertTrue(server.get("/jobs").body().endsWith("],\"total\":2}"));
    String recurring = server.get("/jobs?type=recurring").body();
    assertTrue(recurring.contains("\"id\":\"c\"") && !recurring.contains("\"id\":\"a\""));
    for (String bad :
        List.of(
            "status=x",
            "type=x",
            "label=x",
            "limit=0",
            "limit=1001",
            "limit=a",
            "cursor=x",
            "limit=1&limit=2",
            "colour=red",
            "consistency=eventual",
            "status=")) {
      var refused = server.get("/jobs?" + bad);
      assertEquals(400, refused.statusCode(), bad);
      String name = bad.substring(0, bad.indexOf('='));
      assertTrue(refused.body().contains("\"pointer\":\"?" + name + '"'), refused.body());
    }
  }

  @Test
  void readsWithTheRequestedConsistency() {
    server.get("/jobs/a");
    assertEquals(Consistency.LINEARIZABLE, server.replicator.asked);
    server.get("/jobs/a?consistency=leader");
    assertEquals(Consistency.LEADER, server.replicator.asked);
    server.replicator.asked = null;
    server.get("/jobs?consistency=local");
    assertNull(server.replicator.asked);
  }

  private long fence(int call) {
    return server.scheduler.receiver.calls.get(call).fence();
  }

  @Test
  void showsTheHistory() {
    server.scheduler.callsTake("http://h", Duration.ofMillis(50));
    server.scheduler.receiver.respondWith(500, "oops \"x\"");
    server.create(
        "{\"id\":\"h\",\"interval\":\"1m\",\"webhook_url\":\"http://h/x\","
            + "\"retry\":{\"max_attempts\":2,\"jitter\":false}}");
    server.scheduler.advance(Duration.ofMillis(60_500));
    server.scheduler.receiver.refuseConnections();
    server.scheduler.advance(Duration.ofSeconds(1));
    assertEquals(
        "{\"job_id\":\"h\",\"status\":\"pending\","
            + "\"next_due\":\"2026-01-02T03:06:05.006Z\","
            + "\"created_at\":\"2026-01-02T03:04:05.006Z\","
            + "\"updated_at\":\"2026-01-02T03:05:05.006Z\",\"revision\":2,\"paused\":false,"
            + "\"attempts\":2,\"scheduled_at\":\"2026-01-02T03:05:05.006Z\","
            + "\"last_started_at\":\"2026-01-02T03:05:06.056Z\","
            + "\"last_ended_at\":\"2026-01-02T03:05:06.106Z\",\"outcome\":\"failed\"}",
        server.get("/jobs/h/status").body());
    server.post("/jobs/h/trigger", "");
    server.scheduler.advance(Duration.ofMillis(100));
    String triggered =
        "{\"scheduled_at\":\"2026-01-02T03:05:06.506Z\",\"execution_id\":\"h@1767323106506\","
            + "\"webhook_id\":\"h@1767323106506\","
            + "\"origin\":\"triggered\",\"attempts\":[{\"attempt\":1,\"node_id\":\"n1\",\"fence\":"
            + fence(2)
            + ","
            + "\"started_at\":\"2026-01-02T03:05:06.506Z\",\"ended_at\":\"2026-01-02T03:05:06.556Z\","
            + "\"lateness_ms\":0,\"response_time_ms\":50,\"error_type\":\"connection_error\","
            + "\"error_message\":\"refused\"}]}";
    String failed =
        "{\"scheduled_at\":\"2026-01-02T03:05:05.006Z\",\"execution_id\":\"h@1767323105006\","
            + "\"webhook_id\":\"h@1767323105006\","
            + "\"origin\":\"scheduled\","
            + "\"outcome\":\"failed\",\"recorded_at\":\"2026-01-02T03:05:06.106Z\",\"attempts\":["
            + "{\"attempt\":1,\"node_id\":\"n1\",\"fence\":"
            + fence(0)
            + ","
            + "\"started_at\":\"2026-01-02T03:05:05.006Z\",\"ended_at\":\"2026-01-02T03:05:05.056Z\","
            + "\"lateness_ms\":0,\"http_status\":500,\"response_time_ms\":50,"
            + "\"response_excerpt\":\"oops \\\"x\\\"\",\"error_type\":\"http_error\","
            + "\"error_message\":\"status 500\"},"
            + "{\"attempt\":2,\"node_id\":\"n1\",\"fence\":"
            + fence(1)
            + ","
            + "\"started_at\":\"2026-01-02T03:05:06.056Z\",\"ended_at\":\"2026-01-02T03:05:06.106Z\","
            + "\"lateness_ms\":0,\"response_time_ms\":50,\"error_type\":\"connection_error\","
            + "\"error_message\":\"refused\"}]}";
    assertEquals(
        "{\"job_id\":\"h\",\"executions\":[" + triggered + "," + failed + "]}",
        server.get("/jobs/h/executions").body());
    String link = header(server.get("/jobs/h/executions?limit=1"), "Link");
    assertEquals(
        "{\"job_id\":\"h\",\"executions\":[" + failed + "]}",
        server.get(link.substring(1, link.indexOf('>'))).body());
  }

  @Test
  void showsUpcomingTimes() {
    server.create(
        "{\"id\":\"b\",\"cron_expression\":\"@daily\",\"time_zone\":\"America/New_York\","
            + "\"webhook_url\":\"http://h/x\"}");
    assertEquals(
        "{\"job_id\":\"b\",\"time_zone\":\"America/New_York\","
            + "\"next\":[{\"scheduled_at\":\"2026-01-02T05:00:00.000Z\","
            + "\"local_time\":\"2026-01-02T00:00:00.000-05:00\"},"
            + "{\"scheduled_at\":\"2026-01-03T05:00:00.000Z\","
            + "\"local_time\":\"2026-01-03T00:00:00.000-05:00\"}],"
            + "\"retry_summary\":\"5 attempts over 40 seconds, or until the next scheduled time\"}",
        server.get("/jobs/b/next?count=2").body());
    assertEquals(
        "{\"slots\":[{\"start\":\"2030-01-01T00:00:00.000Z\",\"end\":\"2030-01-01T00:00:10.000Z\","
            + "\"entries\":1}]}",
        server.get("/slots?from=2030-01-01T00:00:00Z&to=1893459600").body());
    assertEquals(400, server.get("/slots?from=1").statusCode());
    assertEquals(400, server.get("/slots?from=2&to=1").statusCode());
  }
}
