package io.scheduleddb.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.LedgerEntry;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.service.RedeliveryService.Backfill;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Tests the requests and responses of redelivery and backfill.
final class RedeliveryEndpointsTest {
  private final RunningServer server = RunningServer.serving();

  @BeforeEach
  void create() {
    server.create("{\"id\":\"a\",\"interval\":\"1h\",\"webhook_url\":\"http://h/x\"}");
  }

  @AfterEach
  void stop() {
    server.close();
  }

  private void refuses(HttpResponse<String> response, int status, String why) {
    assertEquals(status, response.statusCode(), response.body());
    assertTrue(response.body().contains(why), response.body());
  }

  @Test
  void redeliversAnExecutionByItsInstantOrItsId() {
    var redelivered =
        server.post(
            "/jobs/a/executions/2026-01-02T03:04:05.006Z/redeliver", "{\"reason\":\"mended\"}");
    assertEquals(202, redelivered.statusCode(), redelivered.body());
    assertEquals(
        "{\"job_id\":\"a\",\"scheduled_at\":\"2026-01-02T03:04:05.006Z\","
            + "\"webhook_id\":\"a@1767323045006\",\"origin\":\"redelivered\"}",
        redelivered.body());
    assertEquals("2026-01-02T03:04:05.006Z mended  None[]", server.redeliveries.last());
    for (String name :
        new String[] {
          "a@1767323045006", "a%401767323045006", "2026-01-02T04%3A04%3A05.006%2B01%3A00"
        }) {
      assertEquals(202, server.post("/jobs/a/executions/" + name + "/redeliver", "").statusCode());
      assertEquals("2026-01-02T03:04:05.006Z null  None[]", server.redeliveries.last());
    }
  }

  @Test
  void rejectsAnInvalidExecutionName() {
    String why = "identified by its scheduled_at or its webhook_id";
    for (String name : new String[] {"b@1767323045006", "yesterday", "a@x", "@", "a@"}) {
      refuses(server.post("/jobs/a/executions/" + name + "/redeliver", ""), 404, why);
    }
    refuses(server.post("/jobs/none/executions/1/redeliver", ""), 404, "no job");
    refuses(server.get("/jobs/a/executions/1/redeliver"), 405, "POST");
  }

  @Test
  void listsFailedExecutionsAcrossJobs() {
    var list = server.get("/executions");
    assertEquals(
        "{\"executions\":[{\"job_id\":\"a\",\"scheduled_at\":\"2026-01-02T03:04:05.006Z\","
            + "\"webhook_id\":\"a@1767323045006\",\"origin\":\"scheduled\",\"outcome\":\"failed\","
            + "\"recorded_at\":\"2026-01-02T03:04:06.006Z\",\"reason\":\"why\",\"attempts\":[]}],"
            + "\"next_cursor\":\"AAABm3ypkHYAAAAAAAAABwAAAZt8qYyO\"}",
        list.body());
    assertEquals(
        new LedgerEntry.Filter(
            Set.of(Outcome.FAILED, Outcome.TIMEOUT),
            Set.of(),
            Map.of(),
            Set.of(),
            null,
            null,
            NamespaceName.DEFAULT),
        server.redeliveries.asked().getFirst());
    assertEquals("first 100", server.redeliveries.last());
    String next = list.headers().firstValue("Link").orElse("").replaceAll("^<|>.*", "");
    assertEquals(200, server.get(next).statusCode());
    Instant due = InMemoryScheduling.NOW;
    assertEquals(new LedgerEntry.Place(due.plusSeconds(1), 7, due), server.redeliveries.last());
  }

  @Test
  void filtersBothTheListAndTheRedelivery() {
    String filter = "?status=missed,skipped&job=a&label=team:x&from=1&to=1970-01-01T00:01:00Z";
    LedgerEntry.Filter read =
        new LedgerEntry.Filter(
            Set.of(Outcome.MISSED, Outcome.SKIPPED),
            Set.of(new JobId("a")),
            Map.of("team", "x"),
            Set.of(),
            Instant.ofEpochSecond(1),
            Instant.ofEpochSecond(60),
            NamespaceName.DEFAULT);
    var list = server.get("/executions" + filter + "&limit=7");
    assertEquals(read, server.redeliveries.asked().getFirst());
    assertTrue(list.headers().firstValue("Link").orElse("").contains("job=a"));
    server.redeliveries.asked().clear();
    var redelivered = server.post("/executions/redeliver" + filter, "{\"reason\":\"r\"}");
    assertEquals(202, redelivered.statusCode(), redelivered.body());
    assertEquals(
        "{\"taken\":3,\"left\":1,\"next_cursor\":\"AAABm3ypkHYAAAAAAAAABwAAAZt8qYyO\"}",
        redelivered.body());
    assertEquals(read, server.redeliveries.asked().getFirst());
    assertEquals("1000 r", server.redeliveries.last());
  }

  @Test
  void rejectsAnInvalidFilter() {
    refuses(server.get("/executions?status=dead"), 400, "\"?status\"");
    refuses(server.get("/executions?job=a%20b"), 400, "\"?job\"");
    refuses(server.get("/executions?label=x"), 400, "\"?label\"");
    refuses(server.get("/executions?from=2&to=1"), 400, "\"?to\"");
    refuses(server.get("/executions?from=then"), 400, "\"?from\"");
    refuses(server.get("/executions?cursor=AAAAAAAAAAE"), 400, "\"?cursor\"");
    refuses(server.post("/executions/redeliver?limit=1001", ""), 400, "\"?limit\"");
    refuses(server.post("/executions/redeliver?consistency=local", ""), 400, "\"?consistency\"");
  }

  @Test
  void backfillsASpan() {
    var taken =
        server.post(
            "/jobs/a/backfill",
            "{\"from\":1,\"to\":2,\"overlap_policy\":\"allow\",\"include_completed\":true,"
                + "\"reason\":\"r\"}");
    assertEquals(202, taken.statusCode(), taken.body());
    assertEquals(
        "{\"job_id\":\"a\",\"taken\":5,\"left\":2,\"next_from\":\"2026-01-02T03:04:05.006Z\"}",
        taken.body());
    Instant from = Instant.ofEpochSecond(1);
    assertEquals(
        new Backfill(from, Instant.ofEpochSecond(2), Overlap.ALLOW, true, "r"),
        server.redeliveries.last());
    var plan = server.post("/jobs/a/backfill?dry_run=true", "{\"from\":1}");
    assertEquals(200, plan.statusCode(), plan.body());
    assertEquals(
        "{\"job_id\":\"a\",\"taken\":1,\"left\":0,\"first\":[\"2026-01-02T03:04:05.006Z\"]}",
        plan.body());
    assertEquals(
        new Backfill(from, InMemoryScheduling.NOW, null, false, null), server.redeliveries.last());
  }

  @Test
  void rejectsAnInvalidPeriod() {
    refuses(server.post("/jobs/a/backfill", ""), 400, "no body");
    refuses(server.post("/jobs/a/backfill", "{}"), 400, "/from is required");
    refuses(server.post("/jobs/a/backfill", "{\"from\":2,\"to\":2}"), 400, "/from must be before");
    refuses(
        server.post("/jobs/a/backfill", "{\"from\":1,\"overlap_policy\":\"skip\"}"),
        400,
        "/overlap_policy must be queue");
    refuses(
        server.post("/jobs/a/backfill", "{\"from\":1,\"include_completed\":\"yes\"}"),
        400,
        "/include_completed must be true or false");
  }
}
