package io.scheduleddb.web;

import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Statistics and the timeline of namespaces and jobs.
final class StatisticsEndpointsTest {
  private final KeyedClient admin = KeyedClient.administrator();
  private final InProcessScheduler scheduler = admin.server().scheduler;

  @AfterEach
  void stop() {
    admin.close();
  }

  private void call(String prefix, String id, int status) {
    scheduler.receiver.respondWith(status, "");
    admin.expect(
        201,
        "POST",
        prefix + "/jobs",
        "{'id':'" + id + "','delay':'0s','webhook_url':'http://a.test'}");
  }

  private void expectCalls(KeyedClient client, String path, int calls, int failed) {
    client.expect(
        200,
        "GET",
        path,
        "",
        "'total':{'calls':%d,'failed_calls':%d,'outcomes':{'completed':%d,'failed':%2$d"
            .formatted(calls, failed, calls - failed));
  }

  @Test
  void statisticsCoverEachNamespaceAndOutliveTheJobs() {
    admin.expect(201, "PUT", "/namespaces/b", "{}");
    call("", "a", 200);
    call("/namespaces/b", "a", 200);
    call("/namespaces/b", "b", 400);
    KeyedClient team = admin.issue("'scopes':['read'],'namespaces':['b']");
    expectCalls(admin, "/executions/stats", 1, 0);
    expectCalls(team, "/namespaces/b/executions/stats?range=6h", 2, 1);
    expectCalls(team, "/namespaces/b/jobs/b/stats", 1, 1);
    expectCalls(admin, "/namespaces/-/executions/stats?range=24h", 3, 1);
    team.expect(403, "GET", "/namespaces/-/executions/stats", "");

    admin.expect(204, "DELETE", "/jobs/a", "");
    scheduler.advance(Duration.ofHours(27));
    expectCalls(admin, "/executions/stats?range=24h", 0, 0);
    expectCalls(admin, "/executions/stats?range=7d", 1, 0);
    expectCalls(admin, "/namespaces/-/executions/stats?range=30d", 3, 1);
    admin.expect(400, "GET", "/executions/stats?range=2h", "", "1h, 6h, 24h, 7d, 30d");
  }

  @Test
  void theTimelineOfANamespaceCountsOnlyItsJobs() {
    admin.expect(201, "PUT", "/namespaces/b", "{}");
    admin.expect(201, "POST", "/jobs", "{'cron_expression':'0 * * * *'}");
    admin.expect(201, "POST", "/namespaces/b/jobs", "{'cron_expression':'0 12 * * *'}");
    admin.expect(201, "POST", "/namespaces/b/jobs", "{'timestamp':'2026-01-04T01:00:00Z'}");
    String path =
        "/namespaces/b/executions/timeline?from=2026-01-02T00:00:00Z&to=2026-01-05T00:00:00Z&parts=6";
    admin
        .issue("'scopes':['read'],'namespaces':['b']")
        .expect(200, "GET", path, "", "'runs':[0,1,0,1,1,1],'frequent':[0,0,0,0,0,0]");
  }
}
