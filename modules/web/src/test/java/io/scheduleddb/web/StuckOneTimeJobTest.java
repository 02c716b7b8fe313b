package io.scheduleddb.web;

import static io.scheduleddb.web.HttpWorker.at;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import jakarta.json.JsonObject;
import java.util.Collections;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A one-time job that fails or has no worker for an hour is reported with only `on_failure` set.
class StuckOneTimeJobTest extends HealthFixture {
  private static final String NOW = "'delay':'0s'";
  private static final String SETTINGS = "{" + RULE.substring(1) + "}";
  private static final String LONG_LEASE = WatchedSchedule.LONG_LEASE;

  private void enqueue(int count, String fields) {
    String jobs = String.join(",", Collections.nCopies(count, "{" + NOW + fields + "}"));
    http.send(200, "POST", "/jobs/batch", "[" + jobs + "]");
  }

  private void expectText(String event, String part) {
    String text = expect(event).getFirst().getString("text");
    assertTrue(text.contains(part), text);
  }

  @ParameterizedTest
  @ValueSource(strings = {"/queues/q", "/namespaces/default"})
  void aMissingWorkerIsReportedOnceAfterAnHour(String owner) {
    http.send(201, "PUT", owner, SETTINGS);
    create("a", "'delay':'3h'" + WORKER);
    minutes(239);
    expect();
    minutes(2);
    expectText("overdue a", "is waiting for a worker with the handler \"h\"");
    hours(72);
    expect();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 20_000})
  void aJobsOwnRuleIsFoundBehindABacklogWithoutOne(int payloadLength) {
    enqueue(120, WORKER);
    create("a", NOW + WORKER + RULE + ",'payload':'" + "x".repeat(payloadLength) + "'");
    minutes(61);
    expect("overdue a");
  }

  @Test
  void failingAttemptsAreReportedAfterAnHour() {
    respond("a", 503);
    create("a", NOW + WEBHOOK + RULE + ",'retry':{'max_attempts':30,'max_backoff':'12h'}");
    minutes(58);
    expect();
    minutes(4);
    expectText("overdue a", "the last error was: HTTP 503");
    hours(6);
    expect();
  }

  @Test
  void aBacklogGivesAtMostOneDigestAnHourAndOnlyIfItHasGrown() {
    http.send(201, "PUT", "/queues/q", SETTINGS);
    create("a", NOW + WORKER);
    enqueue(119, WORKER);
    minutes(10);
    create("later", NOW + WORKER);
    minutes(105);
    assertEquals("120", at(expect("digest a").getFirst(), "/count"));
    hours(48);
    assertEquals("121", at(expect("digest a").getFirst(), "/count"));
  }

  @Test
  void aMisspelledHandlerIsFoundBehindTheBacklogOfABusyWorker() {
    http.send(201, "PUT", "/queues/q", SETTINGS);
    enqueue(120, WORKER + LONG_LEASE);
    create("a", NOW + ",'queue':'q','handler':'misspelled'");
    JsonObject lease = http.poll(",'max':1").getFirst();
    hours(5);
    expect("overdue a");

    worker.complete(lease);
    minutes(55);
    expect();
    minutes(10);
    assertEquals("120", at(received().getFirst(), "/count"));
  }

  @Test
  void aPausedQueueIsQuietUntilAnHourAfterItsResume() {
    http.send(201, "PUT", "/queues/q", "{'paused':true" + RULE + "}");
    create("a", NOW + WORKER);
    hours(72);
    worker.post("/queues/q/resume", "");
    minutes(58);
    expect();
    minutes(3);
    expect("overdue a");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"'concurrency':1", "'rate':{'starts':1,'per':'12h'}", "'key_concurrency':1"})
  void aBacklogBehindALimitOrAKeyIsIntended(String limit) {
    http.send(201, "PUT", "/queues/q", "{" + limit + RULE + "}");
    String key = limit.contains("key") ? ",'concurrency_key':'k'" : "";
    enqueue(1, WORKER + LONG_LEASE + key);
    worker.take();
    enqueue(3, ",'queue':'q','handler':'other'" + key);
    enqueue(3, ",'queue':'q'" + WEBHOOK + key);
    hours(10);
    expect();
  }

  @Test
  void aSleepAPausedJobAndNoneAreQuiet() {
    worker.sleep(worker.start("sleeps", RULE), "30d");
    create("paused", "'delay':'1m'" + WORKER + RULE);
    worker.post("/jobs/paused/pause", "");
    http.send(201, "PUT", "/queues/off", "{'on_failure':{'overdue_after':'none'}}");
    create("off", NOW + ",'queue':'off','handler':'h'" + RULE);
    hours(72);
    expect();
  }

  @Test
  void aNotificationThatKeepsFailingIsNotReported() {
    http.send(201, "PUT", "/namespaces/default", SETTINGS);
    scheduler.receiver.respondAt("https://down.example.com/", 503);
    create("a", NOW + WEBHOOK + ",'on_success':{'url':'https://down.example.com/'}");
    hours(5);
    expect();
  }

  @Test
  void aChildIsReportedItselfUnlessItsScheduleIs() {
    http.send(201, "PUT", "/queues/q", SETTINGS);
    create("a", NIGHTLY + WORKER);
    hours(1);
    JsonObject schedule = worker.take();
    worker.children(schedule, ",'queue':'q','handler':'missing'", "1");
    worker.awaitChildren(schedule);
    hours(3);
    expect("overdue a");

    JsonObject parent = worker.start("parent", "");
    String child = worker.children(parent, ",'queue':'q','handler':'missing'", "1").getFirst();
    worker.awaitChildren(parent);
    hours(3);
    expectText("overdue " + child, "child \"1\" of parent");
  }
}
