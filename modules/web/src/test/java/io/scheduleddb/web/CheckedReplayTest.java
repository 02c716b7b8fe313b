package io.scheduleddb.web;

import static io.scheduleddb.web.HttpWorker.at;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.api.step.StepLimits;
import jakarta.json.JsonObject;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Marks, repeated waits for an event, and failed steps that aren't reached again.
class CheckedReplayTest {

  private final ParentWorker parent = new ParentWorker();
  private final HttpWorker worker = parent.http();

  @AfterEach
  void stop() {
    parent.close();
  }

  private JsonObject start() {
    return parent.start("p", ",'retry':{'max_attempts':4}");
  }

  private JsonObject retry(JsonObject lease, String step) {
    worker.report(200, lease, "fail", "{'step':'" + step + "'}");
    worker.advance(600);
    return worker.resume();
  }

  private static String waitForOk(int use) {
    return "{'waits':[{'event':'ok','timeout':'1m','use':%d}]}".formatted(use);
  }

  @Test
  void marksAreASetThatLastsUntilARestart() {
    JsonObject lease = start();
    assertEquals("[]", at(lease, "/marks"));
    worker.report(200, lease, "wait", "{'marks':[' a',' a']}");
    lease = retry(lease, "");
    assertEquals("[' a']", at(lease, "/marks"));
    worker.report(200, lease, "step", "{'name':'s','marks':[' a','b']}");
    worker.report(200, lease, "suspend", "{'waits':[],'delay':'0s','marks':['~']}");
    parent.fail(parent.take());
    worker.send(202, "POST", HttpWorker.path(lease) + "/redeliver", "");
    lease = parent.take();
    assertEquals("[' a','b','~'] 1", at(lease, "/marks", "/last_order"));

    parent.fail(lease);
    worker.send(202, "POST", HttpWorker.path(lease) + "/redeliver", "{'restart':true}");
    assertEquals("[]", at(parent.take(), "/marks"));
  }

  @Test
  void aWakeUpStoresItsMarksUnlessALaterLeaseHasBegun() {
    JsonObject lease = start();
    worker.report(200, lease, "suspend", waitForOk(1));
    worker.report(200, lease, "suspend", "{'waits':[],'delay':'0s','marks':['late']}");
    JsonObject next = parent.take();
    worker.report(409, lease, "suspend", "{'waits':[],'delay':'0s','marks':['stale']}");
    assertEquals("['late']", at(retry(next, ""), "/marks"));
  }

  @Test
  void aRejectedReportStoresNeitherItsMarksNorItsStep() {
    JsonObject lease = start();
    String many =
        IntStream.range(1, StepLimits.MAX_MARKS)
            .mapToObj(i -> "'" + i + "'")
            .collect(Collectors.joining(","));
    worker.report(200, lease, "step", "{'name':'s','marks':[" + many + "]}");
    worker.report(409, lease, "suspend", "{'name':'s','delay':'1s','marks':['a']}");
    worker.report(413, lease, "step", "{'name':'t','marks':['a','b']}");
    for (String mark : List.of("", "é", "a".repeat(65))) {
      worker.report(400, lease, "wait", "{'marks':['" + mark + "']}");
    }
    lease = retry(lease, "");
    assertEquals(StepLimits.MAX_MARKS - 1, lease.getJsonArray("marks").size());
    assertEquals("s=1", HttpWorker.orders(lease));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 5})
  void anEventEndsTheWaitThatFollowsItsTimeouts(int timeouts) {
    JsonObject lease = start();
    for (int use = 1; use <= timeouts; use++) {
      worker.report(200, lease, "suspend", waitForOk(use));
      worker.advance(61);
      lease = worker.resume();
      worker.report(200, lease, "step", "{'name':'remind','use':" + use + "}");
      worker.send(409, "POST", "/jobs/p/events", "{'name':'ok','value':0}");
    }
    worker.report(200, lease, "suspend", waitForOk(timeouts + 1));
    worker.send(200, "POST", "/jobs/p/events", "{'name':'ok','value':1}");

    assertEquals(
        "false 1",
        at(
            worker.send(200, "POST", "/jobs/p/events", "{'name':'ok','value':2}"),
            "/applied",
            "/value"));
    lease = parent.take();
    assertEquals(
        "true - 1",
        at(lease, "/steps/0/timed_out", "/steps/0/result", "/steps/" + 2 * timeouts + "/result"));
    worker.report(409, lease, "suspend", waitForOk(timeouts + 2));
  }

  @Test
  void aWaitForAnEventIsNotRepeatedBeforeItsTimeout() {
    JsonObject lease = start();
    worker.report(409, lease, "wait", waitForOk(2));
    worker.report(200, lease, "wait", waitForOk(1));
    worker.report(409, lease, "wait", waitForOk(2));
  }

  @Test
  void aCompletionNamesTheFailedStepThatItDidNotReach() {
    JsonObject lease = start();
    worker.report(200, lease, "step", "{'name':'send'}");
    lease = retry(retry(lease, "send"), "report");
    assertEquals("'send'", at(lease, "/failed_step"));
    worker.report(200, lease, "step", "{'name':'report'}");
    parent.complete(lease);
    assertEquals(
        "'send' -",
        at(worker.execution(lease), "/attempts/2/unreached_step", "/attempts/2/failed_step"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aFailedStepIsReachedByAResultOrACaughtFailure(boolean isCaught) {
    JsonObject lease = retry(start(), "send");
    worker.report(200, lease, "step", "{'name':'send','use':2,'failure':" + isCaught + "}");
    parent.complete(lease);
    assertEquals(
        "2 -", at(worker.execution(lease), "/attempts/1/attempt", "/attempts/1/unreached_step"));
  }

  @Test
  void aRestartForgetsTheFailedStep() {
    JsonObject lease = start();
    worker.report(200, lease, "step", "{'name':'a'}");
    worker.report(200, lease, "fail", "{'step':'b','final':true}");
    worker.send(202, "POST", HttpWorker.path(lease) + "/redeliver", "{'restart':true}");
    assertEquals("2 -", at(parent.take(), "/attempt", "/failed_step"));
  }
}
