package io.scheduleddb.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.testkit.cluster.Json;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// The list of executions, single executions, and waiting for their outcome.
final class ExecutionEndpointsTest {
  private static final String NOW = InProcessScheduler.NOW.toString();
  private static final String RETRY =
      "'retry':{'initial_backoff':'1h','max_backoff':'1h','jitter':'none'}";

  private final KeyedClient admin = KeyedClient.administrator();
  private final InProcessScheduler scheduler = admin.server().scheduler;

  @AfterEach
  void stop() {
    admin.close();
  }

  private void create(String id, int status, String fields) {
    scheduler.receiver.respondWith(status, "from the receiver");
    admin.expect(
        201,
        "POST",
        "/jobs",
        "{'id':'%s','delay':'0s','webhook_url':'http://a.test/%1$s',%s}".formatted(id, fields));
  }

  /// Creates one execution in each state, and a job that isn't due.
  private void createAll() {
    admin.expect(201, "PUT", "/queues/held", "{'paused':true}");
    scheduler.callsTake("http://a.test/running", Duration.ofSeconds(20));
    create("done", 200, "'labels':{'team':'a'}");
    create("failed", 400, "'labels':{'team':'b'}");
    create("retrying", 500, RETRY + ",'labels':{'team':'a'}");
    create("waiting", 200, "'queue':'held'");
    create("running", 200, RETRY);
    admin.expect(201, "POST", "/jobs", "{'id':'later','delay':'9h'}");
  }

  /// Follows a list to its end, and returns the ID and state of each execution.
  private static List<String> list(KeyedClient client, String path) {
    List<String> found = new ArrayList<>();
    for (String cursor = ""; cursor != null; ) {
      var page = Json.object(client.expect(200, "GET", path + "&cursor=" + cursor, "").body());
      Json.objects(page, "executions")
          .forEach(it -> found.add(it.get("job_id") + ":" + it.get("state")));
      cursor = Json.text(page, "next_cursor");
    }
    return found;
  }

  private List<String> list(String query) {
    return list(admin, "/executions?" + query);
  }

  @Test
  void openExecutionsPrecedeFinishedOnesAtEveryPageSize() {
    createAll();
    for (int limit = 1; limit <= 6; limit++) {
      assertEquals(
          List.of(
              "running:running",
              "retrying:retrying",
              "waiting:waiting",
              "failed:failed",
              "done:completed"),
          list("status=all&limit=" + limit));
    }
    assertEquals(List.of("failed:failed"), list("limit=9"));
    admin.expect(200, "GET", "/executions?status=waiting", "", "'waiting_for':'queue'");
    admin.expect(200, "GET", "/executions?status=retrying", "", "'http_status':500");
  }

  @Test
  void aLimitThatIsNotReachedIsNotBlamed() {
    admin.expect(201, "PUT", "/queues/q", "{'concurrency':50}");
    admin.expect(201, "POST", "/jobs", "{'id':'w','delay':'0s','queue':'q','handler':'h'}");
    admin.expect(200, "GET", "/executions?status=waiting", "", "'waiting_for':'worker'");
    admin.expect(200, "POST", "/deliveries/pause", "");
    admin.expect(200, "GET", "/executions?status=waiting", "", "'waiting_for':'deliveries_paused'");
  }

  @Test
  void aWorkerJobWaitsForAWorkerUnlessItsQueueIsTheCause() {
    admin.expect(201, "POST", "/jobs", "{'id':'w','delay':'0s','queue':'q','handler':'h'}");
    admin.expect(200, "GET", "/executions?status=waiting", "", "'waiting_for':'worker'");
    admin.expect(200, "GET", "/jobs/w/executions/" + NOW, "", "'waiting_for':'worker'");
    admin.expect(200, "POST", "/queues/q/pause", "");
    admin.expect(200, "GET", "/executions?status=waiting", "", "'waiting_for':'queue'");
  }

  @Test
  void filtersApplyToOpenAndFinishedExecutions() {
    createAll();
    assertEquals(List.of("running:running", "done:completed"), list("status=running,completed"));
    assertEquals(List.of("retrying:retrying", "done:completed"), list("status=all&label=team:a"));
    assertEquals(List.of("waiting:waiting"), list("status=all&queue=held"));
    assertEquals(List.of("retrying:retrying"), list("status=all&job=retrying"));
    assertEquals(
        List.of("retrying:retrying", "failed:failed"), list("status=all&error_type=http_error"));
    assertEquals(List.of("failed:failed"), list("status=all&error=STATUS+400"));
    assertEquals(List.of(), list("status=all&to=" + NOW));
    admin.expect(200, "POST", "/executions/redeliver?dry_run&error=500", "", "'taken':0");
    admin.expect(200, "POST", "/executions/redeliver?dry_run&error=400", "", "'taken':1");
    admin.expect(400, "POST", "/executions/redeliver?status=open", "");
    admin.expect(
        400,
        "GET",
        "/executions?status=busy",
        "",
        "running, retrying, queued, sleeping, waiting, finished, open, all");
    admin.expect(404, "GET", "/executions?status=open&job=none", "");
  }

