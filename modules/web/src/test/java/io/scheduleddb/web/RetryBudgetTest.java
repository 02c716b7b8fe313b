package io.scheduleddb.web;

import static io.scheduleddb.web.HttpWorker.at;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import jakarta.json.JsonObject;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Which steps and waits reset the retry budget.
class RetryBudgetTest {
  private static final String TWO_ATTEMPTS =
      ",'retry':{'max_attempts':2,'initial_backoff':'10s','multiplier':10,'jitter':'none'}";

  private final ParentWorker parent = new ParentWorker();
  private final HttpWorker worker = parent.http();

  @AfterEach
  void stop() {
    parent.close();
  }

  private JsonObject start() {
    return parent.start("p", TWO_ATTEMPTS + ",'work_timeout':'30s'");
  }

  /// Fails a lease, and returns the next one. The delay must not have grown.
  private JsonObject retry(JsonObject lease, String step) {
    assertEquals("-", at(worker.report(200, lease, "fail", "{'step':'" + step + "'}"), "/outcome"));
    worker.advance(11);
    return worker.resume();
  }

  private JsonObject afterCrash() {
    var _ = start();
    worker.advance(60);
    return worker.resume();
  }

  private boolean resets(JsonObject lease, String step) {
    return worker
        .report(200, lease, "step", "{'name':'" + step + "','after':0}")
        .getBoolean("budget_reset");
  }

  private JsonObject afterSuspension(JsonObject lease, String body) {
    worker.report(200, lease, "suspend", body);
    worker.advance(2);
    return worker.resume();
  }

  private void assertFinal(JsonObject lease) {
    assertEquals("'failed'", at(worker.report(200, lease, "fail", ""), "/outcome"));
  }

  @Test
  void aJobThatFailsOnceInEachOf30StepsKeepsItsFirstBackoff() {
    JsonObject lease = start();
    for (int i = 0; i < 30; i++) {
      lease = retry(lease, "line\\n" + i);
      assertEquals("1 true", at(lease, "/failures", "/last_attempt"));
      assertTrue(resets(lease, "line\\n" + i));
    }
    parent.complete(lease);
    assertEquals("completed", parent.status("p"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"charge", ""})
  void aStepThatHandlesAnErrorIsNoProgress(String failedStep) {
    JsonObject lease = retry(start(), failedStep);
    assertFalse(resets(lease, "release"));
    assertFinal(lease);
  }

  @Test
  void theFailedStepIsProgressEvenAfterAnotherFailedTry() {
    JsonObject lease = retry(start(), "charge");
    worker.report(200, lease, "step", "{'name':'charge','failure':true}");
    worker.report(200, lease, "step", "{'name':'charge','use':2}");
    assertEquals("3 1", at(retry(lease, "ship"), "/attempt", "/failures"));
  }

  @Test
  void theUndoAfterAFinalFailureHasItsOwnRetries() {
    JsonObject lease = retry(start(), "charge");
    worker.report(200, lease, "step", "{'name':'charge','failure':true,'after':0}");

    assertTrue(resets(lease, "charge (failed)"));
    lease = retry(lease, "release");
    assertFalse(resets(lease, "charge (failed)"));
    assertFinal(lease);
  }

  @Test
  void anyNewStepIsProgressAfterACrash() {
    JsonObject lease = afterCrash();
    assertTrue(resets(lease, "any"));
    assertEquals("3 1", at(retry(lease, ""), "/attempt", "/failures"));
  }

  @Test
  void aStepThatHandlesAnErrorIsNoProgressAfterACrash() {
    JsonObject lease = afterCrash();
    worker.report(200, lease, "step", "{'name':'charge','failure':true,'after':0}");
    assertFalse(resets(lease, "release"));
    assertFinal(lease);
  }

  @Test
  void anEndedWaitIsProgress() {
    JsonObject lease =
        afterSuspension(retry(start(), ""), "{'waits':[{'name':'nap','delay':'1s'}]}");
    assertEquals("2 0 -", at(lease, "/attempt", "/failures", "/last_attempt"));
    assertFinal(retry(lease, ""));
  }

  @Test
  void aSingleWaitIsProgressForAWorkerThatNamesItsFailedStep() {
    JsonObject lease = afterSuspension(retry(start(), "a"), "{'name':'nap','delay':'1s'}");
    assertEquals("0", at(lease, "/failures"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aWorkerOfRelease12HasAFixedBudget(boolean hasCrashed) {
    JsonObject lease = hasCrashed ? afterCrash() : retry(start(), "");
    worker.report(200, lease, "step", "{'name':'a'}");
    lease = afterSuspension(lease, "{'name':'nap','delay':'1s'}");
    assertEquals("1 true", at(lease, "/failures", "/last_attempt"));
    assertFinal(lease);
  }

  @Test
  void aRepeatedStepAStoredFailureASnoozeAndAnUnawaitedEventAreNoProgress() {
    JsonObject lease = start();
    assertFalse(resets(lease, "a"));
    lease = retry(lease, "a");
    assertFalse(resets(lease, "a"));
    worker.report(200, lease, "step", "{'name':'a','use':2,'failure':true}");
    worker.send(200, "POST", "/jobs/p/events", "{'name':'e'}");
    assertFinal(afterSuspension(lease, "{'delay':'1s'}"));
  }
}
