package io.scheduleddb.web;

import static io.scheduleddb.web.HttpWorker.at;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import jakarta.json.JsonObject;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests a job's `health`, its filter, and `on_failure.overdue_after`.
@Tag("extended")
final class JobHealthEndpointsTest {
  private static final String NIGHTLY = "'cron_expression':'0 2 * * *','queue':'q','handler':'h'";

  private final KeyedClient client = KeyedClient.administrator();
  private final HttpWorker http = new HttpWorker(client);

  @AfterEach
  void stop() {
    client.close();
  }

  private String tag() {
    return client.expect(200, "GET", "/jobs/a", "").headers().firstValue("ETag").orElseThrow();
  }

  private int conditionalGet(String tag) {
    var get = client.server().request("/jobs/a").header("Authorization", "Bearer " + client.key());
    return client.server().send(get.header("If-None-Match", tag)).statusCode();
  }

  private void stall() {
    client.expect(202, "POST", "/jobs/a/trigger", "");
    http.advance(4_200);
  }

  private String listed(String query) {
    JsonObject page = http.get("/jobs?" + query);
    assertEquals(1, page.getJsonArray("jobs").size());
    return at(page, "/jobs/0/id", "/total");
  }

  @Test
  void aJobWithoutAWorkerIsUnhealthyUntilItSucceeds() {
    assertEquals(
        "{'status':'healthy'}",
        at(http.send(201, "PUT", "/jobs/a", "{" + NIGHTLY + "}"), "/health"));
    assertEquals(304, conditionalGet(tag()));
    stall();
    JsonObject health = http.get("/jobs/a").getJsonObject("health");
    assertEquals("'unhealthy' 'no_worker'", at(health, "/status", "/reason"));
    assertEquals(Set.of("status", "reason", "since", "detail"), health.keySet());
    String stalled = tag();
    assertEquals(200, conditionalGet(stalled));

    http.report(200, http.take(), "complete", "{}");
    assertEquals(
        Set.of("status", "last_success_at"), http.get("/jobs/a").getJsonObject("health").keySet());
    assertEquals(200, conditionalGet(stalled));
    var delete =
        client
            .server()
            .request("/jobs/a")
            .header("Authorization", "Bearer " + client.key())
            .header("If-Match", stalled)
            .DELETE();
    assertEquals(204, client.server().send(delete).statusCode());
  }

  @Test
  void theFilterSelectsOnlyJobsThatHaveAHealth() {
    for (String id : List.of("a", "b", "cancelled")) {
      client.expect(201, "PUT", "/jobs/" + id, "{" + NIGHTLY + "}");
    }
    client.expect(200, "POST", "/jobs/cancelled/cancel", "");
    http.create("once", "");
    stall();
    assertEquals("-", at(http.get("/jobs/once"), "/health"));
    assertEquals("-", at(http.get("/jobs/cancelled"), "/health"));
    assertEquals("'a' -", listed("health=unhealthy"));
    assertEquals("'b' -", listed("health=healthy"));
    assertEquals("'b' -", listed("health=healthy&sort=next_due"));
    client.expect(200, "POST", "/jobs/bulk?health=unhealthy", "{'action':'pause'}", "'done':1");
    client.expect(400, "GET", "/jobs?health=ill", "", "must be healthy or unhealthy");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'overdue_after':'PT1M'}",
        "{'overdue_after':'none'}",
        "{'after':1,'overdue_after':'PT720H'}",
        "{'url':'http://a.test/','after':2,'overdue_after':'PT4H'}"
      })
  void aRuleIsReturnedAsItWasStored(String rule) {
    String field = "'on_failure':" + rule + "}";
    client.expect(201, "PUT", "/jobs/a", "{" + NIGHTLY + "," + field);
    client.expect(200, "PATCH", "/jobs/a", "{'name':'A'}");
    client.expect(201, "PUT", "/queues/q", "{" + field);
    client.expect(200, "PATCH", "/queues/q", "{'concurrency':2}");
    client.expect(201, "PUT", "/namespaces/n", "{" + field);
    for (String path : List.of("/jobs/a", "/queues/q", "/namespaces/n")) {
      client.expect(200, "PUT", path, http.get(path).toString());
      assertEquals(rule, at(http.get(path), "/on_failure"), path);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"'59s'", "'0s'", "'31d'", "'60'", "60", "'never'", "false"})
  void anInvalidLimitIsRejected(String value) {
    client.expect(
        400,
        "PUT",
        "/queues/q",
        "{'on_failure':{'overdue_after':" + value + "}}",
        "from 1m to 30d, such as 4h, or none");
  }

  @Test
  void onSuccessHasNoLimit() {
    client.expect(
        400,
        "PUT",
        "/queues/q",
        "{'on_success':{'url':'http://a.test/','overdue_after':'1h'}}",
        "not a known field");
  }

  @Test
  void theGaugeCountsUnhealthyJobsThatNoUserHasPaused() {
    client.expect(201, "PUT", "/jobs/a", "{" + NIGHTLY + "}");
    stall();
    client.expect(200, "GET", "/metrics", "", "scheduled_db_jobs_unhealthy{reason='no_worker',} 1");
    client.expect(200, "POST", "/jobs/a/pause", "");
    http.advance(10);
    client.expect(200, "GET", "/metrics", "", "scheduled_db_jobs_unhealthy{reason='no_worker',} 0");
  }

  private boolean warns(int status, String path, String body) {
    return client.expect(status, "PUT", path, body).headers().firstValue("Warning").isPresent();
  }

  @Test
  void aLimitWarnsIfNoRuleSuppliesAUrl() {
    String limit = "'on_failure':{'overdue_after':'1h'}}";
    assertTrue(warns(201, "/jobs/a", "{" + NIGHTLY + "," + limit));
    assertTrue(warns(201, "/queues/q", "{" + limit));
    assertTrue(warns(201, "/namespaces/n", "{" + limit));
    assertFalse(warns(200, "/queues/q", "{'on_failure':{'overdue_after':'none'}}"));
    assertFalse(warns(200, "/queues/q", "{'on_failure':{'overdue_after':'1h','url':'none'}}"));
    assertFalse(warns(200, "/queues/q", "{'on_failure':{'url':'http://a.test/'}}"));
    assertFalse(warns(200, "/jobs/a", "{" + NIGHTLY + "," + limit));
  }
}
