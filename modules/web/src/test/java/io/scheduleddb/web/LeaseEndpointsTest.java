package io.scheduleddb.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.testkit.cluster.Await;
import jakarta.json.JsonObject;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests leasing and reporting, with keys required. Reports are sent without a valid key.
final class LeaseEndpointsTest {
  private static final String POLL = "/queues/q/leases";
  private static final String NOW = "{'worker':'w','handlers':['h'],'wait':'0s'}";

  private final KeyedClient admin = KeyedClient.administrator();
  private final RunningServer server = admin.server();
  private final KeyedClient holder = new KeyedClient(server, "");

  @AfterEach
  void stop() {
    admin.close();
  }

  private void create(String id, String more) {
    admin.expect(
        201,
        "POST",
        "/jobs",
        "{'id':'%s','delay':'1s','queue':'q','handler':'h'%s}".formatted(id, more));
    server.scheduler.advance(Duration.ofSeconds(1));
  }

  private static String token(HttpResponse<String> poll) {
    assertTrue(poll.body().contains("\"token\""), poll.body());
    return poll.body().replaceFirst(".*?\"token\":\"([^\"]+)\".*", "$1");
  }

  private String lease() {
    return token(admin.expect(200, "POST", POLL, NOW));
  }

  private String report(int status, String token, String action, String body) {
    String path = "/leases/" + token + "/" + action;
    return holder.expect(status, "POST", path, body).body().replace('"', '\'');
  }

  private String get(String path) {
    return admin.expect(200, "GET", path, "").body().replace('"', '\'');
  }

  private static void assertHas(String part, String text) {
    assertTrue(text.contains(part), text);
  }

  @Test
  void leasesAJobAndCompletesIt() {
    create("a", ",'payload':[1.0]");
    HttpResponse<String> poll = admin.expect(200, "POST", POLL, NOW);
    String token = token(poll);
    assertEquals(
        "{'leases':[{'token':'T','job_id':'a','execution_id':'a@1767323046006',"
            + "'webhook_id':'a@1767323046006',"
            + "'scheduled_at':'2026-01-02T03:04:06.006Z','attempt':1,'handler':'h','fence':F,"
            + "'data':[1.0],'checkpoint':null,'expires_at':'2026-01-02T03:05:06.006Z',"
            + "'heartbeat_timeout':'PT1M','work_timeout':'PT1H','shutdown_returns':25,"
            + "'failures':0,'priority':5,'max_log_bytes':16384}]}",
        poll.body().replace('"', '\'').replace(token, "T").replaceFirst("ce':\\d+", "ce':F"));
    admin.expect(200, "POST", POLL, NOW, "{'leases':[]}");
    assertHas("'expires_at'", report(200, token, "heartbeat", "{'progress':0.5,'message':'half'}"));
    assertHas("'progress':0.5,'message':'half'}]}", get("/leases?queue=q&job=a"));
    assertHas("'leased':1,'workers':[{'worker':'w','handlers':['h'],'leased':1,", get("/queues/q"));
    assertEquals("{'applied':true,'outcome':'completed'}", report(200, token, "complete", ""));
    assertEquals("{'applied':false,'outcome':'completed'}", report(200, token, "complete", ""));
    String ended = report(409, token, "fail", "");
    assertHas("/problems/lease-ended", ended);
    assertHas("'instance':'/leases/********/fail','outcome':'completed'}", ended);
    assertEquals("{'leases':[]}", get("/leases"));
    assertFalse(get("/audit").contains("leases"), "leases would flood the audit log");
  }

  @Test
  void aRetryAndAReleasePassOnTheCheckpoint() {
    create("a", "");
    assertEquals("{'applied':true}", report(200, lease(), "release", "{'checkpoint':{'n':1}}"));
    server.scheduler.advance(Duration.ofSeconds(1));
    HttpResponse<String> again = admin.expect(200, "POST", POLL, NOW);
    assertHas("\"attempt\":1,", again.body());
    assertHas("\"checkpoint\":{\"n\":1}", again.body());
    assertHas("'next_attempt_at'", report(200, token(again), "fail", "{'checkpoint':2}"));
    server.scheduler.advance(Duration.ofSeconds(2));
    HttpResponse<String> retry = admin.expect(200, "POST", POLL, NOW);
    assertHas("\"checkpoint\":2", retry.body());
    assertHas("'outcome':'failed'", report(200, token(retry), "fail", "{'final':true}"));
  }

