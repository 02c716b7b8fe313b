package io.scheduleddb.web;

import static io.scheduleddb.web.HttpWorker.at;
import static io.scheduleddb.web.ShopFixture.column;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import jakarta.json.JsonObject;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests finding and selecting the work of one tenant or worker.
@Tag("extended")
final class KeyFiltersTest {
  private final ParentWorker worker = new ParentWorker();
  private final HttpWorker http = worker.http();
  private final KeyedClient admin = http.client();

  @AfterEach
  void stop() {
    worker.close();
  }

  @Test
  void aQueueNamesItsLargestKeysAndOneCanBeEmptied() {
    admin.expect(201, "PUT", "/queues/q", "{'order':'fair'}");
    JsonObject limited = worker.start("z1", ",'concurrency_key':'zeta'");
    http.report(200, limited, "fail", "{'rate_limited':true,'retry_after':'10m'}");
    worker.create("z2", ",'concurrency_key':'zeta'");
    worker.create("a1", ",'concurrency_key':'acme','unique_key':'order-7'");
    worker.create("plain", "");

    JsonObject queue = http.get("/queues/q?explain=true");
    assertEquals(
        "'zeta' 2 'acme' - - true",
        at(
            queue,
            "/keys/0/key",
            "/keys/0/waiting",
            "/keys/1/key",
            "/keys/1/held_until",
            "/keys/2",
            "/keys_complete"));
    assertNotEquals("-", at(queue, "/keys/0/held_until"));
    assertEquals(at(http.get("/jobs/a1"), "/timestamp"), at(queue, "/keys/1/waiting_since"));
    assertEquals("z1,z2", column(admin, "/jobs?concurrency_key=zeta", "jobs", "id"));
    assertEquals(
        "acme",
        column(
            admin, "/executions?status=all&unique_key=order-7", "executions", "concurrency_key"));
    assertEquals(
        "- 4",
        at(http.get("/executions/stats?queue=q"), "/buckets/0/waiting", "/buckets/59/waiting"));

    admin.expect(400, "POST", "/queues/q/empty?concurrency_key=", "");
    admin.expect(
        200,
        "POST",
        "/queues/q/empty?concurrency_key=zeta&dry_run=true",
        "",
        "'handlers':[{'name':'h','count':2}]");
    admin.expect(200, "POST", "/queues/q/empty?concurrency_key=zeta", "", "'cancelled':2");
    admin.expect(200, "POST", "/jobs/bulk?unique_key=order-7", "{'action':'cancel'}", "'done':1");
    assertEquals("plain", column(admin, "/executions?status=open", "executions", "job_id"));
  }

  @Test
  void aWorkerSelectsWhatItHoldsOrLastRan() {
    worker.fail(worker.start("failed", ""));
    worker.start("running", "");
    http.report(200, worker.start("moved", ""), "fail", "{'retry_after':'1s'}");
    http.advance(10);
    admin.expect(
        200,
        "POST",
        "/queues/q/leases",
        "{'worker':'other','handlers':['h'],'wait':'0s'}",
        "'moved'");
    worker.create("queued", "");

    assertEquals(
        "running,failed",
        column(admin, "/executions?status=all&worker=w%201", "executions", "job_id"));
    assertEquals("failed,running", column(admin, "/jobs?worker=w%201", "jobs", "id"));
    assertEquals("moved", column(admin, "/jobs?worker=other", "jobs", "id"));
    admin.expect(200, "POST", "/queues/q/empty?worker=other", "", "'cancelled':0");
    admin.expect(202, "POST", "/executions/redeliver?worker=other", "", "'taken':0");
  }

  @Test
  void aQueuedJobIsFoundUnderItsNewQueueAndKey() {
    worker.create("a", ",'concurrency_key':'old'");
    worker.create("b", ",'concurrency_key':'old'");
    admin.expect(200, "PATCH", "/jobs/b", "{'queue':'other','concurrency_key':'new'}");
    String queued = "/executions?status=queued&queue=";
    assertEquals("a", column(admin, queued + "q&concurrency_key=old", "executions", "job_id"));
    assertEquals("b", column(admin, queued + "other&concurrency_key=new", "executions", "job_id"));
  }
}
