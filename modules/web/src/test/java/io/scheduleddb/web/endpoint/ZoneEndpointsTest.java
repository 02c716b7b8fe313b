package io.scheduleddb.web.endpoint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.ZoneData;
import io.scheduleddb.web.RunningServer;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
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
                + "\"next_due\":{\"scheduled_at\":\"2026-01-02T03:04:05.006Z\","
                + "\"local_time\":\"2026-01-02T04:04:05.006+01:00\"},"
                + "\"due_here\":{\"scheduled_at\":\"2026-01-02T04:04:05.006Z\","
                + "\"local_time\":\"2026-01-02T05:04:05.006+01:00\"}}],\"next_cursor\":\""),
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
