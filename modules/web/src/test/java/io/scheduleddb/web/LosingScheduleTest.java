package io.scheduleddb.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import jakarta.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A schedule that has lost a time and has had no outcome for a day is overdue in any phase, and
/// reports name the obstacle that holds when they are read or sent.
class LosingScheduleTest extends HealthFixture {
  /// Leaves out the reports of the lost times themselves.
  @Override
  List<JsonObject> received() {
    return super.received().stream()
        .filter(body -> !body.getString("event").equals("missed"))
        .toList();
  }

  private void awaitApproval() {
    http.report(200, worker.take(), "suspend", "{'event':'approval','timeout':'30d'}");
  }

  private void assertDetail(String end) {
    String detail = http.get("/jobs/a").getJsonObject("health").getString("detail");
    assertTrue(detail.endsWith(end), detail);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", ",'misfire_policy':'fire_all'", ",'overlap_policy':'queue'"})
  void aWaitForAnEventIsReportedOnceADayHasPassedAndATimeIsLost(String policy) {
    create("a", "'cron_expression':'0 5 2,4,6 * *'" + WORKER + RULE + policy);
    hours(1);
    awaitApproval();
    minutes(48 * 60 - 1);
    expect();
    minutes(10);
    assertEquals("event", expect("overdue a").getFirst().getString("waiting_for"));
    assertEquals("overdue", health("a"));
    hours(10 * 24);
    expect();
  }

  @Test
  void aRunningExecutionMayLoseTimesForADay() {
    create("a", HOURLY + WORKER + RULE + WatchedSchedule.LONG_LEASE);
    hours(1);
    JsonObject lease = worker.take();
    minutes(24 * 60 - 2);
    http.report(200, lease, "heartbeat", "{}");
    expect();
    minutes(4);
    expect("overdue a");
    assertDetail("is still running");
    worker.complete(lease);
    expect("recovered a");
  }

  @Test
  void anInheritedLimitDoesNotHideIt() {
    http.send(201, "PUT", "/queues/q", "{'on_failure':{'overdue_after':'4h'}}");
    create("a", NIGHTLY + WORKER + RULE);
    hours(1);
    awaitApproval();
    hours(23);
    expect();
    hours(2);
    expect("overdue a");
  }

  @ParameterizedTest
  @ValueSource(strings = {"7d", "none"})
  void aJobsOwnLimitReplacesTheDay(String limit) {
    create("a", NIGHTLY + WORKER + rule("'overdue_after':'" + limit + "'"));
    hours(1);
    awaitApproval();
    hours(72);
    expect();
    assertEquals("healthy", health("a"));
  }

  @Test
  void executionsThatMayOverlapLoseNoTime() {
    create("a", NIGHTLY + WORKER + RULE + ",'overlap_policy':'allow'");
    hours(1);
    for (int i = 0; i < 3; i++) {
      awaitApproval();
      hours(24);
    }
    expect();
  }

  @Test
  void aMissingWorkerThatReturnsIsNoLongerBlamed() {
    create("a", HOURLY + WORKER + RULE);
    hours(30);
    expect("overdue a");
    awaitApproval();
    minutes(2);
    assertEquals("overdue", health("a"));
    assertDetail("is waiting for an event");
    expect();
  }

  @Test
  void healthAndRemindersNameTheCurrentObstacle() {
    http.send(201, "PUT", "/queues/q", "{'concurrency':1}");
    JsonObject lease = worker.start("long", WatchedSchedule.LONG_LEASE);
    create("a", HOURLY + WORKER + rule("'repeat_interval':'4h'"));
    worker.post("/queues/q/pause", "{'reason':'maintenance'}");
    hours(4);
    expect("overdue a");
    assertDetail("which is paused: maintenance");

    worker.post("/queues/q/resume", "");
    assertDetail("at its concurrency limit of 1");
    hours(4);
    JsonObject reminder = expect("overdue a").getFirst();
    assertEquals("queue", reminder.getString("waiting_for"));
    String text = reminder.getString("text");
    assertTrue(text.matches("Reminder: .* at its concurrency limit of 1"), text);
    worker.complete(lease);
    assertDetail("a worker with the handler \"h\", or for the limits of queue \"q\"");
  }
}
