package io.scheduleddb.client;

import static io.scheduleddb.client.ScriptedNode.response;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.client.ScriptedNode.Request;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;

/** Tests the requests that the client sends and how it reads responses. */
class ClientResponsesTest {
  private static Jobs jobs(ScriptedNode node) {
    return ScheduledDbClient.of(node.url()).jobs();
  }

  @Test
  void sendsTheConfiguredFields() throws IOException {
    try (ScriptedNode node = new ScriptedNode(response(201, "{\"id\":\"a\"}"))) {
      ScheduledDbClient.builder(node.url() + "/scheduler/")
          .apiKey("sdb_x\n")
          .build()
          .jobs()
          .create(
              NewJob.cron("0 9 * * *", ZoneId.of("Europe/Berlin"))
                  .label("a", "1")
                  .label("b", "2")
                  .retry(new RetryPolicy().maxAttempts(2).on("5xx"))
                  .payload(Arrays.asList(new BigDecimal("1.10"), "é", null))
                  .set("new_field", Map.of("x", true)),
              RequestOption.idempotencyKey("order-1"));
      Request request = node.onlyRequest();
      assertEquals("POST /scheduler/jobs HTTP/1.1", request.line());
      assertEquals("Bearer sdb_x", request.headers().get("authorization"));
      assertEquals("order-1", request.headers().get("idempotency-key"));
      assertEquals("application/json", request.headers().get("content-type"));
      assertEquals(
          JsonObject.parse(
              "{\"cron_expression\":\"0 9 * * *\",\"time_zone\":\"Europe/Berlin\","
                  + "\"labels\":{\"a\":\"1\",\"b\":\"2\"},\"retry\":{\"max_attempts\":2,\"on\":[\"5xx\"]},"
                  + "\"payload\":[1.10,\"é\",null],\"new_field\":{\"x\":true}}"),
          JsonObject.parse(request.body()));
    }
  }

  @Test
  void aRetryPolicyHasOnlyTheFieldsThatWereSet() {
    assertEquals(Map.of(), new RetryPolicy().fields());
    assertEquals(Map.of("multiplier", 2.0), new RetryPolicy().multiplier(2).fields());
  }

  @Test
  void worksInOneNamespace() throws IOException {
    String job = "{\"id\":\"a\",\"namespace\":\"billing\"}";
    try (ScriptedNode node = new ScriptedNode(response(200, job))) {
      ScheduledDbClient client =
          ScheduledDbClient.builder(node.url() + "/scheduler").namespace("billing").build();
      assertEquals("billing", client.jobs().get("a").namespace());
      client.send(ApiRequest.get("/calendars"));
      assertEquals(
          List.of(
              "GET /scheduler/namespaces/billing/jobs/a HTTP/1.1",
              "GET /scheduler/namespaces/billing/calendars HTTP/1.1"),
          node.requests().stream().map(Request::line).toList());
      assertThrows(
          IllegalArgumentException.class,
          () -> ScheduledDbClient.builder(node.url()).namespace("a/b"));
    }
  }

  /** A newer server can send fields and enum values that this client does not know. */
  @Test
  void toleratesUnknownFieldsAndValues() throws IOException {
    String body =
        "{\"id\":\"a\",\"type\":\"recurring\",\"status\":\"dreaming\",\"dream\":{\"depth\":3},"
            + "\"payload\":{\"big\":123456789012345678901234567890}}";
    try (ScriptedNode node = new ScriptedNode(response(200, body))) {
      Job job = jobs(node).get("a");
      assertEquals(JobStatus.UNRECOGNIZED, job.status());
      assertEquals("dreaming", job.json().string("status").orElseThrow());
      assertEquals(3, job.json().object("dream").orElseThrow().integer("depth").orElseThrow());
      assertEquals(body, job.toString());
      assertTrue(job.nextDue().isEmpty());
    }
  }

  @Test
  void fetchesPagesLazily() throws IOException {
    String empty = response(200, "{\"jobs\":[],\"next_cursor\":\"c 2\"}");
    String first = response(200, "{\"jobs\":[{\"id\":\"a\"}],\"next_cursor\":\"c1\"}");
    String last = response(200, "{\"jobs\":[{\"id\":\"b\"}]}");
    try (ScriptedNode node = new ScriptedNode(first, empty, last)) {
      JobFilter filter = new JobFilter().status(JobStatus.PENDING).label("team", "a b");
      Iterator<Job> jobs = jobs(node).list(filter).iterator();
      assertEquals(0, node.requests().size());
      assertEquals("a", jobs.next().id());
      assertEquals(1, node.requests().size());
      assertEquals("b", jobs.next().id());
      assertFalse(jobs.hasNext());
      String path = "GET /jobs?status=pending&label=team%3Aa%20b";
      assertEquals(
          List.of(
              path + " HTTP/1.1", path + "&cursor=c1 HTTP/1.1", path + "&cursor=c%202 HTTP/1.1"),
          node.requests().stream().map(Request::line).toList());
    }
  }

