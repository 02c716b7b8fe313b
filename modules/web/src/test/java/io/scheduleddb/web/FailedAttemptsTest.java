package io.scheduleddb.web;

import static io.scheduleddb.web.ShopFixture.ONE_ATTEMPT;
import static io.scheduleddb.web.ShopFixture.column;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.scheduleddb.testkit.cluster.Json;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// The causes behind the counts of failures: attempts, workers and retries.
final class FailedAttemptsTest {
  private static final String RETRY =
      ",'retry':{'initial_backoff':'10s','max_backoff':'10s','jitter':'none'}";

  private final ShopFixture shop = new ShopFixture();
  private final KeyedClient admin = shop.admin();

  @AfterEach
  void stop() {
    shop.close();
  }

  private String poll(String queuePath, String worker) {
    return admin
        .expect(
            200,
            "POST",
            queuePath + "/leases",
            "{'worker':'" + worker + "','wait':'0s','handlers':['mail']}")
        .body();
  }

  private void failOn(String worker, String error) {
    var lease = Json.objects(Json.object(poll("/queues/shop", worker)), "leases").getFirst();
    admin.expect(
        200, "POST", "/leases/" + lease.get("token") + "/fail", "{'error':'" + error + "'}");
  }

  private String jobs(String query) {
    return column(admin, "/executions/failed-attempts?" + query, "attempts", "job_id");
  }

  @Test
  void aFailureThatARetryRepairedIsFoundByItsOwnErrorAndWorker() {
    shop.enqueue("repaired", "mail", RETRY);
    failOn("pod-7", "ECONNREFUSED port 1");
    shop.pass(11);
    failOn("pod-8", "disk full");
    shop.pass(11);
    shop.complete(shop.poll("mail").getFirst());
    shop.enqueue("lost", "mail", ONE_ATTEMPT);
    failOn("pod-7", "ECONNREFUSED port 2");

    assertEquals("lost,repaired", jobs("worker=pod-7&error=econnrefused"));
    assertEquals("", jobs("worker=pod-8&error=econnrefused"));
    assertEquals(
        "pod-7,pod-8", column(admin, "/executions/failed-attempts/groups", "groups", "worker"));
    admin.expect(
        200,
        "GET",
        "/executions/failed-attempts/groups",
        "",
        "'pattern':'ECONNREFUSED port *','handler':'mail','worker':'pod-7','count':2");
    assertEquals(
        "repaired",
        jobs(
            "error_group="
                + column(
                    admin,
                    "/executions/failed-attempts/groups?error=disk",
                    "groups",
                    "error_group")));
    Object cursor =
        Json.object(admin.expect(200, "GET", "/executions/failed-attempts?limit=1", "").body())
            .get("next_cursor");
    assertEquals("repaired,repaired", jobs("cursor=" + cursor));
    admin.expect(400, "GET", "/executions/failed-attempts?cursor=x", "", "not a valid cursor");
  }

  @Test
  void aQueueCountsItsRetriesUntilTheyAreDue() {
    shop.enqueue("a", "mail", RETRY);
    failOn("pod-7", "SMTP");
    admin.expect(200, "GET", "/queues?explain=true", "", "'retrying':1");
    assertFalse(admin.expect(200, "GET", "/queues", "").body().contains("retrying"));
    shop.pass(11);
    assertFalse(admin.expect(200, "GET", "/queues?explain=true", "").body().contains("retrying"));
  }

  @Test
  void aWorkerIsListedOnceEvenWithAQueueThatHasNoJobs() {
    shop.enqueue("a", "mail", ",'heartbeat_timeout':'5m'");
    poll("/queues/shop", "busy");
    poll("/queues/shpo", "busy");
    poll("/queues/shpo", "idle");
    assertEquals("[shop, shpo],[shpo]", column(admin, "/executions/workers", "workers", "queues"));
    admin.expect(200, "GET", "/executions/workers", "", "'complete':true");
    shop.pass(61);
    assertEquals("busy", column(admin, "/executions/workers", "workers", "worker"));
    admin.expect(200, "GET", "/executions/workers", "", "'leased':1");
  }

  @Test
  void keysAndNamespacesSeeOnlyTheirOwn() {
    admin.expect(201, "PUT", "/namespaces/b", "{}");
    shop.enqueue("a", "mail", RETRY);
    failOn("pod-7", "private");
    KeyedClient byQueue = admin.issue("'scopes':['read'],'queues':['other']");
    KeyedClient byLabel = admin.issue("'scopes':['read'],'labels':{'team':'x'}");
    Map.of(byQueue, "", byLabel, "", admin, "/namespaces/b")
        .forEach((client, prefix) -> {
          client.expect(200, "GET", prefix + "/executions/failed-attempts", "", "{'attempts':[]}");
          client.expect(
              200,
              "GET",
              prefix + "/executions/failed-attempts/groups?queue=shop",
              "",
              "{'groups':[]}");
          client.expect(200, "GET", prefix + "/executions/workers", "", "{'workers':[],");
        });
    poll("/namespaces/b/queues/shop", "theirs");
    poll("/queues/other", "own");
    assertEquals("own", column(byQueue, "/executions/workers", "workers", "worker"));
    assertEquals("own,pod-7", column(admin, "/executions/workers", "workers", "worker"));
    assertEquals(
        "theirs,own,pod-7", column(admin, "/namespaces/-/executions/workers", "workers", "worker"));
    admin.issue("'scopes':['trigger']").expect(403, "GET", "/executions/failed-attempts", "");
  }

  @Test
  void aSearchForTheNumberOfAMemberMatchesOnlyThatNumber() {
    shop.enqueue("exact", "mail", ",'payload':{'customer':42}");
    shop.enqueue("longer", "mail", ",'payload':{'customer':421}");
    shop.enqueue("fraction", "mail", ",'payload':{'customer':42.5}");
    shop.enqueue("both", "mail", ",'payload':[{'customer':421},{'customer':42,'a':1}]");
    for (String parameter : List.of("payload", "contains")) {
      assertEquals(
          "exact,both", column(admin, "/jobs?" + parameter + "=%22customer%22:42", "jobs", "id"));
    }
    assertEquals("exact,longer,fraction,both", column(admin, "/jobs?payload=42", "jobs", "id"));
    admin.expect(200, "POST", "/jobs/bulk?payload=%22customer%22:42", "{'action':'delete'}");
    assertEquals("longer,fraction", column(admin, "/jobs", "jobs", "id"));
  }
}
