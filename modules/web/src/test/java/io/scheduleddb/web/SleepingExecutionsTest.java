package io.scheduleddb.web;

import static io.scheduleddb.web.HttpWorker.at;
import static io.scheduleddb.web.ShopFixture.column;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.step.Passes;
import jakarta.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests how lists, counts, statistics and metrics show resumable executions.
@Tag("extended")
final class SleepingExecutionsTest {
  private final ParentWorker worker = new ParentWorker();
  private final HttpWorker http = worker.http();
  private final KeyedClient admin = http.client();

  @AfterEach
  void stop() {
    worker.close();
  }

  private String listed(String status) {
    return column(admin, "/executions?status=" + status, "executions", "job_id");
  }

  private static String counts(KeyedClient client, String query) {
    return at(
        new HttpWorker(client).get("/executions/counts" + query),
        "/running",
        "/queued",
        "/sleeping",
        "/retrying",
        "/failed",
        "/completed",
        "/incomplete");
  }

  private void createOneOfEach() {
    worker.sleep(worker.start("sleeping", ",'labels':{'team':'a'}"), "14d");
    worker.start("running", "");
    http.report(200, worker.start("retrying", ""), "fail", "{'retry_after':'10m'}");
    worker.fail(worker.start("failed", ""));
    worker.complete(worker.start("completed", ""));
    worker.create("queued", "");
  }

  @Test
  void eachStateHasItsListAndItsCount() {
    createOneOfEach();
    for (String state :
        List.of("running", "queued", "sleeping", "retrying", "failed", "completed")) {
      assertEquals(state, listed(state));
      assertEquals(state, listed(state + "&queue=q"));
    }
    assertEquals("queued,sleeping", listed("waiting"));
    assertEquals("completed,failed", listed("finished"));
    assertEquals("1 1 1 1 1 1 []", counts(admin, ""));
    assertEquals("0 0 0 0 0 0 []", counts(admin, "?queue=other"));
    assertEquals(
        "0 0 1 0 0 0 []", counts(admin.issue("'scopes':['read'],'labels':{'team':'a'}"), ""));
  }

  @Test
  void pagesOfOneCoverAllStates() {
    createOneOfEach();
    List<String> ids = new ArrayList<>();
    String cursor = "";
    do {
      JsonObject page = http.get("/executions?status=all&limit=1" + cursor);
      page.getJsonArray("executions")
          .forEach(each -> ids.add(each.asJsonObject().getString("job_id")));
      cursor = page.containsKey("next_cursor") ? "&cursor=" + page.getString("next_cursor") : "";
    } while (!cursor.isEmpty());
    assertEquals(List.of("retrying", "queued", "sleeping", "running", "completed", "failed"), ids);
  }

  @Test
  void aMetricCountsTheRetriesOfAQueue() {
    createOneOfEach();
    assertEquals(1, Scrape.of(admin.server()).value("scheduled_db_queue_retrying{queue=\"q\"}"));
  }

  @Test
  void aSleepingJobSaysWhenItWakesAndKeepsItsStatus() {
    JsonObject lease = worker.start("a", "");
    worker.sleep(lease, "14d");
    String expected = "'in_progress' true 'sleep' " + at(http.execution(lease), "/resumes_at");
    for (JsonObject job :
        List.of(
            http.get("/jobs/a"),
            http.get("/jobs/a/status"),
            http.get("/jobs").getJsonArray("jobs").getJsonObject(0))) {
      assertEquals(expected, at(job, "/status", "/sleeping", "/waiting_for", "/resumes_at"));
    }
    assertEquals("0 1", at(http.get("/queues/q?explain=true"), "/waiting", "/sleeping"));
    assertEquals(1, Scrape.of(admin.server()).value("scheduled_db_queue_sleeping{queue=\"q\"}"));
    admin.expect(
        200, "POST", "/jobs/bulk?queue=q&dry_run=true", "{'action':'cancel'}", "'sleeping':1");
    admin.expect(200, "PUT", "/jobs/a", http.get("/jobs/a").toString());

    worker.post("/jobs/a/pause", "");
    assertEquals("a", listed("sleeping"));
    assertEquals("0 0 1 0 0 0 []", counts(admin, ""));
  }

