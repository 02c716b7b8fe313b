package io.scheduleddb.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.namespace.Quota;
import io.scheduleddb.api.service.JobService;
import io.scheduleddb.web.job.JobForm;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests `unique_key` and `unique_for` over HTTP.
@Tag("extended")
final class UniqueJobsTest {
  private final RunningServer server = RunningServer.serving();

  @AfterEach
  void stop() {
    server.close();
  }

  private static String job(String id, String more) {
    return ("{'id':'"
            + id
            + "','delay':'1m','webhook_url':'http://h','unique_key':'k'"
            + more
            + "}")
        .replace('\'', '"');
  }

  private HttpResponse<String> create(String id, String more) {
    return server.post("/jobs", job(id, more));
  }

  private HttpResponse<String> send(String method, String path, String key, String body) {
    return server.send(
        server
            .request(path)
            .header("Content-Type", "application/json")
            .header("Idempotency-Key", key)
            .method(method, BodyPublishers.ofString(body)));
  }

  private static void expect(int status, String pattern, HttpResponse<String> response) {
    assertEquals(status, response.statusCode(), response::body);
    assertTrue(
        response.body().replace('"', '\'').matches("(?s).*" + pattern + ".*"), response::body);
  }

  private void passMinutes(int minutes) {
    server.scheduler.advance(Duration.ofMinutes(minutes));
  }

