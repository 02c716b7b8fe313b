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

    assertEquals(
        "",
        reassign(
            http.client(), "handler=h", "'handler':'new','queue':'other'", "'done':4,'refused':0"));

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
