package io.scheduleddb.web.endpoint.job;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.service.JobSimulation;
import io.scheduleddb.web.InProcessScheduler;
import io.scheduleddb.web.RunningServer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests the requests and responses of explain and simulate.
@Tag("extended")
final class InsightEndpointsTest {
  private final RunningServer server = RunningServer.serving();

  @BeforeEach
  void create() {
    server.create(
        "{\"id\":\"a\",\"cron_expression\":\"0 9 * * *\",\"time_zone\":\"Europe/Madrid\","
            + "\"webhook_url\":\"http://h/x\"}");
  }

  @AfterEach
  void stop() {
    server.close();
  }

  @Test
  void explainsAnInstantInTheTimeZoneOfTheJob() {
    assertEquals(
        "{\"job_id\":\"a\",\"at\":\"2026-06-01T10:00:00.000Z\","
            + "\"local_time\":\"2026-06-01T12:00:00.000+02:00\",\"verdict\":\"not_due\","
            + "\"summary\":\"Job a isn't due at 2026-06-01T10:00:00Z: hour is 12, not 9.\","
            + "\"due\":false,\"reasons\":[{\"code\":\"field\",\"text\":\"hour is 12, not 9\","
            + "\"parameters\":{\"field\":\"hour\",\"value\":\"12\",\"wanted\":\"9\"}}],"
            + "\"before\":{\"scheduled_at\":\"2026-06-01T07:00:00.000Z\","
            + "\"local_time\":\"2026-06-01T09:00:00.000+02:00\"},"
            + "\"after\":{\"scheduled_at\":\"2026-06-02T07:00:00.000Z\","
            + "\"local_time\":\"2026-06-02T09:00:00.000+02:00\"}}",
        server.get("/jobs/a/explain?at=2026-06-01T12:00:00%2B02:00").body());
  }

  @Test
  void requiresAnInstantAndAnExistingJob() {
    var none = server.get("/jobs/a/explain");
    assertEquals(400, none.statusCode());
    assertTrue(none.body().contains("?at: is required"), none.body());
    assertEquals(400, server.get("/jobs/a/explain?at=soon").statusCode());
    assertEquals(404, server.get("/jobs/none/explain?at=1").statusCode());
  }

  private JobSimulation.Script lastScript() {
    return server.spy.last("simulate").argument(JobSimulation.Script.class);
  }

  private static String job(String more) {
    return "{\"interval\":\"1h\",\"webhook_url\":\"http://h/x\"," + more + "}";
  }

  @Test
  void simulatesAJobByAScript() {
    var played =
        server.post(
            "/simulate",
            job(
                "\"from\":\"2026-06-01T00:00:00Z\",\"to\":\"2026-06-02T00:00:00Z\","
                    + "\"outages\":[{\"from\":\"2026-06-01T01:00:00Z\",\"to\":\"2026-06-01T02:00:00Z\"}],"
                    + "\"receiver\":{\"response_time\":\"2s\",\"status\":204,\"failures\":3}"));
    assertEquals(200, played.statusCode(), played.body());
    String start =
        "\"from\":\"2026-06-01T00:00:00.000Z\",\"until\":\"2026-06-02T00:00:00.000Z\","
            + "\"end\":\"complete\","
            + "\"occurrences\":[{\"scheduled_at\":\"2026-06-01T01:00:00.000Z\","
            + "\"local_time\":\"2026-06-01T01:00:00.000+00:00\",\"called_at\":[],"
            + "\"outcome\":\"missed\",\"recorded_at\":\"2026-06-01T02:00:00.000Z\","
            + "\"reason\":\"it was due during an outage\"},";
    assertTrue(played.body().contains(start), played.body());
    String completed =
        "\"called_at\":[\"2026-06-01T03:00:00.000Z\"],\"outcome\":\"completed\","
            + "\"recorded_at\":\"2026-06-01T03:00:02.000Z\"}";
    assertTrue(played.body().contains(completed), played.body());
    Instant from = Instant.parse("2026-06-01T00:00:00Z");
    assertEquals(
        new JobSimulation.Script(
            from,
            from.plusSeconds(86_400),
            List.of(new JobSimulation.Outage(from.plusSeconds(3600), from.plusSeconds(7200))),
            new JobSimulation.Receiver(Duration.ofSeconds(2), 204, 3),
            null),
        lastScript());
  }

  @Test
  void listsTheLimitsThatOtherJobsShare() {
    String to = "\"to\":\"2026-06-02T00:00:00Z\"";
    String both =
        server.post("/simulate", job(to + ",\"queue\":\"q\",\"concurrency_key\":\"k\"")).body();
    assertTrue(both.contains("\"shared_with_others\":[\"queue\",\"concurrency_key\"]"), both);
    String alone = server.post("/simulate", job(to)).body();
    assertFalse(alone.contains("shared_with_others"), alone);
  }

  @Test
  void simulatesOtherQueueLimits() {
    String more =
        "\"to\":\"2026-06-02T00:00:00Z\",\"queue_limits\":{\"concurrency\":2,\"paused\":true}";
    server.post("/simulate", job(more + ",\"queue\":\"q\""));
    assertEquals(new Queue("q", null, 2, 1, true, null), lastScript().limits());
    String refused = server.post("/simulate", job(more)).body();
    assertTrue(refused.contains("\"/queue_limits\""), refused);
  }

  @Test
  void startsASimulationNowByDefault() {
    server.post("/simulate", job("\"to\":\"2026-06-02T00:00:00Z\""));
    assertEquals(InProcessScheduler.NOW, lastScript().from());
  }

  @Test
  void namesWhatIsWrongWithAScript() {
    assertRefused("/to is required", "\"from\":1");
    assertRefused("/to must be after \\\"from\\\"", "\"from\":2,\"to\":1");
    assertRefused("/to must be after \\\"from\\\", by at most 3660 days", "\"from\":1,\"to\":4e9");
    assertRefused(
        "/outages/0 must end after", "\"from\":1,\"to\":9,\"outages\":[{\"from\":5,\"to\":5}]");
    assertRefused(
        "/outages/1 must end after",
        "\"from\":1,\"to\":9,\"outages\":[{\"from\":5,\"to\":7},{\"from\":6,\"to\":8}]");
    assertRefused(
        "/outages must be objects with \\\"from\\\" and \\\"to\\\"",
        "\"to\":9,\"outages\":[{\"from\":5}]");
    assertRefused("/receiver/status must be", "\"to\":9,\"receiver\":{\"status\":99}");
    assertRefused("/misfire_policy must be", "\"to\":9,\"misfire_policy\":\"never\"");
    assertRefused("/speed is not a known field", "\"to\":9,\"speed\":9");
  }

  private void assertRefused(String detail, String more) {
    var refused = server.post("/simulate", job(more));
    assertEquals(400, refused.statusCode(), refused.body());
    assertTrue(refused.body().contains(detail), refused.body());
  }
}
