package io.scheduleddb.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

/// `jobs retry`, the retrying state, and `deliveries`.
class RetryAndPauseCommandsTest extends CommandLineTest {
  private static final String RETRYING =
      """
      {"id":"a","type":"one_time","status":"in_progress","next_due":"2020-01-01T00:00:00Z",
       "retrying":true,"next_attempt_at":"2090-06-15T12:00:00Z","attempts_made":7,
       "attempts_limit":14}
      """;

  @Test
  void aListShowsTheNextAttemptOfARetryingJob() {
    responses.put("GET /jobs?retrying=true&limit=500", "{\"jobs\":[" + RETRYING + "]}");
    assertEquals(0, run("jobs", "list", "--retrying", "-o", "wide"), this::err);
    assertTrue(out().contains("in_progress (retrying 8/14)"), this::out);
    assertTrue(out().contains("2090-06-1"), this::out);
  }

  @Test
  void retriesJobsByIdOrByFilter() {
    responses.put("POST /jobs/a/retry", RETRYING);
    responses.put("POST /jobs/bulk?retrying=true", "{\"done\":2,\"refused\":0}");
    assertEquals(0, run("jobs", "retry", "a"), this::err);
    assertEquals(List.of("POST /jobs/a/retry {}"), requests);
    assertEquals(0, run("jobs", "retry", "--retrying"), this::err);
    assertEquals("2 jobs retried\n", out());
  }

  @Test
  void aTimedPauseByFilterTakesNotificationsOnlyOnRequest() {
    String jobs = "{\"jobs\":[{\"id\":\"a\"},{\"id\":\"notice-overflow\"}]}";
    responses.put("GET /jobs?status=pending&limit=500", jobs);
    responses.put("GET /jobs?label=notice%3Atrue&limit=500", jobs);
    responses.put("POST /jobs/a/pause", "{}");
    responses.put("POST /jobs/notice-overflow/pause", "{}");

    assertEquals(0, run("jobs", "pause", "--status=pending", "--until=1h"), this::err);
    assertEquals("job/a paused\n", out());

    assertEquals(0, run("jobs", "pause", "-l", "notice=true", "--until=1h"), this::err);
    assertTrue(out().contains("job/notice-overflow paused"), this::out);
  }

  @Test
  void aCancellationReportsTheAttemptsInFlight() {
    responses.put("POST /jobs/a/cancel", "{\"status\":\"cancelled\"}");
    responses.put("POST /jobs/b/cancel", "{\"status\":\"in_flight\"}");
    responses.put("POST /jobs/bulk?queue=q", "{\"done\":5,\"in_flight\":2}");
    assertEquals(0, run("jobs", "cancel", "a", "b"), this::err);
    assertEquals(
        """
        job/a cancelled
        job/b cancelled, but it has an attempt in flight, which may still complete
        """,
        out());
    assertEquals(0, run("jobs", "cancel", "--queue=q"), this::err);
    assertEquals(
        "5 jobs cancelled, but 2 have an attempt in flight, which may still complete\n", out());
  }

  @Test
  void aPauseOrResumeReportsItsDroppedTimes() {
    responses.put("POST /jobs/a/pause", "{\"dropped_times\":1}");
    responses.put("POST /jobs/a/resume", "{}");
    responses.put("POST /jobs/bulk?queue=q", "{\"done\":2,\"dropped_times\":1000}");
    assertEquals(0, run("jobs", "pause", "a", "--until=2h"), this::err);
    assertEquals("job/a paused\n", out());
    assertEquals("job/a: the pause drops 1 scheduled time\n", err());
    assertEquals(0, run("jobs", "resume", "a"), this::err);
    assertEquals("", err());
    assertEquals(0, run("jobs", "resume", "--queue=q"), this::err);
    assertTrue(err().matches("the pause drops at least 1,?000 scheduled times\n"), this::err);
  }

  @Test
  void aResumeSaysBeforehandWhatWillRun() {
    responses.put(
        "POST /jobs/bulk?dry_run=true", "{\"done\":1,\"catch_up_times\":1,\"dropped_times\":2}");
    responses.put("POST /jobs/a/resume", "{\"catch_up_times\":3}");
    assertEquals(0, run("jobs", "resume", "a", "--dry-run"), this::err);
    assertEquals("1 job would be resumed\n", out());
    assertEquals(
        "the resume would run 1 scheduled time\nthe pause would drop 2 scheduled times\n", err());
    assertEquals(0, run("jobs", "resume", "a"), this::err);
    assertEquals("job/a: the resume runs 3 scheduled times\n", err());
  }

  @Test
  void aPauseOrResumeSendsItsMisfirePolicyByIdAndByFilter() {
    responses.put("POST /jobs/a/pause", "{}");
    responses.put("POST /jobs/a/resume", "{}");
    responses.put("POST /jobs/bulk?queue=q", "{\"done\":2}");
    for (String action : List.of("pause", "resume")) {
      for (String selection : List.of("a", "--queue=q")) {
        assertEquals(0, run("jobs", action, selection, "--misfire-policy=skip"), this::err);
        assertTrue(requests.getLast().contains("\"misfire_policy\":\"skip\""), requests::toString);
      }
    }
  }

  @Test
  void aPauseAsksOlderNodesToHoldRetries() {
    responses.put("POST /jobs/a/pause", "{}");
    assertEquals(0, run("jobs", "pause", "a"), this::err);
    assertEquals(List.of("POST /jobs/a/pause {\"hold_retries\":true}"), requests);
  }

  @Test
  void pausesAndResumesDeliveries() {
    responses.put(
        "POST /deliveries/pause",
        "{\"paused\":true,\"paused_at\":\"2026-06-15T12:00:00Z\",\"reason\":\"a\\u001bb\"}");
    responses.put("POST /deliveries/resume", "{\"paused\":false}");
    assertEquals(0, run("deliveries", "pause", "--reason", "why"), this::err);
    assertEquals("POST /deliveries/pause {\"reason\":\"why\"}", requests.getLast());
    assertTrue(out().matches("deliveries paused since 2026-06-1.*: a b\n"), this::out);
    assertEquals(0, run("deliveries", "resume"), this::err);
    assertEquals("deliveries active\n", out());
  }
}