  @Test
  void keysSeeOnlyTheirJobsAndNamespaces() {
    createAll();
    admin.expect(201, "PUT", "/namespaces/b", "{}");
    scheduler.receiver.respondWith(500, "");
    admin.expect(
        201,
        "POST",
        "/namespaces/b/jobs",
        "{'id':'own','delay':'0s','webhook_url':'http://a.test'}");
    assertEquals(List.of("own:retrying"), list(admin, "/namespaces/b/executions?status=all"));
    assertEquals(List.of("retrying:retrying"), list("status=retrying"));
    assertEquals(2, list(admin, "/namespaces/-/executions?status=retrying").size());

    KeyedClient team = admin.issue("'scopes':['read'],'labels':{'team':'a'}");
    assertEquals(
        List.of("retrying:retrying", "done:completed"), list(team, "/executions?status=all"));
    team.expect(200, "GET", "/jobs/done/executions/" + NOW, "");
    team.expect(404, "GET", "/jobs/failed/executions/" + NOW, "");
    team.expect(404, "GET", "/jobs/failed/stats", "");
    team.expect(403, "GET", "/executions/stats", "");
  }

  @Test
  void eachAttemptKeepsItsRequestAfterTheJobIsEdited() {
    String path = "/jobs/j/executions/j@" + InProcessScheduler.NOW.toEpochMilli();
    create(
        "j",
        500,
        RETRY
            + ",'payload':{'n':1234567890123456789},'webhook_headers':{'Authorization':'Bearer LITERAL','X-Team':'a'}");
    admin.expect(
        200,
        "PATCH",
        "/jobs/j",
        "{'payload':{'n':2},'webhook_url':'http://b.test/new?token=LITERAL'}");
    String first = admin.expect(200, "GET", path, "").body();
    admin.expect(
        200,
        "GET",
        path + "?attempt=2",
        "",
        "'sent':false,'method':'POST','url':'http://b.test/new?token=********'");
    scheduler.receiver.respondWith(200, "ok");
    admin.expect(200, "POST", "/jobs/j/retry", "");
    scheduler.advance(Duration.ofSeconds(1));
    admin.expect(200, "PATCH", "/jobs/j", "{'payload':{'n':3}}");

    var request =
        Json.child(
            Json.object(admin.expect(200, "GET", path + "?attempt=1", "").body()), "request");
    assertEquals(Json.child(Json.object(first), "request"), request);
    assertEquals("http://a.test/j", request.get("url"));
    assertEquals(true, request.get("job_changed"));
    assertFalse(request.containsKey("may_differ"));
    assertTrue(
        String.valueOf(request.get("body"))
            .endsWith("\"attempt\":1,\"data\":{\"n\":1234567890123456789}}"),
        first);
    assertTrue(
        first.contains(
            "{\"name\":\"Authorization\",\"value\":\"********\"},{\"name\":\"X-Team\",\"value\":\"a\"}"),
        first);
    String last = admin.expect(200, "GET", path, "").body();
    assertTrue(last.contains("\"state\":\"completed\"") && last.contains("{\\\"n\\\":2}"), last);
    assertFalse((first + last).contains("LITERAL"));
    admin.expect(404, "GET", path + "?attempt=3", "", "no attempt 3");
    admin.expect(404, "GET", "/jobs/j/executions/j@5", "", "has no execution");
  }

  @Test
  void aCallInFlightDuringAnEditKeepsItsRequest() {
    scheduler.callsTake("http://a.test/j", Duration.ofSeconds(5));
    create("j", 200, "'payload_base64':'AAEC'");
    admin.expect(200, "PATCH", "/jobs/j", "{'payload_base64':'/w=='}");
    scheduler.advance(Duration.ofSeconds(6));
    admin.expect(
        200, "GET", "/jobs/j/executions/" + NOW, "", "'body_base64':'AAEC','job_changed':true");
  }

