package io.scheduleddb.web;

import static io.scheduleddb.web.ShopFixture.ONE_ATTEMPT;
import static io.scheduleddb.web.ShopFixture.column;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Searches and statistics by handler and payload, and what restricted keys see of them.
@Tag("extended")
final class HandlerFiltersTest {
  private final ShopFixture shop = new ShopFixture();
  private final KeyedClient admin = shop.admin();

  @AfterEach
  void stop() {
    shop.close();
  }

  private static String jobs(KeyedClient client, String query) {
    return column(client, "/jobs?" + query, "jobs", "id");
  }

  private String executions(String query) {
    return column(admin, "/executions?status=all&" + query, "executions", "job_id");
  }

  @Test
  void jobsExecutionsAndBulkActionsAreSelectedByHandlerAndPayload() {
    shop.enqueue(
        "a", "charge", ",'payload':{'order':'ORD-48213','name':'M\\u00fcller'}" + ONE_ATTEMPT);
    shop.enqueue("b", "mail", ",'payload':'" + "x".repeat(200) + "'");
    admin.expect(
        201,
        "POST",
        "/jobs",
        "{'id':'c','manual':true,'queue':'shop','handler':'charge','payload':'usual'}");
    shop.fail("charge", "declined");
    admin.expect(202, "POST", "/jobs/c/trigger", "{'payload':{'customer':4711}}");
    shop.pass(1);
    assertEquals("c,a", jobs(admin, "handler=charge&sort=-created"));
    assertEquals("a", jobs(admin, "payload=ord-48213"));
    assertEquals("a", jobs(admin, "payload=M%C3%9CLLER"));
    assertEquals("b", jobs(admin, "contains=MAI"));
    assertEquals("", jobs(admin, "q=ORD-48213"));
    assertEquals("c,a", executions("handler=charge"));
    assertEquals("c", executions("payload=4711"));
    assertEquals("", executions("payload=usual"));
    admin.expect(
        200,
        "GET",
        "/executions?status=open",
        "",
        "'queue':'shop','handler':'mail','payload_preview':'\\'" + "x".repeat(119) + "…'");
    admin.expect(200, "GET", "/jobs?handler=charge&count=true", "", "],'matches':2}");
    admin.expect(
        200,
        "POST",
        "/jobs/bulk?handler=charge&dry_run=true",
        "{'action':'delete'}",
        "'job_ids':['a','c'],'recurring':1");
    admin.expect(400, "POST", "/jobs/bulk?payload=", "{'action':'delete'}");
    admin.expect(400, "GET", "/executions?handler=a%20b", "", "must match");
  }

  @Test
  void statisticsAndMetricsTellHandlersApart() {
    shop.enqueue("a", "slow", "");
    shop.enqueue("b", "mail", ONE_ATTEMPT);
    shop.enqueue("c", "mail", ONE_ATTEMPT);
    shop.pass(80);
    shop.fail("mail", "refused");
    shop.complete(shop.poll("mail").getFirst());
    String token = shop.poll("slow").getFirst();
    shop.pass(9);
    shop.complete(token);
    String path = "/executions/stats/handlers";
    assertEquals("mail,slow", column(admin, path, "handlers", "handler"));
    assertEquals("0.0,9000.0", column(admin, path, "handlers", "response_time_max_ms"));
    assertEquals("80000.0,80000.0", column(admin, path, "handlers", "queue_wait_mean_ms"));
    admin.expect(200, "GET", "/executions/stats", "", "'queue_wait_p99_ms':80000");
    admin.expect(200, "GET", "/activity", "", "'hosts':[]");
    admin.expect(
        200,
        "GET",
        "/metrics",
        "",
        "scheduled_db_handler_failures_total{handler='mail',queue='shop'");
    admin.expect(204, "DELETE", "/jobs/b", "");
    shop.pass(7_200);
    assertEquals("", column(admin, path, "handlers", "handler"));
    admin.expect(
        200,
        "GET",
        "/executions/stats?range=6h&queue=shop&handler=mail",
        "",
        "'total':{'calls':2,'failed_calls':1,'outcomes':{'completed':1,'failed':1");
  }

  @Test
  void restrictedKeysAndOtherNamespacesLearnNothing() {
    admin.expect(201, "PUT", "/namespaces/b", "{}");
    shop.enqueue("a", "charge", ",'payload':'private'" + ONE_ATTEMPT);
    shop.fail("charge", "private");
    admin.expect(
        201,
        "POST",
        "/jobs",
        "{'delay':'1h','webhook_url':'http://a.test','webhook_headers':{'Authorization':'private'}}");
    assertEquals("a", jobs(admin.issue("'role':'viewer'"), "contains=private"));
    KeyedClient byQueue = admin.issue("'scopes':['read','write','trigger'],'queues':['other']");
    KeyedClient byLabel = admin.issue("'scopes':['read','write','trigger'],'labels':{'team':'x'}");
    Map.of(byQueue, "", byLabel, "", admin, "/namespaces/b")
        .forEach((client, prefix) -> {
          client.expect(
              200,
              "GET",
              prefix + "/jobs?contains=private&count=true",
              "",
              "{'jobs':[],'matches':0}");
          client.expect(
              200, "GET", prefix + "/executions?payload=private", "", "{'executions':[],");
          client.expect(200, "GET", prefix + "/executions/errors", "", "{'groups':[],'other':0,");
          client.expect(
              200,
              "POST",
              prefix + "/executions/redeliver?handler=charge&dry_run=true",
              "",
              "'taken':0,'left':0");
        });
    for (KeyedClient client : List.of(byQueue, byLabel)) {
      client.expect(403, "GET", "/executions/stats?queue=shop", "");
      client.expect(403, "GET", "/queues/shop?explain=true", "");
      client.expect(403, "POST", "/queues/shop/empty?dry_run=true", "");
    }
    String path = "/executions/stats/handlers";
    byLabel.expect(403, "GET", path, "");
    assertEquals("", column(byQueue, path, "handlers", "handler"));
    assertEquals("", column(admin, "/namespaces/b" + path, "handlers", "handler"));
    assertEquals("charge", column(admin, "/namespaces/-" + path, "handlers", "handler"));
    assertEquals(
        "charge",
        column(admin.issue("'scopes':['read'],'queues':['shop']"), path, "handlers", "handler"));
    admin
        .issue("'scopes':['write']")
        .expect(403, "POST", "/jobs/bulk?payload=p&dry_run=true", "{'action':'delete'}");
  }
}
