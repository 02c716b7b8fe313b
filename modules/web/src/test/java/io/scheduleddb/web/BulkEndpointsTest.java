package io.scheduleddb.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class BulkEndpointsTest {
  private final RunningServer server = RunningServer.serving();

  @AfterEach
  void stop() {
    server.close();
  }

  private void create(String id, String label) {
    String job =
        "{\"id\":\"%s\",\"timestamp\":\"2030-01-01T00:00:00Z\",\"webhook_url\":\"http://a.test/%s\",\"labels\":{\"kind\":\"%s\"}}"
            .formatted(id, id, label);
    assertEquals(201, server.post("/jobs", job).statusCode());
  }

  @Test
  void appliesTheActionToAllMatchingJobs() {
    create("a", "mail");
    create("b", "mail");
    create("c", "print");
    String cancel = "{\"action\":\"cancel\",\"reason\":\"a typo\"}";
    assertEquals(
        "{\"done\":2,\"refused\":0,\"refusals\":[]}",
        server.post("/jobs/bulk?label=kind:mail", cancel).body());
    assertTrue(server.get("/jobs/a").body().contains("\"cancelled\""));
    assertTrue(server.get("/jobs/c").body().contains("\"pending\""));
    assertEquals(
        "{\"done\":1,\"refused\":0,\"refusals\":[]}",
        server.post("/jobs/bulk?q=A.TEST/C", "{\"action\":\"delete\"}").body());
    assertEquals(404, server.get("/jobs/c").statusCode());
  }

  @Test
  void aResumeRestartsCancelledJobsOnlyIfItAsksForThem() {
    server.create(
        "{\"id\":\"a\",\"cron_expression\":\"0 2 * * *\",\"handler\":\"h\",\"queue\":\"q\"}");
    String resume = "{\"action\":\"resume\"}";
    String byId = "{\"action\":\"resume\",\"ids\":[\"a\"]}";
    server.post("/jobs/a/cancel", "{}");
    assertResumed(0, "?queue=q&dry_run", resume);
    assertResumed(0, "?queue=q", resume);
    assertResumed(1, "?status=cancelled&dry_run", resume);
    assertResumed(1, "?dry_run", byId);
    assertTrue(server.get("/jobs/a").body().contains("\"cancelled\""));

    assertResumed(1, "?status=cancelled", resume);
    server.post("/jobs/a/cancel", "{}");
    assertResumed(1, "", byId);
    assertTrue(server.get("/jobs/a").body().contains("\"pending\""));
  }

  private void assertResumed(int jobs, String query, String body) {
    String result = server.post("/jobs/bulk" + query, body).body();
    assertTrue(result.startsWith("{\"done\":" + jobs + ","), result);
  }

  @Test
  void aDryRunReportsTheJobsAndChangesNothing() {
    create("a", "mail");
    create("b", "mail");
    create("c", "print");
    assertEquals(
        "{\"done\":2,\"refused\":0,\"refusals\":[],\"dry_run\":true,\"job_ids\":[\"a\",\"b\"],\"recurring\":0,"
            + "\"affected\":{\"jobs\":[{\"name\":\"a\",\"count\":1},{\"name\":\"b\",\"count\":1}],\"more_jobs\":0,"
            + "\"hosts\":[{\"name\":\"a.test\",\"count\":2}],\"more_hosts\":0,"
            + "\"handlers\":[],\"more_handlers\":0,\"parents\":0,\"children\":0}}",
        server.post("/jobs/bulk?label=kind:mail&dry_run", "{\"action\":\"delete\"}").body());
    assertEquals(200, server.get("/jobs/a").statusCode());
    assertEquals(400, server.post("/jobs/bulk?dry_run", "{\"action\":\"delete\"}").statusCode());
  }

  @Test
  void listedJobsAreChangedOnceAndCannotBeCombinedWithAFilter() {
    create("a", "mail");
    create("b", "mail");
    String delete = "{\"action\":\"delete\",\"ids\":[\"a\",\"a\",\"missing\"]}";
    assertEquals(400, server.post("/jobs/bulk?label=kind:mail", delete).statusCode());
    String result = server.post("/jobs/bulk", delete).body();
    assertTrue(result.startsWith("{\"done\":1,\"refused\":1,"), result);
    assertEquals(404, server.get("/jobs/a").statusCode());
    assertEquals(200, server.get("/jobs/b").statusCode());
  }

  @Test
  void aDryRunOfARedeliveryCountsExecutionsWithoutRedeliveringThem() {
    server.scheduler.receiver.respondWith(400, null);
    server.create("{\"timestamp\":1,\"webhook_url\":\"http://h\",\"retry\":{\"max_attempts\":1}}");
    var response = server.post("/executions/redeliver?dry_run", "{}");
    assertEquals(200, response.statusCode());
    assertTrue(response.body().startsWith("{\"taken\":1,\"left\":0,"), response.body());
    assertEquals(1000, server.spy.last("preview").arguments().get(2));
    assertEquals(1, server.scheduler.receiver.calls.size());
  }

  @Test
  void withoutAFilterNothingIsDone() {
    create("a", "mail");
    assertEquals(400, server.post("/jobs/bulk", "{\"action\":\"delete\"}").statusCode());
    assertEquals(400, server.post("/jobs/bulk?q=a", "{}").statusCode());
    assertEquals(400, server.post("/jobs/bulk?q=a", "{\"action\":\"move\"}").statusCode());
    assertEquals(200, server.get("/jobs/a").statusCode());
  }
}