  @Test
  void readsTheRecentOutcomesOfAJob() throws IOException {
    String failing = "{\"jobs\":[{\"last_outcome\":\"timeout\",\"consecutive_failures\":3},{}]}";
    try (ScriptedNode node = new ScriptedNode(response(200, failing))) {
      JobFilter filter = new JobFilter().lastOutcome(Outcome.FAILED, Outcome.TIMEOUT);
      List<Job> jobs = jobs(node).list(filter).toList();
      assertEquals(
          "GET /jobs?last_outcome=failed&last_outcome=timeout HTTP/1.1", node.onlyRequest().line());
      assertEquals(Outcome.TIMEOUT, jobs.get(0).lastOutcome().orElseThrow());
      assertEquals(3, jobs.get(0).consecutiveFailures());
      assertEquals(0, jobs.get(1).consecutiveFailures());
      assertThrows(IllegalArgumentException.class, () -> filter.status(JobStatus.UNRECOGNIZED));
    }
  }

  @Test
  void readsTheHealthOfAJob() throws IOException {
    String page =
        "{\"jobs\":[{\"health\":{\"status\":\"unhealthy\",\"reason\":\"no_worker\"}},{}]}";
    try (ScriptedNode node = new ScriptedNode(response(200, page))) {
      List<Job> jobs = jobs(node).list(new JobFilter().healthy(false)).toList();
      assertEquals("GET /jobs?health=unhealthy HTTP/1.1", node.onlyRequest().line());
      JobHealth health = jobs.get(0).health().orElseThrow();
      assertFalse(health.isHealthy());
      assertEquals(JobHealth.Reason.NO_WORKER, health.reason().orElseThrow());
      assertFalse(jobs.get(1).health().isPresent());
    }
  }

  @Test
  void sendsAnOverdueLimitOnlyIfItIsSet() {
    NotificationRule rule = NotificationRule.toInheritedUrl();
    assertFalse(rule.fields(true).containsKey("overdue_after"));
    assertEquals("PT4H", rule.overdueAfter(Duration.ofHours(4)).fields(true).get("overdue_after"));
    assertEquals("none", rule.neverOverdue().fields(true).get("overdue_after"));
    assertFalse(rule.fields(true).containsKey("repeat_interval"));
    assertEquals(
        "PT24H", rule.repeatInterval(Duration.ofDays(1)).fields(true).get("repeat_interval"));
    assertEquals("none", rule.neverRepeat().fields(true).get("repeat_interval"));
  }

  @Test
  void throwsTheProblemDetailsOfTheServer() throws IOException {
    String problem =
        "{\"type\":\"/problems/invalid-request\",\"status\":400,\"detail\":\"/a is wrong\",\"errors\":"
            + "[{\"pointer\":\"/a\",\"detail\":\"is wrong\"},{\"pointer\":\"/b\",\"detail\":\"too\"}]}";
    try (ScriptedNode node = new ScriptedNode(response(400, problem))) {
      ApiException refusal = assertThrows(ApiException.class, () -> jobs(node).get("x"));
      assertEquals(400, refusal.status());
      assertEquals("/problems/invalid-request", refusal.type());
      assertEquals("400: /a is wrong; /b too", refusal.getMessage());
      assertEquals("/b", refusal.errors().get(1).pointer());
      // The stack trace shows the caller, not the thread that received the response.
      assertTrue(
          Arrays.stream(refusal.getStackTrace())
              .anyMatch(line ->
                  line.getMethodName().equals("throwsTheProblemDetailsOfTheServer")
                      || line.getMethodName().startsWith("lambda$throwsWhatTheServerSays")));
    }
  }