  @Test
  void aHeartbeatReportsACancellation() {
    create("a", "");
    String token = lease();
    admin.expect(200, "POST", "/jobs/a/cancel", "", "in_flight");
    assertHas("'stop':'cancelled'", report(200, token, "heartbeat", ""));
  }

  @Test
  void aRepeatedPollGetsTheSameLeases() {
    create("a", "");
    create("b", "");
    String poll = "{'handlers':['h'],'wait':'0s','request_id':'r'}";
    String first = token(admin.expect(200, "POST", POLL, poll));
    assertEquals(first, token(admin.expect(200, "POST", POLL, poll)));
  }

  @Test
  void storesNoTokenAndCutsLongTextBetweenCharacters() {
    create("a", "");
    create("b", "");
    String first = lease();
    String second = lease();
    report(200, first, "heartbeat", "{'message':'at " + first + "'}");
    assertHas("'message':'at sdbl_********'", get("/leases"));
    report(200, first, "fail", "{'error':'\\u0000\\ud800 at /leases/" + first + "/fail'}");
    assertHas("?? at /leases/sdbl_********/fail", get("/jobs/a/executions"));
    String result = "{'result':'" + second + " " + "€".repeat(22_000) + "'}";
    assertHas("'result_truncated':true", report(200, second, "complete", result));
    assertHas("sdbl_******** " + "€".repeat(336) + "'", get("/jobs/b/executions"));
    assertFalse(server.get("/metrics").body().contains(first));
  }

  @Test
  void anInvalidTokenIsNotFoundAndNotRepeated() {
    create("a", "");
    String token = lease();
    String forged = token.substring(0, token.length() - 6) + "AAAAAA";
    for (String bad : List.of(forged, "x", token.substring(0, 9), "%F0%9F%98%80")) {
      String refusal = report(404, bad, "complete", "");
      assertHas("/problems/lease-not-found", refusal);
      assertHas("/leases/********/complete", refusal);
    }
    String misrouted = server.get("/api/leases/" + token + "/complete").body();
    assertHas("/api/leases/sdbl_********/complete", misrouted);
    admin.expect(204, "DELETE", "/jobs/a", "");
    report(404, token, "heartbeat", "");
  }