  /// Sends a request that waits for job `j`, and returns once it is waiting.
  private CompletableFuture<String> startWaiting(int status) {
    CompletableFuture<Boolean> waiting = new CompletableFuture<>();
    admin
        .server()
        .spy
        .intercept(
            "nextChange",
            call -> {
              Object change = call.proceed();
              waiting.complete(true);
              return change;
            });
    CompletableFuture<String> response =
        CompletableFuture.supplyAsync(
            () -> admin.expect(status, "GET", "/jobs/j/executions/" + NOW + "?wait=50s", "").body(),
            task -> Thread.ofVirtual().start(task));
    CompletableFuture.anyOf(waiting, response).join();
    return response;
  }

  @Test
  void aWaitOutlastsFailedAttemptsAndEndsWithTheOutcome() {
    create("j", 500, RETRY);
    CompletableFuture<String> response = startWaiting(200);
    admin.expect(200, "POST", "/jobs/j/retry", "");
    scheduler.advance(Duration.ofSeconds(1));
    scheduler.receiver.respondWith(200, "ok");
    scheduler.advance(Duration.ofHours(2));
    var execution = Json.object(response.orTimeout(30, TimeUnit.SECONDS).join());
    assertEquals("completed", execution.get("outcome"));
    assertEquals(3, Json.objects(execution, "attempts").size());
  }

  @Test
  void aWaitEndsWithItsTimeOrItsJob() {
    create("j", 500, RETRY);
    admin.expect(200, "GET", "/jobs/j/executions/" + NOW + "?wait=10ms", "", "'state':'retrying'");
    admin.expect(400, "GET", "/jobs/j/executions/" + NOW + "?wait=51s", "", "between 0s and 50s");
    CompletableFuture<String> response = startWaiting(404);
    admin.expect(204, "DELETE", "/jobs/j", "");
    assertTrue(response.orTimeout(30, TimeUnit.SECONDS).join().contains("there is no job"));
  }

  @Test
  void anExecutionCanBeCancelledInEveryOpenState() {
    createAll();
    String path = "/jobs/%s/executions/" + NOW + "/cancel";
    admin
        .issue("'scopes':['write'],'labels':{'team':'b'}")
        .expect(404, "POST", path.formatted("retrying"), "");
    for (String job : List.of("retrying", "waiting", "running")) {
      admin.expect(
          200, "POST", path.formatted(job), "{'reason':'obsolete'}", "'reason':'obsolete'");
    }
    admin.expect(409, "POST", path.formatted("done"), "", "already finished as completed");
    admin.expect(
        409,
        "POST",
        "/jobs/later/executions/" + InProcessScheduler.NOW.plus(Duration.ofHours(9)) + "/cancel",
        "",
        "t started");
    int calls = scheduler.receiver.calls.size();
    admin.expect(200, "POST", "/queues/held/resume", "");
    scheduler.advance(Duration.ofHours(2));
    assertEquals(calls, scheduler.receiver.calls.size());
    assertEquals(3, list("status=cancelled").size());
  }

  @Test
  void aRecurringJobContinuesAfterOneExecutionIsCancelled() {
    scheduler.receiver.respondWith(500, "");
    admin.expect(
        201,
        "POST",
        "/jobs",
        "{'id':'j','cron_expression':'*/10 * * * *','overlap_policy':'queue','webhook_url':'http://a.test',"
            + RETRY.replace("{", "{'until_next_execution':false,")
            + "}");
    scheduler.advance(Duration.ofMinutes(17));
    admin.expect(200, "GET", "/executions?status=waiting", "", "'waiting_for':'earlier_execution'");
    scheduler.receiver.respondWith(200, "");
    admin
        .issue("'scopes':['write']")
        .expect(200, "POST", "/jobs/j/executions/2026-01-02T03:10:00Z/cancel", "", "'attempts':[]");
    scheduler.advance(Duration.ofMinutes(10));
    assertEquals(List.of("j:completed", "j:completed", "j:cancelled"), list("status=all"));
  }

  @Test
  void cancellingALeasedExecutionIsAcceptedWithoutWaitingForItsWorker() {
    admin.expect(201, "POST", "/jobs", "{'id':'j','delay':'0s','queue':'q','handler':'h'}");
    admin.expect(200, "POST", "/queues/q/leases", "{'handlers':['h'],'wait':'0s'}", "'job_id':'j'");
    assertEquals(List.of("j:running"), list("status=running"));
    admin.expect(202, "POST", "/jobs/j/executions/" + NOW + "/cancel", "", "'state':'running'");
    scheduler.advance(Duration.ofMinutes(10));
    admin.expect(200, "GET", "/jobs/j/executions/" + NOW, "", "'state':'cancelled'");
  }
}
