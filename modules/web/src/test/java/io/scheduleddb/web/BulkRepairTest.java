package io.scheduleddb.web;

import static io.scheduleddb.web.HttpWorker.at;
import static io.scheduleddb.web.ShopFixture.column;
import static org.junit.jupiter.api.Assertions.assertEquals;

import jakarta.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests what bulk redeliveries show beforehand, and how they repair fan-outs.
@Tag("extended")
final class BulkRepairTest {
  private final ParentWorker worker = new ParentWorker();
  private final HttpWorker http = worker.http();
  private final KeyedClient admin = http.client();

  @AfterEach
  void stop() {
    worker.close();
  }

  private JsonObject failFanOut() {
    JsonObject parent = worker.start("p", "");
    worker.children(parent, ",'queue':'q','handler':'h'", "good", "bad");
    worker.awaitChildren(parent);
    String children = "/executions?parent=" + parent.getString("execution_id");
    assertEquals("good,bad", column(admin, children + "&status=queued", "executions", "child_key"));
    List<JsonObject> leases = worker.poll();
    worker.complete(leases.getFirst());
    worker.fail(leases.getLast());
    worker.fail(worker.take("p"));
    assertEquals("bad", column(admin, children, "executions", "child_key"));
    http.advance(1);
    return parent;
  }

  @ParameterizedTest
  @CsvSource({"?job=p,1", "'',2"})
  void failedChildrenRunOnceBeforeTheirParentContinues(String query, int taken) {
    JsonObject parent = failFanOut();
    admin.expect(
        202,
        "POST",
        "/executions/redeliver" + query,
        "{'failed_children':true,'resume':true}",
        "'taken':" + taken + ",'left':0");
    Map<String, JsonObject> leases =
        worker.poll().stream()
            .collect(Collectors.toMap(lease -> lease.getString("data"), lease -> lease));
    assertEquals(Set.of("p", "bad"), leases.keySet());
    worker.awaitChildren(Objects.requireNonNull(leases.get("p")));
    worker.complete(Objects.requireNonNull(leases.get("bad")));
    JsonObject resumed = worker.take("p");
    assertEquals("2 0", at(resumed, "/steps/0/completed", "/steps/0/failed"));
    worker.complete(resumed);
    assertEquals(
        "2 0",
        at(
            http.get("/executions/counts?parent=" + parent.getString("execution_id")),
            "/completed",
            "/failed"));
    admin.expect(202, "POST", "/executions/redeliver", "{'failed_children':true}", "'taken':0");
  }

  @Test
  void previewsShowFanOutsOnlyToReaders() {
    failFanOut();
    String preview = "/executions/redeliver?dry_run=true";
    admin.expect(200, "GET", "/executions/errors", "", "'parents':1,'children':1");
    admin.expect(200, "POST", preview, "", "'parents':1,'children':1");
    assertEquals(
        "2 -",
        at(
            new HttpWorker(admin.issue("'scopes':['trigger']")).send(200, "POST", preview, ""),
            "/taken",
            "/affected"));
    admin
        .issue("'scopes':['trigger'],'queues':['q']")
        .expect(403, "POST", "/executions/redeliver", "{'failed_children':true}");
  }

  @Test
  void receiversNeverShareAnErrorGroup() {
    worker.post("/queues/q/pause", "");
    for (String host : List.of("search1.test", "search1.test:80", "search1.test:81")) {
      admin.expect(
          201,
          "POST",
          "/jobs",
          "{'interval':'1m','queue':'q','webhook_url':'http://" + host + "'}");
    }
    http.advance(61);
    worker.post("/queues/q/empty", "");
    String groups = "/executions/errors?status=cancelled";
    assertEquals("search1.test,search1.test:81", column(admin, groups, "groups", "host"));
    String id = column(admin, groups, "groups", "id").split(",", -1)[0];
    admin.expect(
        200,
        "POST",
        "/executions/redeliver?dry_run=true&status=cancelled&error_group=" + id,
        "",
        "'hosts':[{'name':'search1.test','count':2}]");
  }

  @Test
  void aRestrictedKeySeesOnlyItsOwnPartOfAFanOut() {
    JsonObject parent = worker.start("p", ",'labels':{'team':'a'}");
    worker.children(parent, ",'queue':'q','handler':'h','labels':{'team':'b'}", "foreign");
    worker.children(parent, ",'queue':'q','handler':'h','labels':{'team':'a'}", "own");
    worker.awaitChildren(parent);
    worker
        .poll()
        .forEach(child -> http.report(200, child, "fail", "{'final':true,'error':'declined'}"));
    worker.fail(worker.take("p"));

    String steps = "/executions/" + parent.getString("execution_id") + "/steps";
    KeyedClient a = admin.issue("'scopes':['read'],'labels':{'team':'a'}");
    KeyedClient b = admin.issue("'scopes':['read'],'labels':{'team':'b'}");
    assertEquals("'foreign'", at(http.get(steps), "/steps/0/failures/0/key"));
    assertEquals(
        "2 'own' -",
        at(
            new HttpWorker(a).get(steps),
            "/steps/0/failed",
            "/steps/0/failures/0/key",
            "/steps/0/failures/1"));
    a.expect(200, "GET", "/executions/errors", "", "'children':1");
    b.expect(200, "GET", "/executions/errors", "", "'children':0");
    b.expect(404, "GET", steps, "");
  }
}
