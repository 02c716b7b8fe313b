package io.scheduleddb.web;

import static org.junit.jupiter.api.Assertions.assertEquals;

import jakarta.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A destination ends up with the current state of each job, whatever happens to single
/// notifications.
class IncidentDeliveryTest extends HealthFixture {

  private static final String PAGERDUTY = rule("'format':'pagerduty','routing_key':'key'");

  private void createFailing(String id, String fields) {
    respond(id, 400);
    create(id, fields + WEBHOOK);
  }

  private int notificationJobs() {
    return http.get("/jobs?label=notice:true").getJsonArray("jobs").size();
  }

  @Test
  void afterADaysOutageTheDestinationGetsOneNotificationPerJob() {
    scheduler.receiver.respondAt(ALARMS, 404);
    createFailing("a", HOURLY + RULE);
    hours(24);
    assertEquals(1, notificationJobs());

    scheduler.receiver.respondAt(ALARMS, 200);
    hours(24);
    assertEquals(24, expect("failed a").getFirst().getInt("consecutive_failures"));
  }

  @Test
  @Tag("extended")
  void aJobThatFlapsDuringAnOutageLeavesOnlyItsLastState() {
    scheduler.receiver.respondAt(ALARMS, 503);
    createFailing("a", HOURLY + RULE);
    for (int i = 0; i < 6; i++) {
      respond("a", i % 2 == 0 ? 400 : 200);
      hours(1);
    }
    hours(3);
    scheduler.receiver.respondAt(ALARMS, 200);
    hours(24);
    expect("recovered a");
  }

  @Test
  void aCorrectedUrlGetsTheFailuresOfRecurringAndOneTimeJobs() {
    scheduler.receiver.respondAt(ALARMS + "typo", 404);
    http.send(201, "PUT", "/queues/q", "{'on_failure':{'url':'" + ALARMS + "typo'}}");
    createFailing("a", NIGHTLY + ",'queue':'q'");
    createFailing("b", "'delay':'1h','queue':'q'");
    hours(3);
    http.send(200, "PUT", "/queues/q", "{" + RULE.substring(1) + "}");
    minutes(2);
    expect("failed a", "failed b");
    scheduler.receiver.calls.clear();
    hours(12);
    assertEquals(List.of(), scheduler.receiver.calls);
  }

  @Test
  @Tag("extended")
  void aLostDigestIsRepeatedForAllOfItsJobs() {
    scheduler.receiver.respondAt(ALARMS, 404);
    for (int i = 0; i < 30; i++) {
      createFailing("j" + i, NIGHTLY + RULE);
      createFailing("once" + i, "'delay':'1h'" + RULE);
    }
    hours(2);
    scheduler.receiver.respondAt(ALARMS, 200);
    hours(12);
    assertEquals(60, received().stream().mapToInt(body -> body.getInt("count", 1)).sum());
  }

  @Test
  @Tag("extended")
  void anAlertIsRefreshedUntilItsJobIsDeletedOrCancelled() {
    createFailing("a", NIGHTLY + PAGERDUTY);
    createFailing("b", NIGHTLY + PAGERDUTY);
    hours(26);
    List<JsonObject> opened = expect("trigger", "trigger", "trigger", "trigger");
    assertEquals(2, notificationJobs());

    scheduler.receiver.respondAt(ALARMS, 404);
    http.send(204, "DELETE", "/jobs/a", "");
    worker.post("/jobs/b/cancel", "");
    hours(5);
    scheduler.receiver.respondAt(ALARMS, 200);
    hours(48);
    assertEquals(
        opened.getFirst().get("dedup_key"),
        expect("resolve", "resolve").getFirst().get("dedup_key"));
  }

  @Test
  @Tag("extended")
  void alertmanagerGetsItsAlertEveryHour() {
    createFailing("a", NIGHTLY + rule("'format':'alertmanager'"));
    minutes(190);
    expect("alert", "alert", "alert");
  }

  @Test
  @Tag("extended")
  void aLateResolutionDoesNotCloseTheAlertOfANewJobWithTheSameId() {
    createFailing("a", HOURLY + PAGERDUTY);
    hours(1);
    expect("trigger");
    scheduler.receiver.respondAt(ALARMS, 404);
    http.send(204, "DELETE", "/jobs/a", "");
    createFailing("a", HOURLY + PAGERDUTY);
    hours(2);
    scheduler.receiver.respondAt(ALARMS, 200);
    hours(5);
    expect("trigger");
  }

  @Test
  @Tag("extended")
  void aFormerAlertingServiceGetsTheRecovery() {
    createFailing("a", HOURLY + PAGERDUTY);
    hours(1);
    http.send(
        200,
        "PUT",
        "/jobs/a",
        "{" + HOURLY + WEBHOOK + ",'on_failure':{'url':'" + ALARMS + "chat'}}");
    minutes(2);
    expect("trigger", "failed a");
    respond("a", 200);
    hours(2);
    expect("recovered a", "resolve");
  }

  @Test
  @Tag("extended")
  void aChangeThatKeepsTheReceiverRepeatsNothing() {
    createFailing("a", HOURLY + RULE);
    hours(3);
    expect("failed a");
    http.send(
        200,
        "PUT",
        "/jobs/a",
        "{" + HOURLY + WEBHOOK + rule("'after':2,'overdue_after':'4h'") + "}");
    hours(3);
    expect();
  }

  @Test
  @Tag("extended")
  void theAlertOfADependentIsResolvedWhenItsScheduleEnds() {
    create("a", HOURLY + WORKER);
    create("b", "'after':['a']" + WEBHOOK + PAGERDUTY);
    hours(4);
    http.send(204, "DELETE", "/jobs/a", "");
    hours(48);
    expect("trigger", "resolve");
  }
}
