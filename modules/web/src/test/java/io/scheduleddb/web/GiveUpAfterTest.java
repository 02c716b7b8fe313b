package io.scheduleddb.web;

import static io.scheduleddb.web.GraphFixture.assertHas;
import static io.scheduleddb.web.HttpWorker.at;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import jakarta.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// `retry.give_up_after` keeps trying for that long after the first failure.
final class GiveUpAfterTest {
  private static final long HOUR = 3600;
  private static final String RETRY = ",'retry':{'give_up_after':'1h'}";

  private final ParentWorker worker = new ParentWorker();
  private final HttpWorker http = worker.http();

  @AfterEach
  void stop() {
    worker.close();
  }

  /// Fails every attempt as soon as it is due, and returns the seconds until the last one.
  private long failUntilTheEnd(JsonObject first) {
    Instant start = now();
    JsonObject lease = first;
    while (true) {
      JsonObject result = http.report(200, lease, "fail", "{}");
      if (!result.containsKey("next_attempt_at")) {
        return Duration.between(start, now()).toSeconds();
      }
      assertFalse(lease.getBoolean("last_attempt", false));
      lease = takeAt(result.getString("next_attempt_at"));
    }
  }

  private JsonObject takeAt(String time) {
    http.client()
        .server()
        .scheduler
        .advance(Duration.between(now(), Instant.parse(time)).plusMillis(5));
    return http.resume();
  }

  private Instant now() {
    return http.client().server().scheduler.now();
  }

  private JsonObject start(String fields, long lateSeconds) {
    worker.create("a", fields);
    http.advance(lateSeconds);
    return http.resume();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        RETRY,
        RETRY + ",'concurrency_key':'k'",
        ",'retry':{'give_up_after':'1h','initial_backoff':'25m','jitter':'none'}",
        ",'retry':{'give_up_after':'1h','max_backoff':'2m'}",
        ",'retry':{'give_up_after':'1h','max_age':'1d'}"
      })
  void aJobThatStartsLateGetsTheWholeTime(String fields) {
    assertEquals(HOUR - 1, failUntilTheEnd(start(fields, 2 * HOUR)));
    assertEquals("failed", worker.status("a"));
  }

  @Test
  void aLongFirstAttemptUsesNoneOfIt() {
    JsonObject lease = start(RETRY + ",'work_timeout':'3h','heartbeat_timeout':'3h'", 1);
    http.advance(2 * HOUR);
    assertEquals(HOUR - 1, failUntilTheEnd(lease));
  }

  @Test
  void aShutdownDoesNotStartIt() {
    http.report(200, start(RETRY, 1), "fail", "{'shutdown':true}");
    http.advance(2 * HOUR);
    assertEquals(HOUR - 1, failUntilTheEnd(http.resume()));
  }

  @Test
  void anEarlierMaxAgeApplies() {
    JsonObject lease = start(",'retry':{'give_up_after':'1h','max_age':'90m'}", HOUR);
    assertEquals(1799, (double) failUntilTheEnd(lease), 2);
  }

  @Test
  void aRedeliveryGetsTheWholeTimeAgain() {
    JsonObject first = start(RETRY, 1);
    failUntilTheEnd(first);
    http.advance(HOUR);
    http.send(202, "POST", "/executions/" + first.getString("execution_id") + "/redeliver", "{}");
    http.advance(1);
    assertEquals(HOUR - 1, failUntilTheEnd(http.resume()));
  }

  @Test
  void progressRestartsIt() {
    http.report(200, start(RETRY, 1), "fail", "{'step':'charge'}");
    http.advance(HOUR - 60);
    JsonObject lease = http.resume();
    http.report(200, lease, "step", "{'name':'charge'}");
    assertEquals(HOUR - 1, failUntilTheEnd(lease));
  }

  @Test
  void aSuspensionRestartsIt() {
    http.report(200, start(RETRY, 1), "fail", "{}");
    http.advance(1);
    worker.sleep(http.resume(), "2h");
    http.advance(2 * HOUR + 1);
    assertEquals(HOUR - 1, failUntilTheEnd(http.resume()));
  }

  @Test
  void retryingByHandDoesNotEndItEarly() {
    JsonObject lease = start(RETRY, 1);
    for (int i = 0; i < 20; i++) {
      http.report(200, lease, "fail", "{'retry_after':'1m'}");
      worker.post("/jobs/a/retry", "");
      http.advance(1);
      lease = http.resume();
    }
    assertEquals(HOUR - 21, failUntilTheEnd(lease));
  }

  private String summaryAfter(String method, String body) {
    http.send(200, method, "/jobs/a", body);
    return http.get("/jobs/a/next").getString("retry_summary");
  }

  @Test
  void itCanBeAddedToAJobThatWasRead() {
    worker.create("a", ",'concurrency_key':'k'");
    String job = http.get("/jobs/a").toString();
    String edited = job.replace("\"give_up_after\":\"PT24H\"", "'give_up_after':'9d'");
    assertHas("within 9 days", summaryAfter("PUT", edited));
    assertHas("within 9 days", summaryAfter("PUT", http.get("/jobs/a").toString()));
  }

  @Test
  void aPatchLeavesNoHiddenLimit() {
    worker.create("a", ",'retry':{'max_attempts':3}");
    assertHas("3 attempts", summaryAfter("PATCH", "{'retry':{'give_up_after':'1d'}}"));
    assertHas("1 day", summaryAfter("PATCH", "{'retry':{'max_attempts':null}}"));
    assertHas("1 day", summaryAfter("PATCH", "{'retry':{'initial_backoff':'1m'}}"));
    assertHas("5 attempts", summaryAfter("PATCH", "{'retry':{'give_up_after':null}}"));
  }

  @Test
  void aRequestedDelayThatDoesNotFitEndsTheExecution() {
    JsonObject lease = start(RETRY, 1);
    http.report(200, lease, "fail", "{'retry_after':'2h'}");
    assertHas("ends after retry.give_up_after", http.execution(lease).getString("reason"));
  }

  @Test
  void aPatchDerivesTheAttemptsAgain() {
    worker.create("a", RETRY + ",'concurrency_key':'k'");
    for (List<String> each :
        List.of(
            List.of("'give_up_after':'9d'", "within 9 days"),
            List.of("'max_age':'2d'", "within 2 days; max_age counts from the scheduled time"),
            List.of("'max_age':null", "within 9 days"),
            List.of("'give_up_after':null", "5 attempts over"))) {
      http.send(200, "PATCH", "/jobs/a", "{'retry':{" + each.getFirst() + "}}");
      assertHas(each.getLast(), http.get("/jobs/a/next").getString("retry_summary"));
    }
  }

  @Test
  void maxAgeExplainsWhyALateJobIsNotRetried() {
    JsonObject lease = start(",'retry':{'max_age':'1h'}", 2 * HOUR);
    http.report(200, lease, "fail", "{'retry_after':'1s'}");
    String end = at(http.execution(lease), "/outcome", "/reason");
    assertTrue(end.matches("'failed' .*max_age counts from the scheduled.*give_up_after.*"), end);
  }
}