  @Test
  void eachReportOfABatchHasItsOwnResult() throws Exception {
    create("a", "");
    String reports =
        """
        {'reports':[{'action':'heartbeat','token':'T'},{'token':'T','action':'complete','final':true},
         {'token':'T','action':'complete'},{'token':'T','action':'release'},{'token':'x','action':'fail'},
         {'token':'T'},7,{'token':'T','action':'heartbeat','progress':2,'checkpoint':{'a':[1]}}]}\
        """;
    String body = reports.replace("'T'", "'" + lease() + "'");
    // Sent directly, because the invalid reports violate the OpenAPI file.
    HttpRequest request =
        server
            .request("/leases/batch")
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')))
            .build();
    String results =
        server.client.send(request, HttpResponse.BodyHandlers.ofString()).body().replace('"', '\'');
    assertEquals(
        List.of("200", "400", "200", "409", "404", "400", "400", "400"),
        Pattern.compile("'index':\\d,'status':(\\d+)")
            .matcher(results)
            .results()
            .map(each -> each.group(1))
            .toList());
    assertHas("/final is not a field of the action complete", results);
    assertHas("'outcome':'completed'}},{'index':4", results);
    holder.expect(400, "POST", "/leases/batch", "{'reports':[]}", "at least one");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          /queues/q/leases    | {}                               | /handlers is required
          /queues/q/leases    | {'handlers':[]}                  | /handlers must name at least one handler'
          /queues/q/leases    | {'handlers':['a b']}             | /handlers/0 must match
          /queues/q/leases    | {'handlers':['h'],'max':101}     | /max must be a whole number from 1 to 100
          /queues/q/leases    | {'handlers':['h'],'wait':'51s'}  | /wait must be between PT0S and PT50S
          /leases/t/heartbeat | {'progress':1.5}                 | /progress must be a number from 0 to 1
          /leases/t/heartbeat | {'checkpoint':'LONG'}            | at most 4096 bytes of JSON, not 4098
          /leases/t/heartbeat | {'message':'LONG'}               | at most 1024 characters
          /leases/t/complete  | {'error':'x'}                    | /error is not a known field
          /leases/t/fail      | {'rate_limited':true}            | /retry_after is required with rate_limited
          /leases/t/fail      | {'rate_limited':true,'final':true} | true together with final
          """)
  void rejectsAnInvalidField(String path, String body, String detail) {
    admin.expect(400, "POST", path, body.replace("LONG", "é".repeat(2_048)), detail);
  }

  @Test
  void aWorkerKeyPollsOnlyTheQueuesThatItCovers() {
    create("a", ",'labels':{'team':'x'}");
    admin.issue("'scopes':['read','write','trigger']").expect(403, "POST", POLL, NOW, "scope work");
    admin.issue("'scopes':['work'],'queues':['other']").expect(403, "POST", POLL, NOW);
    admin.issue("'scopes':['work'],'labels':{'team':'x'}").expect(403, "POST", POLL, NOW);
    assertFalse(get("/queues/q").contains("workers"), "a rejected poll is no worker");
    KeyedClient worker = admin.issue("'scopes':['work'],'queues':['q']");
    worker.expect(403, "GET", "/leases", "");
    worker.expect(200, "POST", POLL, NOW, "'job_id':'a'");
  }

  @Test
  void aRestrictedKeyListsOnlyTheLeasesOfItsJobs() {
    create("a", ",'labels':{'team':'x'}");
    create("b", "");
    lease();
    lease();
    String next = get("/leases?limit=1").replaceFirst(".*'next_cursor':'([^']+)'.*", "$1");
    assertHas("{'leases':[{'job_id':'b'", get("/leases?limit=1&cursor=" + next));
    String own =
        admin
            .issue("'scopes':['read'],'labels':{'team':'x'}")
            .expect(200, "GET", "/leases", "")
            .body();
    assertTrue(own.contains("\"a\"") && !own.contains("\"b\"") && !own.contains("sdbl_"), own);
    KeyedClient other = admin.issue("'scopes':['read'],'queues':['other']");
    other.expect(200, "GET", "/leases", "", "{'leases':[]}");
    other.expect(200, "GET", "/leases?queue=q", "", "{'leases':[]}");
  }

  @Test
  void aNamespaceHasItsOwnQueues() {
    admin.expect(201, "PUT", "/namespaces/n", "");
    admin.expect(
        201, "POST", "/namespaces/n/jobs", "{'id':'a','delay':'1s','queue':'q','handler':'h'}");
    server.scheduler.advance(Duration.ofSeconds(1));
    admin.expect(200, "POST", POLL, NOW, "{'leases':[]}");
    KeyedClient worker = admin.issue("'scopes':['work'],'queues':['q'],'namespaces':['n']");
    worker.expect(403, "POST", POLL, NOW);
    String token = token(worker.expect(200, "POST", "/namespaces/n" + POLL, NOW));
    assertEquals("{'leases':[]}", get("/leases"));
    assertHas("'job_id':'a','namespace':'n'", get("/namespaces/-/leases?queue=q"));
    report(200, token, "complete", "");
  }

  @Test
  void metricsShowAQueueWithoutWorkers() {
    create("a", "");
    server.scheduler.advance(Duration.ofSeconds(90));
    Scrape idle = Scrape.of(server);
    assertEquals(90, idle.value("scheduled_db_queue_worker_wait_seconds{queue=\"q\"}"), 0.1);
    assertEquals(0, idle.value("scheduled_db_queue_workers{queue=\"q\"}"));
    lease();
    server.scheduler.advance(Duration.ofSeconds(6));
    Scrape busy = Scrape.of(server);
    assertEquals(1, busy.value("scheduled_db_queue_leased{queue=\"q\"}"));
    assertEquals(1, busy.value("scheduled_db_queue_workers{queue=\"q\"}"));
  }

  @Test
  void metricsCountHowLeasesEnd() {
    List.of("a", "b", "c").forEach(id -> create(id, ",'retry':{'max_attempts':1}"));
    report(200, lease(), "complete", "");
    report(200, lease(), "fail", "");
    lease();
    server.scheduler.advance(Duration.ofMinutes(3));
    Scrape scrape = Scrape.of(server);
    for (String result : List.of("completed", "failed", "expired")) {
      assertEquals(1, scrape.value("scheduled_db_leases_total{result=\"" + result + "\"}"), result);
    }
  }

  @Test
  void onlyTheLatestExecutionOfACompletedJobSaysSo() {
    HttpWorker worker = new HttpWorker(admin);
    worker.create("a", "");
    JsonObject first = worker.take();
    assertEquals("-", HttpWorker.at(worker.execution(first), "/completed_job"));
    worker.report(200, first, "complete", "");
    assertEquals("true", HttpWorker.at(worker.execution(first), "/completed_job"));
    admin.expect(202, "POST", "/jobs/a/trigger", "");
    worker.advance(1);
    JsonObject second = worker.take();
    assertEquals("-", HttpWorker.at(worker.execution(first), "/completed_job"));
    worker.report(200, second, "complete", "");
    assertEquals("-", HttpWorker.at(worker.execution(first), "/completed_job"));
    assertEquals("true", HttpWorker.at(worker.execution(second), "/completed_job"));
  }

  @Test
  void aKeyThatIsDeletedWhileItsPollWaitsGetsNoLease() throws Exception {
    KeyedClient worker = admin.issue("'scopes':['work']");
    CompletableFuture<?> poll =
        CompletableFuture.runAsync(
            () -> worker.expect(401, "POST", POLL, "{'handlers':['h'],'wait':'50s'}"),
            Thread::startVirtualThread);
    Await.within(Duration.ofSeconds(20))
        .untilValue(
            "a long poll is open",
            () -> Scrape.of(server).value("scheduled_db_long_polls"),
            it -> it == 1);
    admin.expect(204, "DELETE", "/keys/" + worker.id(), "");
    create("a", "");
    poll.join();
    admin.expect(200, "POST", POLL, NOW, "'attempt':1");
  }

  @Test
  void aCancelledExecutionKeepsTheReasonUntilItsHolderStops() {
    create("a", "");
    String poll = admin.expect(200, "POST", POLL, NOW).body();
    String token = poll.replaceFirst("(?s).*\"token\":\"([^\"]+).*", "$1");
    String path =
        "/jobs/a/executions/" + poll.replaceFirst("(?s).*\"scheduled_at\":\"([^\"]+).*", "$1");
    admin.expect(202, "POST", path + "/cancel", "{'reason':'wrong file'}");
    assertHas("'stop':'cancelled'", report(200, token, "heartbeat", ""));
    assertHas("'outcome':'cancelled'", report(200, token, "fail", ""));
    assertHas("'reason':'wrong file'", get(path));
  }

  @Test
  void thePayloadsOfTriggersCountTowardTheSizeOfAResponse() {
    for (int i = 0; i < 6; i++) {
      admin.expect(201, "PUT", "/jobs/m" + i, "{'manual':true,'queue':'q','handler':'h'}");
      admin.expect(
          202, "POST", "/jobs/m" + i + "/trigger", "{'payload':'" + "x".repeat(200_000) + "'}");
    }
    server.scheduler.advance(Duration.ofSeconds(1));
    String poll = "{'handlers':['h'],'wait':'0s','max':100}";
    for (int leases : new int[] {5, 1}) {
      String body = admin.expect(200, "POST", POLL, poll).body();
      assertEquals(leases, body.split("\"token\"", -1).length - 1);
    }
  }

  @Test
  void aSupersededTokenCannotAffectTheNextLease() {
    create("a", "");
    String released = lease();
    report(200, released, "release", "");
    server.scheduler.advance(Duration.ofSeconds(1));
    String expired = lease();
    server.scheduler.advance(Duration.ofMinutes(3));
    String current = lease();
    for (String token : List.of(released, expired)) {
      for (String action : List.of("heartbeat", "complete", "fail", "release")) {
        String body = action.equals("complete") ? "" : "{'checkpoint':'stale'}";
        assertHas("continues with another one", report(409, token, action, body));
      }
    }
    report(200, current, "release", "");
    server.scheduler.advance(Duration.ofSeconds(1));
    admin.expect(200, "POST", POLL, NOW, "'checkpoint':null");
  }
}
