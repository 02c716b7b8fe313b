package io.scheduleddb.web;

import static io.scheduleddb.web.HttpWorker.at;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import jakarta.json.JsonObject;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests what an explicit pause does to a suspended execution and its children.
@Tag("extended")
final class PausedParentTest {
  private static final String CHILD = ",'queue':'q','handler':'h'";

  private final ParentWorker worker = new ParentWorker();
  private final HttpWorker http = worker.http();

  @AfterEach
  void stop() {
    worker.close();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 8})
  void aPauseHoldsAnExecutionThatSleepsOrHasJustWoken(int secondsBeforePause) {
    JsonObject lease = worker.start("job", "");
    worker.sleep(lease, "5s");
    http.advance(secondsBeforePause);

    worker.post("/jobs/job/pause", "");
    http.advance(10);
    assertEquals("", worker.payloads());
    assertEquals("'job_paused'", at(http.execution(lease), "/waiting_for"));

    worker.post("/jobs/job/resume", "");
    assertEquals("1 true", at(worker.take(), "/attempt", "/steps/0/done"));
  }

  @Test
  void aPauseHoldsOnlyTheChildrenThatHaveNotStarted() {
    JsonObject parent = worker.start("parent", "");
    worker.children(parent, CHILD, "started");
    worker.sleep(worker.take(), "3s");
    String queued = worker.children(parent, CHILD, "queued").getFirst();
    worker.children(parent, CHILD + ",'delay':'2s'", "delayed");
    String call =
        worker.children(parent, ",'delay':'2s','webhook_url':'http://a.test/'", "call").getFirst();

    worker.post("/jobs/parent/pause", "");
    worker.children(parent, CHILD, "added");
    worker.awaitChildren(parent);
    http.advance(5);

    worker.complete(worker.take("started"));
    assertEquals("pending", worker.status(call));
    assertTrue(worker.explain(queued).contains("its parent to be resumed"));
    worker.post("/jobs/parent/resume", "");
    assertEquals("'queued' 'delayed' 'added'", worker.payloads());
    assertEquals("completed", worker.status(call));
  }

  @Test
  void aGroupTimeoutStandsStillDuringAPause() {
    JsonObject parent = worker.start("parent", "");
    worker.children(parent, CHILD + ",'delay':'1h'", "late");
    http.report(200, parent, "suspend", "{'children':'g','timeout':'10s'}");
    http.advance(4);
    worker.post("/jobs/parent/pause", "");
    http.advance(30);
    worker.post("/jobs/parent/resume", "");

    http.advance(4);
    assertEquals("", worker.payloads());
    assertEquals("true", at(worker.take(), "/steps/0/timed_out"));
  }

  @Test
  void theChildrenOfAPausedParentThatFailsContinue() {
    JsonObject parent = worker.start("parent", "");
    worker.children(parent, CHILD, "child");
    worker.post("/jobs/parent/pause", "");
    worker.fail(parent);

    worker.take("child");
  }

  @Test
  void aTriggerDuringAPauseWaitsForASuspendedExecution() {
    JsonObject first = worker.start("job", "");
    worker.sleep(first, "1s");
    worker.post("/jobs/job/pause", "");

    assertTrue(worker.warning(202, "/jobs/job/trigger").contains("is suspended"));
    assertEquals("", worker.payloads());
    worker.post("/jobs/job/resume", "");
    JsonObject woken = worker.take();
    assertEquals(first.get("webhook_id"), woken.get("webhook_id"));
    worker.complete(woken);
    assertNotEquals(first.get("webhook_id"), worker.take().get("webhook_id"));
  }

  @Test
  void anExecutionThatIsTriggeredDuringAPauseIsNotHeld() {
    worker.sleep(worker.start("job", ",'overlap_policy':'allow'"), "1s");
    worker.post("/jobs/job/pause", "");

    assertTrue(worker.warning(202, "/jobs/job/trigger").contains("is suspended"));
    JsonObject triggered = worker.take();
    worker.children(triggered, CHILD, "child");
    worker.awaitChildren(triggered);
    worker.complete(worker.take("child"));
    assertEquals(triggered.get("webhook_id"), worker.take().get("webhook_id"));
  }

  @Test
  void anAutomaticPauseHoldsNoSleep() {
    http.send(
        201,
        "PUT",
        "/jobs/job",
        "{'interval':'5s','overlap_policy':'allow','pause_after_failures':1" + CHILD + "}");
    http.advance(4);
    JsonObject sleeper = worker.take();
    worker.sleep(sleeper, "8s");
    http.advance(4);
    worker.fail(worker.take());
    assertEquals("paused", worker.status("job"));

    http.advance(4);
    assertEquals(sleeper.get("webhook_id"), worker.take().get("webhook_id"));
  }
}
