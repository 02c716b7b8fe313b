package io.scheduleddb.web;

import static io.scheduleddb.web.HttpWorker.at;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import jakarta.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Tests the bulk action `reassign`. Jobs start with the handler `h` in the queue `q`.
final class ReassignmentTest {
  private final ParentWorker worker = new ParentWorker();
  private final HttpWorker http = worker.http();

  @AfterEach
  void stop() {
    worker.close();
  }

  /// Checks that the dry run and the action both give `counts`, and returns their warnings.
  private static String reassign(KeyedClient client, String filter, String to, String counts) {
    String body = "{'action':'reassign'," + to + "}";
    var preview = client.expect(200, "POST", "/jobs/bulk?dry_run&" + filter, body);
    var result = client.expect(200, "POST", "/jobs/bulk?" + filter, body);
    assertTrue(result.body().contains(counts.replace('\'', '"')), result::body);
    assertEquals(result.body(), preview.body().replaceFirst(",\"dry_run.*", "}"));
    List<String> warnings = result.headers().allValues("Warning");
    assertEquals(warnings, preview.headers().allValues("Warning"));
    return String.join("\n", warnings);
  }

  private String placement(String id) {
    return at(http.get("/jobs/" + id), "/queue", "/handler");
  }

  @Test
  void eachUnfinishedJobRunsOnceUnderItsNewHandler() {
    worker.complete(worker.start("done", ""));
    JsonObject failed = worker.start("failed", "");
    worker.fail(failed);
    http.report(200, worker.start("retrying", ""), "fail", "{'retry_after':'10s'}");
    JsonObject running = worker.start("running", "");
    worker.create("waiting", "");
    http.advance(1);

    String warnings =
        reassign(
            http.client(), "handler=h", "'handler':'new','queue':'other'", "'done':4,'refused':0");

    assertTrue(
        warnings.matches(".*running executions keep the handler h .* queue other .*"), warnings);

    assertEquals("'q' 'h'", placement("done"));
    assertEquals("failed", worker.status("failed"));
    worker.complete(running);
    http.send(202, "POST", HttpWorker.path(failed) + "/redeliver", "");
    http.advance(20);
    assertEquals("", worker.payloads());
    assertEquals(
        List.of("failed", "retrying", "waiting"),
        http
            .send(200, "POST", "/queues/other/leases", "{'handlers':['new'],'max':10}")
            .getJsonArray("leases")
            .getValuesAs(JsonObject.class)
            .stream()
            .map(lease -> lease.getString("data"))
            .sorted()
            .toList());
  }

  @Test
  void webhooksChildrenAndSuspendedJobsKeepTheirTargets() {
    JsonObject parent = worker.start("parent", "");
    worker.children(parent, ",'queue':'q','handler':'h'", "child");
    worker.awaitChildren(parent);
    http.send(
        201, "PUT", "/jobs/hook", "{'delay':'1h','queue':'q','webhook_url':'http://a.test/'}");

    reassign(http.client(), "queue=q", "'handler':'new'", "'done':0,'refused':3");
    reassign(http.client(), "queue=q", "'queue':'other'", "'done':2,'refused':1");

    assertEquals("'other' -", placement("hook"));
    assertEquals("'other' 'h'", placement("parent"));
  }

  @Test
  void stepsThatStayWithTheOldHandlerCauseWarnings() {
    JsonObject failed = worker.start("failed", "");
    http.report(200, failed, "step", "{'name':'charge','result':1}");
    worker.fail(failed);
    http.send(201, "PUT", "/jobs/daily", "{'interval':'24h','queue':'q','handler':'h'}");
    http.send(202, "POST", "/jobs/daily/trigger", "");
    worker.sleep(worker.take(), "1h");
    String next = at(http.get("/jobs/daily"), "/next_due");

    String warnings = reassign(http.client(), "handler=h", "'handler':'new'", "'done':2");

    assertTrue(
        warnings.matches(
            "(?s).*job daily.*keeps its handler.*job failed.*repeats its stored steps.*"),
        warnings);
    assertEquals(next, at(http.get("/jobs/daily"), "/next_due"));
  }

  private void failAfterStep(String id) {
    JsonObject lease = worker.start(id, "");
    http.report(200, lease, "step", "{'name':'charge','result':1}");
    worker.fail(lease);
  }

  private String redelivery(String id) {
    return "/jobs/%s/executions/%s/redeliver"
        .formatted(id, http.get("/jobs/" + id).getString("timestamp"));
  }

  @Test
  void aRedeliveryWarnsIfItRepeatsStepsWithoutARequestedRestart() {
    List.of("single", "restarted", "bulk").forEach(this::failAfterStep);
    worker.fail(worker.start("plain", ""));
    assertEquals("", worker.warning(200, "/executions/redeliver?queue=q&dry_run"));
    reassign(http.client(), "handler=h", "'handler':'new'", "'done':4");

    assertTrue(worker.warning(202, redelivery("single")).contains("(single) run again"));
    var restart = http.client().expect(202, "POST", redelivery("restarted"), "{'restart':true}");
    assertEquals(List.of(), restart.headers().allValues("Warning"));
    String preview = worker.warning(200, "/executions/redeliver?queue=q&dry_run");
    assertTrue(preview.contains("steps of 1 execution (bulk) run again"), preview);
    assertEquals(preview, worker.warning(202, "/executions/redeliver?queue=q"));
  }

