package io.scheduleddb.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.ErrorFilter;
import io.scheduleddb.api.delivery.HistoryEntry;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.namespace.Usage;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Tests that the endpoints under `/namespaces/{name}` behave like the unprefixed ones, for one
/// team.
final class NamespaceEndpointsTest {
  private static final String JOB =
      """
      {"id":"report","delay":"1h","webhook_url":"http://a.test/","queue":"mail","concurrency_key":"k"}\
      """;

  private final RunningServer server = RunningServer.serving();

  @BeforeEach
  void makeNamespaces() {
    assertEquals(201, ask("PUT", "/namespaces/billing", "{\"max_jobs\":10}").statusCode());
  }

  @AfterEach
  void stop() {
    server.close();
  }

  private HttpResponse<String> ask(String method, String path, String body) {
    return server.send(
        server
            .request(path)
            .header("Content-Type", "application/json")
            .header("Authorization", "Bearer " + RunningServer.TOKEN)
            .method(
                method, body.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(body)));
  }

  private String body(String path) {
    HttpResponse<String> response = ask("GET", path, "");
    assertEquals(200, response.statusCode(), response.body());
    return response.body();
  }

  @Test
  void namesAreLocalToTheNamespace() {
    HttpResponse<String> created = ask("POST", "/namespaces/billing/jobs", JOB);
    assertEquals(201, created.statusCode(), created.body());
    assertEquals(
        "/namespaces/billing/jobs/report", created.headers().firstValue("Location").orElse(""));
    String job = body("/namespaces/billing/jobs/report");
    assertTrue(job.contains("\"id\":\"report\",\"namespace\":\"billing\""), job);
    assertTrue(job.contains("\"queue\":\"mail\""), job);
    assertEquals(404, ask("GET", "/jobs/report", "").statusCode());
    assertEquals(201, ask("POST", "/jobs", JOB).statusCode());
    assertFalse(body("/jobs/report").contains("namespace"));
    String all = body("/namespaces/-/jobs");
    assertTrue(all.contains("\"total\":2"), all);
  }

  @Test
  void filtersMatchALocalNameInEveryNamespace() {
    ask("POST", "/namespaces/billing/jobs", JOB);
    ask("POST", "/jobs", JOB);
    ask("POST", "/jobs", JOB.replace("report", "other").replace("mail", "post"));
    assertEquals(2, count("\"id\":\"report\"", body("/namespaces/-/jobs?queue=mail")));
    assertEquals(0, count("\"id\":", body("/namespaces/-/jobs?queue=other")));
    body("/namespaces/-/executions?job=report");
    assertEquals(
        new HistoryEntry.Filter(
            Set.of(Outcome.FAILED, Outcome.TIMEOUT),
            Set.of(new JobId("report"), new JobId("billing/report")),
            Map.of(),
            Set.of(),
            null,
            null,
            null,
            ErrorFilter.ANY),
        server.spy.last("settled").arguments().getFirst());
  }

  private static long count(String part, String text) {
    return Pattern.compile(part, Pattern.LITERAL).matcher(text).results().count();
  }

  @Test
  void responsesCanBeSentBack() {
    ask("POST", "/namespaces/billing/jobs", JOB);
    String job = body("/namespaces/billing/jobs/report");
    HttpResponse<String> same = ask("PUT", "/namespaces/billing/jobs/report", job);
    assertEquals(200, same.statusCode(), same.body());
    HttpResponse<String> patched =
        ask("PATCH", "/namespaces/billing/jobs/report", "{\"queue\":\"post\"}");
    assertTrue(patched.body().contains("\"queue\":\"post\""), patched.body());
    assertTrue(patched.body().contains("\"concurrency_key\":\"k\""), patched.body());
    ask("PUT", "/namespaces/billing/calendars/days", "{\"dates\":[\"2030-01-01\"]}");
    ask("PUT", "/namespaces/billing/queues/mail", "{\"concurrency\":2}");
    for (String path : List.of("/calendars/days", "/queues/mail")) {
      String shown = body("/namespaces/billing" + path);
      assertEquals(200, ask("PUT", "/namespaces/billing" + path, shown).statusCode(), shown);
    }
  }

