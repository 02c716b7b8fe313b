package io.scheduleddb.web;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

/// The success of an older run doesn't end the trouble of a later one.
class OlderRunTest extends HealthFixture {
  private void failTwice(String fields) {
    respond("a", 400);
    create("a", HOURLY + WEBHOOK + RULE + fields);
    hours(2);
    expect("failed a");
    respond("a", 200);
  }

  private void redeliver(String hour) {
    http.send(202, "POST", "/jobs/a/executions/2026-01-02T" + hour + ":00:00Z/redeliver", "");
    minutes(1);
  }

  private void backfill(String from, String to) {
    http.send(
        202,
        "POST",
        "/jobs/a/backfill",
        "{'from':'2026-01-02T%s:00:00Z','to':'2026-01-02T%s:00:00Z'}".formatted(from, to));
    minutes(1);
  }

  @Test
  void onlyTheRedeliveryOfTheLatestFailureRecovers() {
    failTwice(",'on_success':{'url':'" + ALARMS + "done'}");

    redeliver("05");
    expect("completed a");
    assertEquals("failed", health("a"));
    assertEquals("failed", http.get("/jobs/a").getString("last_outcome"));

    redeliver("06");
    assertEquals(2, received().size());
    assertEquals("healthy", health("a"));
  }

  @Test
  void aBackfillOfAnEarlierTimeDoesNotRecover() {
    failTwice("");

    backfill("05", "06");

    expect();
    assertEquals("failed", health("a"));
    hours(1);
    expect("recovered a");
  }

  @Test
  void aLaterRedeliveryThatHasFailedCounts() {
    create("a", HOURLY + WEBHOOK + RULE);
    hours(2);
    respond("a", 400);
    redeliver("05");
    redeliver("06");
    respond("a", 200);

    redeliver("05");

    expect("failed a");
    assertEquals("failed", health("a"));
  }

  @Test
  void anySuccessRestartsTheCountTowardAPause() {
    failTwice(",'pause_after_failures':3");
    redeliver("05");
    respond("a", 400);

    hours(2);
    expect();
    hours(1);
    expect("paused a");
  }

  @Test
  void aJobThatTheServerHasPausedStaysUnhealthy() {
    respond("a", 400);
    create("a", HOURLY + WEBHOOK + RULE + ",'pause_after_failures':2");
    hours(2);
    respond("a", 200);

    redeliver("05");

    expect("failed a", "paused a");
    assertEquals("paused", health("a"));
  }
}
