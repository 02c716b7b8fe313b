package io.scheduleddb.web;

import static io.scheduleddb.web.HttpWorker.at;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import jakarta.json.JsonObject;
import java.util.Collections;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A key that has blocked other jobs for an hour is reported with only `on_failure` set.
class BlockedKeyTest extends HealthFixture {
  private static final String KEY = ",'concurrency_key':'k','hold_key':true";
  private static final String BLOCKS = "blocks other jobs with concurrency_key \"k\", and ";
  private static final String EVENT = "{'waits':[{'event':'paid','timeout':'30d'}]}";

  private void setRuleOnQueue(String fields) {
    http.send(201, "PUT", "/queues/q", "{" + RULE.substring(1) + fields + "}");
  }

  private void enqueue(int count) {
    String job = "{'delay':'0s'" + WORKER + KEY + "}";
    http.send(
        200, "POST", "/jobs/batch", "[" + String.join(",", Collections.nCopies(count, job)) + "]");
  }

  private void expectText(String event, String part) {
    assertHas(part, expect(event).getFirst().getString("text"));
  }

  private static void assertHas(String part, String text) {
    assertTrue(text.contains(part), text);
  }

  @Test
  void aSleepingHolderIsReportedOnceHoweverLongTheBacklogGrows() {
    setRuleOnQueue("");
    worker.sleep(worker.start("a", KEY), "30d");
    hours(5);
    enqueue(500);
    minutes(59);
    expect();
    minutes(2);
    expectText("overdue a", BLOCKS + "is sleeping until 2026-02-01");
    enqueue(500);
    hours(5);
    expect();
  }

  @Test
  void aFailingHolderIsReportedOnceWithItsKey() {
    setRuleOnQueue("");
    respond("a", 503);
    String job = "'delay':'0s','queue':'q','concurrency_key':'k'" + WEBHOOK;
    create("a", job + ",'retry':{'max_attempts':30,'max_backoff':'12h'}");
    minutes(10);
    create("b", job);
    minutes(52);
    expectText("overdue a", BLOCKS + "is waiting for attempt");
    hours(6);
    expect();
  }

  @Test
  void aHolderThatKeepsSnoozingIsReported() {
    setRuleOnQueue("");
    JsonObject lease = worker.start("a", KEY);
    enqueue(1);
    for (int round = 0; round < 3; round++) {
      expect();
      http.report(200, lease, "suspend", "{'delay':'25m'}");
      minutes(25);
      lease = worker.take("a");
    }
    expectText("overdue a", BLOCKS + "is still snoozing");
  }

  @Test
  void aParentBlocksOtherJobsButNotItsChildren() {
    setRuleOnQueue("");
    JsonObject parent = worker.start("a", KEY);
    worker.children(parent, WORKER + KEY + WatchedSchedule.LONG_LEASE, "1", "2", "3");
    worker.awaitChildren(parent);
    worker.take("1");
    hours(3);
    expect();
    enqueue(1);
    minutes(61);
    expectText("overdue a", BLOCKS + "is waiting for its child");
  }

  @Test
  void aKeyWithSeveralSharesIsBlockedOnlyOnceAllHoldersWait() {
    setRuleOnQueue(",'key_concurrency':2");
    worker.sleep(worker.start("a", KEY), "30d");
    JsonObject second = worker.start("b", KEY + WatchedSchedule.LONG_LEASE);
    enqueue(1);
    hours(3);
    worker.sleep(second, "30d");
    minutes(59);
    expect();
    minutes(2);
    expect("overdue a");
  }

  @Test
  void aHolderThatReleasesItsKeyIsNotReported() {
    setRuleOnQueue("");
    worker.sleep(worker.start("a", ",'concurrency_key':'k','hold_key':false"), "30d");
    worker.start("b", KEY + WatchedSchedule.LONG_LEASE);
    enqueue(1);
    hours(3);
    expect();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", ",'on_failure':{'overdue_after':'none'}"})
  void theFirstWaiterReportsTheKeyIfTheHolderDoesNot(String holderRule) {
    http.report(200, worker.start("a", KEY + holderRule), "suspend", EVENT);
    worker.create("b", KEY + RULE);
    worker.create("c", KEY + RULE);
    minutes(61);
    expectText(
        "overdue b",
        "for concurrency_key \"k\"; job \"a\" holds the key and is waiting for an event");
  }

  @Test
  void theFirstWaiterReportsAPausedHolder() {
    setRuleOnQueue("");
    worker.sleep(worker.start("a", KEY), "30d");
    worker.post("/jobs/a/pause", "");
    worker.create("b", KEY);
    minutes(61);
    expectText("overdue b", "job \"a\" holds the key");
  }

  @Test
  void aWaiterDoesNotRevealAHolderThatARestrictedKeyMayNotCover() {
    worker.sleep(worker.start("secret", KEY), "30d");
    worker.create("b", KEY + RULE + ",'labels':{'team':'b'}");
    minutes(61);
    assertFalse(expect("overdue b").getFirst().toString().contains("secret"));
  }

  @Test
  void aRecurringHolderIsOverdueUntilNoJobWaits() {
    create("a", NIGHTLY + WORKER + KEY + RULE);
    hours(1);
    worker.sleep(worker.take(), "10h");
    hours(2);
    worker.create("b", KEY + RULE);
    minutes(61);
    expectText("overdue a", BLOCKS + "is sleeping");
    assertEquals("overdue", health("a"));
    worker.post("/jobs/b/cancel", "");
    minutes(2);
    assertEquals("healthy", health("a"));
  }

  @Test
  void aRecurringWaiterIsBlockedAlthoughItsTimesReplaceEachOther() {
    worker.sleep(worker.start("a", KEY), "30d");
    create("b", "'interval':'PT10M'" + WORKER + KEY + RULE);
    minutes(75);
    assertEquals("blocked", health("b"));
    assertHas("holds the key and is sleeping", at(http.get("/jobs/b"), "/health/detail"));
  }

  @Test
  void explainShowsBothJobsThatAnEventCanDeadlock() {
    http.report(200, worker.start("a", KEY), "suspend", EVENT);
    assertFalse(worker.explain("a").contains("blocks other jobs"));
    worker.create("b", KEY);
    assertHas("which blocks other jobs; if one of them sends the event", worker.explain("a"));
    assertHas("set hold_key: false on this job", worker.explain("a"));
    assertHas("holds the key and is waiting for the event \\\"paid\\\"", worker.explain("b"));
    assertHas("set hold_key: false on job \\\"a\\\"", worker.explain("b"));
  }
}