  @Test
  void reportsAResponseFromAnotherKindOfServer() throws IOException {
    try (ScriptedNode page = new ScriptedNode(response(200, "<html>"));
        ScriptedNode moved = new ScriptedNode(response(301, "", "Location: https://b.example/"))) {
      String strange = assertThrows(ApiException.class, () -> jobs(page).get("x")).getMessage();
      assertTrue(
          strange.endsWith("responded with status 200 and no JSON; is it Scheduled-DB?"), strange);
      Jobs jobs = jobs(page);
      assertThrows(ApiException.class, () -> jobs.createAll(List.of(NewJob.in(Duration.ZERO))));
      String elsewhere = assertThrows(ApiException.class, () -> jobs(moved).get("x")).getMessage();
      assertTrue(elsewhere.contains("redirects to https://b.example/"), elsewhere);
    }
  }

  /** The header makes the node wait until it has applied everything that the client has seen. */
  @Test
  void readsItsOwnWritesOnAnyNode() throws IOException {
    String late = response(200, "{\"id\":\"a\"}", "Scheduled-Db-Index: 7");
    String early = response(200, "{\"id\":\"a\"}", "Scheduled-Db-Index: 3");
    try (ScriptedNode node = new ScriptedNode(late, early, early, early, early)) {
      Jobs jobs = jobs(node);
      jobs.get("a", RequestOption.localRead());
      jobs.get("a", RequestOption.localRead());
      jobs.get("a", RequestOption.localRead());
      // A linearizable read is never stale, so a lower index means that the cluster was restored.
      jobs.get("a");
      jobs.get("a", RequestOption.localRead());
      assertEquals(
          Arrays.asList(null, "7", "7", null, "3"),
          node.requests().stream().map(each -> each.headers().get("scheduled-db-index")).toList());
    }
  }

  @Test
  void rejectsInvalidAddressesAndIds() throws IOException {
    for (String url :
        List.of("localhost:8080", "ftp://a", "http://u:p@a", "http://a?b", "", "http://a_b:1")) {
      assertThrows(IllegalArgumentException.class, () -> ScheduledDbClient.of(url), url);
    }
    try (ScriptedNode node = new ScriptedNode(response(404, "{\"detail\":\"no\"}"))) {
      assertThrows(IllegalArgumentException.class, () -> jobs(node).delete(""));
      assertFalse(jobs(node).delete("a/../b?c"));
      assertEquals("DELETE /jobs/a%2F..%2Fb%3Fc HTTP/1.1", node.onlyRequest().line());
    }
  }

  @Test
  void anInterruptEndsTheCall() throws Exception {
    try (ScriptedNode node = new ScriptedNode(ScriptedNode.HANGS)) {
      CompletableFuture<Throwable> thrown = new CompletableFuture<>();
      Thread waiting =
          Thread.ofPlatform()
              .start(() -> {
                try {
                  jobs(node).create(NewJob.in(Duration.ZERO));
                  thrown.complete(new AssertionError("answered"));
                } catch (NoAnswerException e) {
                  thrown.complete(
                      Thread.currentThread().isInterrupted() ? e : new AssertionError());
                }
              });
      awaitCount("requests", 1, () -> node.requests().size());
      waiting.interrupt();
      assertTrue(thrown.get() instanceof NoAnswerException e && e.mayHaveBeenDone());
      awaitCount("connections", 0, node::connections);
    }
  }

  @Test
  void cancellingAFutureEndsItsRequest() throws Exception {
    try (ScriptedNode node = new ScriptedNode(ScriptedNode.HANGS)) {
      CompletableFuture<Job> job = jobs(node).async().get("a");
      awaitCount("requests", 1, () -> node.requests().size());
      job.cancel(true);
      awaitCount("connections", 0, node::connections);
    }
  }

  private static void awaitCount(String subject, long expected, LongSupplier count) {
    long end = System.nanoTime() + 10_000_000_000L;
    for (long last = count.getAsLong(); last != expected; last = count.getAsLong()) {
      if (System.nanoTime() - end > 0) {
        throw new AssertionError(
            "timed out waiting until the number of %s is %d; last value: %d"
                .formatted(subject, expected, last));
      }
      Thread.onSpinWait();
    }
  }

  @Test
  void comparesResponsesByContent() {
    Job job = new Job(JsonObject.parse("{\"id\":\"a\",\"labels\":{\"x\":\"y\"},\"payload\":null}"));
    assertEquals(new Job(JsonObject.parse(job.toString())), job);
    assertEquals(Map.of("x", "y"), job.labels());
    assertNull(job.payload());
    assertTrue(
        assertThrows(java.util.NoSuchElementException.class, job::revision)
            .getMessage()
            .contains("no field \"revision\""));
  }
}