  @Test
  void leavingAPauseOrALimitCausesAWarning() {
    http.send(201, "PUT", "/queues/q", "{'concurrency':1}");
    http.send(201, "PUT", "/queues/limited", "{'concurrency':2}");
    worker.post("/queues/q/pause", "");
    worker.create("a", "");

    assertEquals("", reassign(http.client(), "q=a", "'handler':'new'", "'done':1"));
    assertTrue(
        reassign(http.client(), "q=a", "'queue':'limited'", "'done':1")
            .contains("by the pause of queue q"));
    assertTrue(
        reassign(http.client(), "q=a", "'queue':'free'", "'done':1")
            .contains("lose concurrency, which they inherited from queue limited"));
    assertEquals("", reassign(http.client(), "q=a", "'queue':'limited'", "'done':1"));
  }

  @Test
  void losingAnyInheritedSettingCausesAWarning() {
    http.send(
        201,
        "PUT",
        "/queues/q",
        "{'on_failure':{'url':'https://example.com/a'},'on_success':{'url':'https://example.com/b'},'keep_completed':'1h','strict_priority':true}");
    worker.create("a", "");

    assertTrue(
        reassign(http.client(), "q=a", "'queue':'other'", "'done':1")
            .contains("lose strict_priority, keep_completed, on_failure, on_success, which"));
  }

  @Test
  void aPatchOfTheQueueWarnsLikeAReassignment() {
    http.send(201, "PUT", "/queues/q", "{'on_failure':{'url':'https://example.com/a'}}");
    worker.create("a", "");
    worker.create("b", "");

    assertEquals(
        reassign(http.client(), "q=a", "'queue':'other'", "'done':1"),
        patchWarnings("{'queue':'other'}"));
    assertEquals("", patchWarnings("{'queue':'q'}"));
    assertEquals("", patchWarnings("{'queue':'other','on_failure':'https://example.com/b'}"));
  }

  private String patchWarnings(String patch) {
    var response = http.client().expect(200, "PATCH", "/jobs/b", patch);
    return String.join("\n", response.headers().allValues("Warning"));
  }

  @Test
  void aRuleIsLostUnlessTheJobOrTheNewQueueReplacesAllOfIt() {
    http.send(
        201,
        "PUT",
        "/queues/q",
        "{'on_failure':{'url':'https://example.com/a','format':'slack','overdue_after':'1h'}}");
    http.send(201, "PUT", "/queues/alarmed", "{'on_failure':{'url':'https://example.com/b'}}");
    worker.create("a", ",'on_failure':{'overdue_after':'1d'}");
    worker.create("b", ",'on_failure':{'overdue_after':'1d'}");
    worker.create("c", "");

    assertEquals("", reassign(http.client(), "q=a", "'queue':'alarmed'", "'done':1"));
    assertTrue(
        reassign(http.client(), "q=b", "'queue':'other'", "'done':1").contains("lose on_failure"));
    assertTrue(
        reassign(http.client(), "q=c", "'queue':'alarmed'", "'done':1")
            .contains("lose on_failure"));
  }

  @Test
  void leavingAConcurrencyKeyCausesAWarning() {
    worker.create("a", ",'concurrency_key':'account'");

    assertEquals("", reassign(http.client(), "q=a", "'handler':'new'", "'done':1"));
    assertTrue(
        reassign(http.client(), "q=a", "'queue':'other'", "'done':1")
            .contains("by the concurrency keys of queue q"));
  }

  @Test
  void aHandlerThatTheQueuesWorkersLackCausesAWarning() {
    assertEquals("", worker.payloads());
    worker.create("a", "");

    assertTrue(
        reassign(http.client(), "q=a", "'handler':'typo'", "'done':1")
            .contains("no worker of queue q offers the handler typo"));
    assertEquals("", reassign(http.client(), "q=a", "'handler':'h'", "'done':1"));
  }

  @Test
  void aKeyForOneQueueIsWarnedAboutItsWorkers() {
    http.send(201, "PUT", "/namespaces/team", "{}");
    http.send(201, "PUT", "/namespaces/team/jobs/a", "{'delay':'1h','queue':'q','handler':'h'}");
    worker.post("/namespaces/team/queues/q/leases", "{'handlers':['h'],'wait':'0s'}");
    KeyedClient key =
        http.client().issue("'scopes':['read','write'],'queues':['q'],'namespaces':['team']");

    var result =
        key.expect(
            200, "POST", "/namespaces/team/jobs/bulk?q=a", "{'action':'reassign','handler':'x'}");

    assertTrue(
        result.headers().firstValue("Warning").orElseThrow().contains("no worker of queue q "));
  }