  @Test
  void listsContainOnlyTheirNamespace() {
    ask("PUT", "/queues/mail", "{\"concurrency\":1}");
    ask("PUT", "/queues/zoo", "{\"concurrency\":1}");
    ask("PUT", "/namespaces/billing/queues/post", "{\"concurrency\":2}");
    ask("PUT", "/namespaces/billing/calendars/days", "{\"dates\":[\"2030-01-01\"]}");
    ask("PUT", "/namespaces/billing/secrets/token", "{\"value\":\"x\"}");
    String own = body("/namespaces/billing/queues?limit=1");
    assertTrue(own.contains("\"name\":\"post\"") && !own.contains("next_cursor"), own);
    String others = body("/queues");
    assertTrue(others.contains("mail") && others.contains("zoo"), others);
    assertFalse(others.contains("post"), others);
    assertTrue(body("/namespaces/billing/calendars").contains("\"name\":\"days\""));
    assertFalse(body("/calendars").contains("days\""));
    assertTrue(body("/namespaces/billing/secrets").contains("\"name\":\"token\""));
    assertFalse(body("/secrets").contains("token"));
  }

  @Test
  void rejectsInvalidAndUnknownNamespaces() {
    HttpResponse<String> refusal = ask("POST", "/namespaces/biling/jobs", JOB);
    assertEquals(404, refusal.statusCode());
    assertTrue(refusal.body().contains("there is no namespace"), refusal.body());
    assertEquals(404, ask("PUT", "/namespaces/Billing", "").statusCode());
    assertEquals(405, ask("POST", "/namespaces/-/jobs", JOB).statusCode());
    assertEquals(404, ask("POST", "/namespaces/billing/cluster/leader", "").statusCode());
    assertEquals(400, ask("PUT", "/namespaces/billing", "{\"max_jobs\":0}").statusCode());
  }

  /// A proxy that exposes `/namespaces` therefore exposes no cluster endpoints.
  @Test
  void clusterEndpointsAreNotAvailableInANamespace() {
    for (String path : List.of("/backup", "/metrics", "/debug/cluster", "/namespaces/billing")) {
      assertEquals(200, ask("GET", path, "").statusCode(), path);
      assertEquals(404, ask("GET", "/namespaces/default" + path, "").statusCode(), path);
      assertEquals(404, ask("GET", "/namespaces/billing" + path, "").statusCode(), path);
    }
    assertEquals(200, ask("GET", "/namespaces/default/jobs", "").statusCode());
  }

  @Test
  void showsQuotasAndTheJobCount() {
    ask(
        "PUT",
        "/namespaces/billing",
        "{\"max_jobs\":10,\"create_rate\":{\"starts\":5,\"per\":\"1s\"},\"concurrency\":3}");
    String shown = body("/namespaces/billing");
    assertTrue(shown.contains("\"max_jobs\":10,\"create_rate\":{\"starts\":5"), shown);
    assertTrue(shown.contains("\"jobs\":0"), shown);
    assertEquals(204, ask("DELETE", "/namespaces/billing", "").statusCode());
    assertEquals(404, ask("GET", "/namespaces/billing", "").statusCode());
  }

  @Test
  void itShowsItsByteQuotaAndUsageAndAcceptsThemBack() {
    assertEquals(400, ask("PUT", "/namespaces/billing", "{\"max_bytes\":0}").statusCode());
    ask("PUT", "/namespaces/billing", "{\"max_bytes\":5000000000}");
    ask("POST", "/namespaces/billing/jobs", "{\"timestamp\":1}");
    Usage usage =
        server
            .scheduler
            .services()
            .namespaces()
            .namespace(new NamespaceName("billing"), Consistency.LOCAL)
            .usage();
    long jobs = usage.bytes(Usage.Kind.JOBS);
    long history = usage.bytes(Usage.Kind.HISTORY);
    assertTrue(jobs > 0 && history > 0, usage.toString());
    String shown = body("/namespaces/billing");
    assertTrue(shown.contains("\"max_bytes\":5000000000"), shown);
    assertTrue(
        shown.contains(
            "\"bytes\":%d,\"bytes_by_kind\":{\"jobs\":%d,\"history\":%d"
                .formatted(jobs + history, jobs, history)),
        shown);
    assertEquals(200, ask("PUT", "/namespaces/billing", shown).statusCode());
  }

  @Test
  void aNewNamespaceDoesNotInheritTheSecretsOfADeletedOne() {
    try (KeyedClient admin = KeyedClient.administrator()) {
      admin.expect(201, "PUT", "/namespaces/reused", "{}");
      admin.expect(201, "PUT", "/namespaces/reused/secrets/crm", "{'value':'confidential'}");
      admin.expect(204, "DELETE", "/namespaces/reused?force=true", "");
      admin.expect(201, "PUT", "/namespaces/reused", "{}");
      admin.expect(200, "GET", "/namespaces/reused/secrets", "", "'secrets':[]");
    }
  }
}
