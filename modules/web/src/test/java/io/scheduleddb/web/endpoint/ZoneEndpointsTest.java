package io.scheduleddb.web.endpoint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.ResultPage;
import io.scheduleddb.api.ZoneData;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobFilter;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.service.ZoneImpact;
import io.scheduleddb.web.RunningServer;
import io.scheduleddb.web.ServiceSpy;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Tests the endpoints for time zone data updates.
final class ZoneEndpointsTest {
  private static final String PATH = "/admin/tz-impact";

  private final RunningServer server = RunningServer.serving();

  @BeforeEach
  void create() {
    for (String id : new String[] {"a", "b"}) {
      server.create(
          "{\"id\":\"%s\",\"cron_expression\":\"0 9 * * *\",\"time_zone\":\"Europe/Madrid\",\"webhook_url\":\"http://h/x\"}"
              .formatted(id));
    }
    server.spy.intercept("zoneImpact", call -> impact(call, null));
    server.spy.intercept("applyZones", call -> impact(call, true));
  }

  /// Reports every job as an hour early, because a running JVM can't change its time zone data.
  private ZoneImpact impact(ServiceSpy.Invocation call, @Nullable Boolean moved) {
    long after = (Long) call.arguments().get(0);
    int limit = (Integer) call.arguments().get(1);
    ResultPage<Job, Long> page =
        server.scheduler.services().jobs().jobs(JobFilter.ALL, after, limit, Consistency.LOCAL);
    List<ZoneImpact.Affected> all = new ArrayList<>();
    page.items()
        .forEachRemaining(job ->
            all.add(
                new ZoneImpact.Affected(
                    job, "2025b", true, job.nextDue().plusSeconds(3600), moved)));
    return new ZoneImpact(all, all.getLast().job().number(), page.next() != null);
  }

  @AfterEach
  void stop() {
    server.close();
  }

  private HttpRequest.Builder request(String path) {
    return server.request(path).header("Authorization", "Bearer " + RunningServer.TOKEN);
  }

  @Test
  void reportsBothTimesAndTheDataVersion() {
    String body = server.send(request(PATH + "?limit=1")).body();
    assertTrue(
        body.startsWith(
            "{\"zone_data\":\"%s\",\"jobs\":[{\"job_id\":\"a\",\"status\":\"pending\","
                    .formatted(ZoneData.VERSION)
                + "\"time_zone\":\"Europe/Madrid\",\"zone_known\":true,\"reckoned_by\":\"2025b\","
                + "\"next_due\":{\"scheduled_at\":\"2026-01-02T08:00:00.000Z\","
                + "\"local_time\":\"2026-01-02T09:00:00.000+01:00\"},"
                + "\"due_here\":{\"scheduled_at\":\"2026-01-02T09:00:00.000Z\","
                + "\"local_time\":\"2026-01-02T10:00:00.000+01:00\"}}],\"next_cursor\":\""),
        body);
    String cursor = body.replaceAll(".*next_cursor\":\"|\"}$", "");
    String next = server.send(request(PATH + "?cursor=" + cursor)).body();
    assertTrue(next.contains("\"job_id\":\"b\"") && !next.contains("next_cursor"), next);
  }

  @Test
  void reschedulesOnlyWithTheClusterToken() {
    assertEquals(401, server.post(PATH + "/apply", "").statusCode());
    assertEquals(401, server.get(PATH).statusCode());
    String applied = server.send(request(PATH + "/apply").POST(BodyPublishers.noBody())).body();
    assertTrue(applied.contains("\"rescheduled\":true"), applied);
  }
}
