package io.scheduleddb.web;

import static io.scheduleddb.web.HttpWorker.at;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import jakarta.json.JsonObject;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests the requests that hold retries, and what they report.
final class HeldRetryEndpointsTest {

  private final ParentWorker worker = new ParentWorker();
  private final HttpWorker http = worker.http();

  @BeforeEach
  void failOnce() {
    http.report(200, worker.start("a", ""), "fail", "{'retry_after':'10m'}");
  }

  @AfterEach
  void stop() {
    worker.close();
  }

  private void pause(boolean bulk, String fields) {
    worker.post(
        bulk ? "/jobs/bulk" : "/jobs/a/pause",
        "{" + fields + (bulk ? ",'action':'pause','ids':['a']}" : "}"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aPauseLetsRetriesContinueOnRequest(boolean bulk) {
    pause(bulk, "'hold_retries':false");
    http.advance(700);
    assertEquals(2, worker.take().getInt("attempt"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aPauseHoldsRetriesByDefault(boolean bulk) {
    pause(bulk, "'reason':'maintenance'");
    http.advance(700);
    assertTrue(http.isIdle());
    assertEquals("true 'job_paused'", at(http.get("/jobs/a"), "/retrying", "/waiting_for"));
    assertTrue(worker.explain("a").contains("attempt 2 is held until the job is resumed"));
    worker.post("/jobs/a/resume", "");
    assertEquals(2, worker.take().getInt("attempt"));
  }

  @Test
  void aHeldRetryIsNeverOverdue() {
    http.send(201, "POST", "/jobs", "{'id':'daily','interval':'24h','queue':'q','handler':'h'}");
    worker.post("/jobs/a/cancel", "");
    http.advance(86_400);
    http.report(200, worker.take(), "fail", "{'retry_after':'10m'}");
    worker.post("/jobs/daily/pause", "{'hold_retries':true}");
    http.advance(3 * 86_400);
    worker.post("/jobs/daily/resume", "");
    http.advance(300);
    assertFalse(
        http.get("/jobs/daily")
            .get("health")
            .toString()
            .matches(".*(failing|no_worker|blocked).*"));
    assertEquals(2, worker.take().getInt("attempt"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aFailureDuringThePauseReportsTheEndOfItsBackoff(boolean isRateLimited) {
    JsonObject lease = worker.start("b", "");
    worker.post("/jobs/b/pause", "{'hold_retries':true}");
    JsonObject result =
        http.report(
            200, lease, "fail", "{'retry_after':'1m','rate_limited':" + isRateLimited + "}");
    assertEquals(at(http.get("/jobs/b"), "/next_attempt_at"), at(result, "/next_attempt_at"));
    worker.post("/jobs/b/resume", "");
    assertEquals("", worker.payloads());
    http.advance(90);
    worker.take("b");
  }

  @Test
  void onlyAPauseHoldsRetries() {
    http.client()
        .expect(
            400,
            "POST",
            "/jobs/bulk",
            "{'action':'cancel','ids':['a'],'hold_retries':true}",
            "only with the action pause");
  }
}