  @Test
  void aRefusalNamesTheWorkerThatTheJobStillNeeds() {
    worker.sleep(worker.start("a", ""), "1h");

    assertEquals(
        "",
        reassign(
            http.client(),
            "q=a",
            "'handler':'new'",
            "it needs a worker with the handler \\'h\\' in queue \\'q\\'"));
  }

  @Test
  void theHealthOfAStalledJobNamesItsNewHandler() {
    http.send(201, "PUT", "/jobs/a", "{'interval':'24h','queue':'q','handler':'h'}");
    http.send(202, "POST", "/jobs/a/trigger", "");
    http.advance(7_200);
    assertEquals("'no_worker'", at(http.get("/jobs/a"), "/health/reason"));

    reassign(http.client(), "q=a", "'handler':'new'", "'done':1");

    String detail = http.get("/jobs/a").getJsonObject("health").getString("detail");
    assertTrue(detail.endsWith("the handler \"new\""), detail);
  }

  @Test
  void aFailedAttemptKeepsItsNamesButAccessFollowsItsJob() {
    failAfterStep("a");
    reassign(http.client(), "q=a", "'handler':'new','queue':'other'", "'done':1");
    String path = "/executions/failed-attempts?";

    for (String filter : List.of("queue=q&handler=h", "queue=other&handler=new")) {
      assertEquals(
          "'q' 'h'", at(http.get(path + filter), "/attempts/0/queue", "/attempts/0/handler"));
    }
    for (String filter : List.of("queue=third", "handler=third")) {
      assertEquals("[]", at(http.get(path + filter), "/attempts"));
    }
    KeyedClient former = http.client().issue("'scopes':['read'],'queues':['q']");
    for (String filter : List.of("queue=q", "queue=other", "handler=h")) {
      assertEquals("{\"attempts\":[]}", former.expect(200, "GET", path + filter, "").body());
    }
  }

  @Test
  void anExecutionIsFoundByTheHandlerThatItHasKept() {
    JsonObject lease = worker.start("a", "");
    reassign(http.client(), "q=a", "'handler':'new'", "'done':1");
    worker.sleep(lease, "10s");
    http.advance(20);

    assertEquals(
        "'a'",
        at(http.get("/executions?handler=h&status=queued&payload=a"), "/executions/0/job_id"));
  }

  @Test
  void aRefusalNamesQueuesWithoutTheirNamespace() {
    http.send(201, "PUT", "/namespaces/team", "{}");
    http.send(201, "PUT", "/namespaces/team/jobs/a", "{'delay':'1h','queue':'q','handler':'h'}");
    KeyedClient key =
        http.client().issue("'scopes':['read','write'],'queues':['q'],'namespaces':['team']");

    String move =
        key.expect(
                200, "POST", "/namespaces/team/jobs/bulk?q=a", "{'action':'reassign','queue':'x'}")
            .body();
    String read = key.expect(403, "GET", "/namespaces/team/queues/x", "").body();

    assertTrue(move.contains("queue \\\"q"), move);
    assertTrue(read.contains("queue \\\"x"), read);
  }

  @Test
  void aRestrictedKeyReachesNoOtherQueue() {
    worker.create("a", ",'labels':{'team':'a'}");
    KeyedClient admin = http.client();
    admin.expect(
        201,
        "PUT",
        "/secrets/key",
        "{'value':'whsec_MDEyMzQ1Njc4OTAxMjM0NTY3ODkwMTIzNDU2Nzg5MDE='}");
    admin.expect(201, "PUT", "/queues/signed", "{'signing_secret':'key'}");
    String scopes = "'scopes':['read','write'],";

    reassign(
        admin.issue(scopes + "'queues':['q']"),
        "handler=h",
        "'queue':'other'",
        "'done':0,'refused':1");
    reassign(
        admin.issue(scopes + "'queues':['other']"),
        "handler=h",
        "'queue':'other'",
        "'done':0,'refused':0");
    reassign(
        admin.issue(scopes + "'labels':{'team':'a'}"),
        "handler=h",
        "'queue':'signed'",
        "'done':0,'refused':1");

    assertEquals("'q' 'h'", placement("a"));
  }

  @Test
  void jobsStayInTheirNamespace() {
    worker.create("a", "");
    http.send(201, "PUT", "/namespaces/team", "{}");
    http.send(201, "PUT", "/namespaces/team/jobs/a", "{'delay':'1h','queue':'q','handler':'h'}");

    worker.post("/namespaces/team/jobs/bulk?handler=h", "{'action':'reassign','queue':'other'}");

    assertEquals("'q' 'h'", placement("a"));
    assertEquals("'a'", at(http.get("/namespaces/team/jobs?queue=other"), "/jobs/0/id"));
    http.send(400, "POST", "/jobs/bulk?q=a", "{'action':'reassign','queue':'team/other'}");
  }

  @Test
  void onlyAReassignmentHasADestination() {
    http.client()
        .expect(
            400, "POST", "/jobs/bulk?q=a", "{'action':'reassign'}", "handler or queue is required");
    http.client()
        .expect(
            400,
            "POST",
            "/jobs/bulk?q=a",
            "{'action':'delete','queue':'q'}",
            "only with the action reassign");
  }
}
