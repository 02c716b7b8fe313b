package io.scheduleddb.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import jakarta.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// `repeat_interval` reports a job again until its trouble ends.
class ReminderTest extends HealthFixture {
  private static final String REPEATED = rule("'repeat_interval':'2h'");

  private void createFailing(String id, String fields) {
    respond(id, 400);
    create(id, fields + WEBHOOK);
  }

  private String warning(String path, String body) {
    return http.client().expect(201, "PUT", path, body).headers().firstValue("Warning").orElse("");
  }

  @Test
  void aFailureIsRepeatedWithItsLatestDetailsUntilItRecovers() {
    createFailing("a", HOURLY + rule("'repeat_interval':'150m'"));
    minutes(200);
    assertTrue(expect("failed a").getFirst().getString("text").startsWith("a failed"));

    minutes(20);
    String text = expect("failed a").getFirst().getString("text");
    assertTrue(text.startsWith("Reminder: a failed 3 times in a row"), text);
    assertEquals(1, http.get("/jobs?label=notice:true").getJsonArray("jobs").size());

    respond("a", 200);
    hours(6);
    expect("recovered a");
  }

  @Test
  @Tag("extended")
  void anAcknowledgmentOrAPauseEndsTheReminders() {
    createFailing("a", NIGHTLY + REPEATED);
    createFailing("b", NIGHTLY + REPEATED);
    hours(2);
    received();

    worker.post("/jobs/a/acknowledge", "");
    worker.post("/jobs/b/pause", "");
    hours(12);

    expect("acknowledged a");
  }

  @Test
  @Tag("extended")
  void aStallIsRepeated() {
    create("a", NIGHTLY + WORKER + REPEATED);
    hours(7);
    expect("overdue a", "overdue a", "overdue a");
  }

  @Test
  @Tag("extended")
  void aReminderOfAFailureNamesALaterStall() {
    create("a", HOURLY + WORKER + REPEATED);
    minutes(61);
    worker.fail(worker.take());
    minutes(5);
    expect("failed a");
    worker.post("/queues/q/pause", "");
    hours(4);

    String text = received().getLast().getString("text");
    assertTrue(text.matches("Reminder: .* failed.*; now its execution .* is paused.*"), text);
  }

  @Test
  @Tag("extended")
  void aReminderDoesNotRepeatAPauseThatHasEnded() {
    createFailing("a", NIGHTLY + REPEATED + ",'pause_after_failures':1");
    hours(4);
    expect("paused a", "paused a");

    worker.post("/jobs/a/resume", "");
    hours(4);

    expect("failed a", "failed a");
  }

  @Test
  @Tag("extended")
  void itIsInheritedApartFromTheUrlAndOnlyByRecurringJobs() {
    http.client()
        .expect(201, "PUT", "/namespaces/default", "{'on_failure':{'repeat_interval':'2h'}}");
    createFailing("inherits", NIGHTLY + RULE);
    createFailing("none", NIGHTLY + rule("'repeat_interval':'none'"));
    createFailing("once", "'delay':'1h'" + RULE);
    hours(2);
    assertEquals(3, received().size());

    hours(4);

    expect("failed inherits", "failed inherits");
  }

  @Test
  @Tag("extended")
  void aLostFailureIsNotCalledAReminder() {
    scheduler.receiver.respondAt(ALARMS, 404);
    createFailing("a", NIGHTLY + rule("'repeat_interval':'1d'"));
    hours(4);
    scheduler.receiver.respondAt(ALARMS, 200);
    hours(2);

    assertFalse(expect("failed a").getFirst().getString("text").startsWith("Reminder"));
  }

  @Test
  @Tag("extended")
  void itShortensTheRefreshOfAnAlert() {
    createFailing(
        "a", NIGHTLY + rule("'format':'pagerduty','routing_key':'k','repeat_interval':'2h'"));
    hours(4);

    List<JsonObject> alerts = expect("trigger", "trigger");

    assertEquals(
        alerts.getFirst().getJsonObject("payload").get("summary"),
        alerts.getLast().getJsonObject("payload").get("summary"));
  }

  @Test
  void bothDurationsAreStoredSeparately() {
    create("a", NIGHTLY + WEBHOOK + REPEATED);
    create("b", NIGHTLY + WEBHOOK + rule("'overdue_after':'4h','repeat_interval':'none'"));

    JsonObject a = http.get("/jobs/a").getJsonObject("on_failure");
    JsonObject b = http.get("/jobs/b").getJsonObject("on_failure");

    assertEquals("PT2H", a.getString("repeat_interval"));
    assertFalse(a.containsKey("overdue_after"));
    assertEquals("PT4H none", b.getString("overdue_after") + " " + b.getString("repeat_interval"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"59m", "31d", "0s", "daily"})
  void anIntervalOutOfRangeIsRefused(String value) {
    String job = "{" + NIGHTLY + WEBHOOK + rule("'repeat_interval':'" + value + "'") + "}";
    String refusal = http.send(400, "POST", "/jobs", job).toString();
    assertTrue(refusal.contains(value) && refusal.contains("from 1h to 30d"), refusal);
  }

  @Test
  void anIntervalWithoutAnEffectGetsAWarning() {
    String withoutUrl = ",'on_failure':{'repeat_interval':'1d'}}";

    assertTrue(
        warning("/jobs/a", "{" + NIGHTLY + WEBHOOK + withoutUrl).contains("notifies nobody"));
    assertTrue(warning("/jobs/b", "{'delay':'1h'" + WEBHOOK + REPEATED + "}").contains("one-time"));
    assertEquals("", warning("/jobs/c", "{" + NIGHTLY + WEBHOOK + REPEATED + "}"));
  }
}