  private HttpResponse<String> enqueue(String queue, String handler, String more) {
    String job =
        "{'delay':'0s','unique_key':'k','queue':'%s','handler':'%s'%s}"
            .formatted(queue, handler, more);
    return server.send(
        server
            .request("/jobs")
            .header("Content-Type", "application/json")
            .header("Prefer", "return=minimal")
            .POST(BodyPublishers.ofString(job.replace('\'', '"'))));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 1000})
  void onlyADuplicateOfAnotherQueueOrHandlerWarns(int payloadLength) {
    expect(201, "", enqueue("mail", "welcome", ",'payload':'" + "x".repeat(payloadLength) + "'"));
    assertEquals(List.of(), enqueue("mail", "welcome", "").headers().allValues("Warning"));
    for (var other : List.of(enqueue("mail", "invoice", ""), enqueue("billing", "welcome", ""))) {
      assertTrue(other.headers().allValues("Warning").toString().contains("different kind"));
      expect(200, "'queue':'mail','handler':'welcome'", other);
    }
  }

  @Test
  void aKeyCanBeFreedWhenItsCallStarts() {
    server.scheduler.receiver.respondWith(503, null);
    String started = ",'unique_release':'started','retry':{'initial_backoff':'1h','jitter':'none'}";
    expect(201, "'unique_release':'started'", create("a", started));
    expect(200, "'duplicate':true", create("b", started));
    passMinutes(2);
    expect(200, "'retrying':true", server.get("/jobs/a"));
    expect(201, "", create("b", started));
    expect(200, "'id':'b'", create("c", started));
    expect(400, "unique_for", create("d", started + ",'unique_for':'1h'"));
  }

  @Test
  void aKeyCanBeFreedByACancellationButNotByACompletion() {
    String failed = ",'unique_release':'failed','unique_for':'1h'";
    expect(201, "", create("a", failed));
    expect(200, "", server.post("/jobs/a/cancel", "{}"));
    expect(201, "", create("b", failed));
    passMinutes(2);
    expect(200, "'id':'b'.*'status':'completed'", create("c", failed));
  }

  @Test
  void aDuplicateAndItsRetryReturnTheFirstJob() {
    expect(201, "", create("a", ",'payload':1"));
    expect(
        200,
        "'id':'a'.*'payload':1.*'duplicate':true",
        send("POST", "/jobs", "r", job("b", ",'payload':2")));
    expect(200, "'duplicate':true", create("a", ",'payload':3"));
    expect(
        200,
        "'code':'unique_key'",
        server.get("/jobs/a/explain?at=" + server.scheduler.now().plusSeconds(60)));
    passMinutes(2);
    expect(200, "'id':'a'.*'duplicate':true", send("POST", "/jobs", "r", job("b", ",'payload':2")));
    expect(201, "", create("b", ""));
  }

  @Test
  void aWindowOutlastsTheJobButNotItsDeletion() {
    create("a", ",'unique_for':'1h'");
    passMinutes(59);
    expect(200, "'completed'.*'duplicate':true", create("b", ""));
    passMinutes(1);
    expect(201, "", create("b", ",'unique_for':'1h'"));
    server.send(server.request("/jobs/b").DELETE());
    expect(201, "", create("c", ""));
  }

  @Test
  void aFinishedJobRunsAgainOnlyIfItCanTakeItsKey() {
    create("a", "");
    String redeliver =
        "/jobs/a/executions/" + server.scheduler.now().plusSeconds(60) + "/redeliver";
    passMinutes(2);
    create("b", "");
    expect(409, "held by job ..b", server.post("/jobs/a/trigger", "{}"));
    expect(409, "held by job ..b", server.post(redeliver, "{}"));
    expect(409, "held by job ..b", send("PUT", "/jobs/a", "1", job("a", "")));
    expect(409, "held by job ..b", send("PUT", "/jobs/c", "2", job("c", "")));
    expect(200, "", send("PATCH", "/jobs/a", "3", "{\"name\":\"old\"}"));
    expect(200, "'id':'b'", create("c", ""));
    expect(200, "", send("PATCH", "/jobs/b", "4", "{\"unique_key\":null}"));
    expect(200, "", send("PUT", "/jobs/a", "5", job("a", "")));
    expect(200, "'id':'a'", create("c", ""));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void duplicatesInABatchNeedNoQuotaAndIgnoreOtherNamespaces(boolean atomic) {
    create("elsewhere", "");
    server
        .scheduler
        .services()
        .namespaces()
        .put(new NamespaceName("t"), new Quota(1, null, null, 0, 400));
    expect(
        atomic ? 201 : 200,
        "'status':200,'id':'a'.*'duplicate':true.*'created':1,'existing':1",
        server.post(
            "/namespaces/t/jobs/batch?atomic=" + atomic,
            "[" + job("a", "") + "," + job("b", "") + "]"));
  }

  @Test
  void invalidCombinationsNameTheField() {
    expect(400, "/unique_key", create("a", ",'after':['b']"));
    expect(400, "/unique_key", server.post("/jobs", job("a", "").replace("delay", "interval")));
    expect(400, "/unique_for", create("a", ",'unique_for':'31d'"));
    expect(400, "/unique_for", server.post("/jobs", "{\"delay\":\"1s\",\"unique_for\":\"1h\"}"));
  }

  @Test
  void postingTheIdOfAFinishedJobWarns() {
    create("a", "");
    assertEquals(List.of(), create("a", "").headers().allValues("Warning"));
    passMinutes(2);
    for (var response :
        List.of(create("a", ""), server.post("/jobs/batch", "[" + job("a", "") + "]"))) {
      assertTrue(
          response
              .headers()
              .firstValue("Warning")
              .orElseThrow()
              .contains("job a has already finished as completed"));
    }
  }

  @Test
  void dryRunsPredictDuplicatesAndConflicts() {
    create("a", ",'unique_for':'1h'");
    String batch = "[" + job("b", "") + "," + job("c", "") + "]";
    expect(409, "held by job ..a", send("PUT", "/jobs/b?dry_run=true", "1", job("b", "")));
    expect(200, "'duplicate':true.*'existing':2", server.post("/jobs/batch?dry_run=true", batch));
    expect(200, "", send("PATCH", "/jobs/a", "2", "{\"unique_key\":null}"));
    expect(200, "'existing':1", server.post("/jobs/batch?dry_run=true", batch));
  }

  @Test
  void duplicatesOfALargeJobDoNotEachHoldACopy() {
    String payload = "x".repeat(250_000);
    expect(201, "", create("a", ",'payload':'" + payload + "'"));
    JobService jobs = server.scheduler.services().jobs();
    assertEquals(0, jobs.create(JobForm.read(job("b", ""), null)).job().spec().length());
    assertTrue(create("b", "").body().contains(payload));
    expect(
        200,
        "'existing':200",
        server.post("/jobs/batch?atomic=true", Collections.nCopies(200, job("b", "")).toString()));
    String many = Collections.nCopies(300, job("b", "")).toString();
    expect(413, "split it", server.post("/jobs/batch?atomic=true", many));
    expect(200, "'existing':300", server.post("/jobs/batch", many));
  }

  @Test
  void aRepeatedRequestReturnsTheWholeJobAfterItHasGrown() {
    for (int round = 0; round < 2; round++) {
      String payload = round == 0 ? "" : "'payload':'x{2000}'";
      expect(201 - round, payload, send("POST", "/jobs", "post", job("a", "")));
      expect(200, payload, send("PUT", "/jobs/a", "put", job("a", ",'name':'n'")));
      expect(200, payload, send("PATCH", "/jobs/a", "patch", "{}"));
      send("PUT", "/jobs/a", "grow", job("a", ",'payload':'" + "x".repeat(2_000) + "'"));
    }
  }

  @Test
  void aRestrictedKeyIsCheckedAgainstTheLabelsOfALargeHolder() {
    try (KeyedClient admin = KeyedClient.administrator()) {
      admin.expect(
          201,
          "POST",
          "/jobs",
          job("a", ",'labels':{'t':'a'},'payload':'" + "x".repeat(2_000) + "'"));
      Map.of("a", 200, "b", 409)
          .forEach((team, status) -> {
            String labels = ",'labels':{'t':'" + team + "'}";
            KeyedClient client =
                new KeyedClient(
                    admin.server(),
                    new HttpWorker(admin)
                        .send(
                            201,
                            "POST",
                            "/keys",
                            "{'name':'" + team + "','scopes':['write']" + labels + "}")
                        .getString("key"));
            assertFalse(
                client.expect(status, "POST", "/jobs", job("b", labels)).body().contains("xxx"));
            expect(
                200,
                "'status':" + status,
                client.expect(200, "POST", "/jobs/batch", "[" + job("b", labels) + "]"));
          });
    }
  }
}
