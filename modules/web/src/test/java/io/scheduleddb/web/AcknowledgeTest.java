package io.scheduleddb.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import jakarta.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// An acknowledgment ends a failure without claiming a success.
class AcknowledgeTest extends HealthFixture {
  private static final String PAGERDUTY = rule("'format':'pagerduty','routing_key':'key'");
  private static final String YEARLY = "'cron_expression':'0 5 2 1 *'";

  private void createFailing(String id, String fields) {
    respond(id, 400);
    create(id, fields + WEBHOOK);
  }

  private JsonObject acknowledge(String id) {
    worker.post("/jobs/" + id + "/acknowledge", "");
    return http.get("/jobs/" + id);
  }

  @Test
  void theJobIsHealthyUntilItsNextFailureWhichIsReportedAgain() {
    createFailing("a", HOURLY + RULE);
    hours(2);
    expect("failed a");

    JsonObject job = acknowledge("a");

    assertEquals("healthy", health("a"));
    assertEquals("failed", job.getString("last_outcome"));
    assertFalse(job.getJsonObject("health").containsKey("last_success_at"));
    JsonObject body = expect("acknowledged a").getFirst();
    assertEquals("failed", body.getString("outcome"));
    assertEquals("2026-01-02T06:00:00.000Z", body.getString("scheduled_at"));
    assertEquals(List.of(), http.get("/jobs?health=unhealthy").getJsonArray("jobs"));
    hours(1);
    expect("failed a");
    assertEquals("failed", health("a"));
  }

  @Test
  void neitherARepetitionNorTheNextSuccessNotifies() {
    createFailing("a", HOURLY + RULE);
    hours(1);
    acknowledge("a");
    expect("failed a", "acknowledged a");

    acknowledge("a");
    respond("a", 200);
    hours(1);

    expect();
  }

  @Test
  @Tag("extended")
  void itResolvesTheAlertAndEndsItsRefreshes() {
    createFailing("a", YEARLY + PAGERDUTY);
    hours(26);
    JsonObject opened = expect("trigger", "trigger").getFirst();

    acknowledge("a");
    hours(72);

    assertEquals(opened.get("dedup_key"), expect("resolve").getFirst().get("dedup_key"));
  }

  @Test
  @Tag("extended")
  void itIsRepeatedUntilItArrives() {
    createFailing("a", YEARLY + RULE);
    hours(1);
    expect("failed a");
    scheduler.receiver.respondAt(ALARMS, 404);
    acknowledge("a");
    hours(3);

    scheduler.receiver.respondAt(ALARMS, 200);
    hours(3);

    expect("acknowledged a");
  }

  @Test
  void acknowledgedFailuresStillCountTowardAfterAndAPause() {
    createFailing("a", HOURLY + rule("'after':2") + ",'pause_after_failures':4");
    hours(2);
    acknowledge("a");
    expect("failed a", "acknowledged a");

    hours(1);
    expect("failed a");
    hours(1);
    expect("paused a");

    assertEquals("paused", acknowledge("a").getString("status"));
    assertEquals("healthy", health("a"));
    expect("acknowledged a");
  }

  @Test
  void aFailedRedeliveryIsReportedButBringsNoPauseCloser() {
    createFailing("a", HOURLY + RULE + ",'pause_after_failures':3");
    hours(1);
    acknowledge("a");
    expect("failed a", "acknowledged a");

    http.send(202, "POST", "/jobs/a/executions/2026-01-02T05:00:00Z/redeliver", "");
    hours(1);

    expect("failed a");
    hours(1);
    expect("paused a");
  }

  @Test
  void aStalledExecutionMustBeCancelledFirst() {
    create("a", YEARLY + WORKER + PAGERDUTY);
    hours(3);
    expect("trigger");

    String refusal = http.send(409, "POST", "/jobs/a/acknowledge", "").toString();
    assertTrue(refusal.contains("cancel its execution of 2026-01-02T05:00:00Z"), refusal);

    worker.post("/jobs/a/executions/2026-01-02T05:00:00Z/cancel", "");
    acknowledge("a");
    expect("resolve");
  }

  @Test
  void theLastRunOfAFinishedScheduleCanBeAcknowledged() {
    createFailing("a", HOURLY + PAGERDUTY + ",'max_occurrences':1");
    hours(2);

    acknowledge("a");

    expect("trigger", "resolve");
  }

  @Test
  void otherJobsAndUnknownFieldsAreRefused() {
    createFailing("once", "'delay':'1m'");
    createFailing("a", HOURLY);
    hours(1);

    http.send(409, "POST", "/jobs/once/acknowledge", "");
    http.send(404, "POST", "/jobs/missing/acknowledge", "");
    http.send(400, "POST", "/jobs/a/acknowledge", "{'until':'1h'}");
    worker.post("/jobs/a/cancel", "");
    http.send(409, "POST", "/jobs/a/acknowledge", "");
  }
}