  @Test
  void anExplainedQueueCanBeSentBack() {
    worker.sleep(worker.start("a", ""), "14d");
    worker.create("b", ",'concurrency_key':'k'");
    http.advance(1);
    JsonObject queue = http.get("/queues/q?explain=true");
    assertEquals("1 'k'", at(queue, "/sleeping", "/keys/0/key"));
    admin.expect(200, "PUT", "/queues/q?dry_run=true", queue.toString());
    admin.expect(400, "PUT", "/queues/q", "{'keys':[{'key':'k','concurrency':2}]}", "read-only");
  }

  @Test
  void everyPassIsShownAndCountedWithoutItsSleep() {
    JsonObject first = worker.start("a", "");
    http.advance(4);
    worker.sleep(first, "1m");
    http.advance(60);
    JsonObject second = worker.take();
    assertEquals(
        "1 1 -",
        at(http.execution(first), "/passes/0/attempt", "/passes/1/attempt", "/passes/1/ended_at"));
    http.advance(2);
    http.report(200, second, "fail", "{'final':true,'step':'charge\\tthe\\ncard'}");

    assertEquals(
        "'charge\\tthe card' 'w 1' -",
        at(http.execution(first), "/attempts/0/failed_step", "/attempts/0/worker", "/passes/1"));
    for (String path :
        List.of("/executions/stats", "/executions/stats?handler=h", "/jobs/a/stats")) {
      assertEquals(
          "1 1 3000",
          at(http.get(path), "/total/calls", "/total/failed_calls", "/total/response_time_mean_ms"),
          path);
    }
  }

  @Test
  void aPollingLoopKeepsItsFirstAndLatestPasses() {
    JsonObject lease = worker.start("a", "");
    String start = at(http.execution(lease), "/passes/0/started_at");
    for (int i = 0; i < Passes.MAX_KEPT + 2; i++) {
      http.report(200, lease, "suspend", "{'delay':'1s'}");
      lease = worker.take();
    }
    assertEquals(
        start + " 2", at(http.execution(lease), "/passes/0/started_at", "/passes_omitted"));
  }

  @Test
  void aHandlersSeriesStartAtZeroWithItsFirstPoll() {
    assertTrue(http.isIdle());
    assertEquals(
        0,
        Scrape.of(admin.server())
            .value("scheduled_db_handler_failures_total{handler=\"h\",queue=\"q\"}"));
  }

  @Test
  void manyWaitsDoNotDiluteTheFailureRate() {
    JsonObject lease = worker.start("a", "");
    for (int i = 0; i < 10; i++) {
      http.report(200, lease, "suspend", "{'delay':'1s'}");
      lease = worker.take();
    }
    worker.fail(lease);
    assertAttemptsAndFailures("1 1");
    Scrape scrape = Scrape.of(admin.server());
    assertEquals(
        10, scrape.value("scheduled_db_handler_suspensions_total{handler=\"h\",queue=\"q\"}"));
    assertEquals(
        10, scrape.value("scheduled_db_handler_resumptions_total{handler=\"h\",queue=\"q\"}"));
  }

  @Test
  void longSleepersCountWhenTheyBeginAndWhenTheyEnd() {
    worker.sleep(worker.start("a", ""), "2h");
    worker.sleep(worker.start("b", ""), "130m");
    worker.fail(worker.start("c", ""));
    assertAttemptsAndFailures("3 1");

    http.advance(7200);
    worker.complete(worker.take());
    http.advance(600);
    worker.fail(worker.take());
    assertAttemptsAndFailures("2 1");
  }

  private void assertAttemptsAndFailures(String expected) {
    for (String query : List.of("?range=1h", "?range=1h&handler=h")) {
      assertEquals(
          expected,
          at(http.get("/executions/stats" + query), "/total/calls", "/total/failed_calls"),
          query);
    }
  }
}
