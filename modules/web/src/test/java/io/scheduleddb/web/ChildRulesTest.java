package io.scheduleddb.web;

import static io.scheduleddb.web.HttpWorker.at;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import jakarta.json.JsonObject;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests what children inherit, and what a cancellation or a restart of their parent does to them.
@Tag("extended")
final class ChildRulesTest {
  private static final String CHILD = ",'queue':'q','handler':'h'";
  private static final String LIMITED = "{'rate_limited':true,'retry_after':'30s'%s}";

  private final ParentWorker worker = new ParentWorker();
  private final HttpWorker http = worker.http();

  @AfterEach
  void stop() {
    worker.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "{'order':'fair'} | 9 't'",
        "{'order':'fair','key_concurrency':2} | 9 't'",
        "{'order':'fair','key_concurrency':2,'key_backoff':'hold'} | 9 -",
        "{} | 9 -"
      })
  void aChildInheritsThePriorityAndAKeyThatKeepsNoOrder(String queue, String expected) {
    http.send(201, "PUT", "/queues/q", queue);
    JsonObject parent = worker.start("parent", ",'priority':9,'concurrency_key':'t'");

    worker.children(parent, CHILD, "heir");
    assertEquals(expected, at(worker.take(), "/priority", "/concurrency_key"));
    worker.children(parent, CHILD + ",'priority':5,'concurrency_key':'u'", "own");
    assertEquals("5 'u'", at(worker.take(), "/priority", "/concurrency_key"));
  }

  @Test
  void aRateLimitHoldsOnlyItsKeyInAFairQueue() {
    http.send(201, "PUT", "/queues/q", "{'order':'fair'}");
    http.report(200, worker.start("a", ",'concurrency_key':'a'"), "fail", LIMITED.formatted(""));
    worker.create("a2", ",'concurrency_key':'a'");

    worker.start("b", ",'concurrency_key':'b'");
    assertTrue(worker.explain("a2").contains("has throttled"));
    http.advance(30);
    assertEquals(2, worker.poll().size());
  }

  @Test
  void aRateLimitCanHoldAWholeFairQueue() {
    http.send(201, "PUT", "/queues/q", "{'order':'fair'}");
    JsonObject lease = worker.start("a", ",'concurrency_key':'a'");
    http.report(400, lease, "fail", "{'whole_queue':true}");
    http.report(200, lease, "fail", LIMITED.formatted(",'whole_queue':true"));
    worker.create("b", ",'concurrency_key':'b'");

    assertEquals("", worker.payloads());
  }

  @ParameterizedTest
  @ValueSource(strings = {"rate", "key_rate"})
  void anExplanationNamesTheRateThatDelaysAWakeUp(String rate) {
    http.send(201, "PUT", "/queues/q", "{'" + rate + "':{'starts':1,'per':'1d'}}");
    worker.sleep(worker.start("a", ",'concurrency_key':'a'"), "1s");

    assertEquals("", worker.payloads());
    assertTrue(worker.explain("a").contains("each wake-up counts toward the " + rate));
  }

  @Test
  void theChildrenOfAParentAreCancelledDuringADeliveryPause() {
    JsonObject parent = worker.start("parent", "");
    List<String> ids =
        worker.children(
            parent, CHILD, IntStream.range(0, 140).mapToObj(i -> "k" + i).toArray(String[]::new));
    worker.awaitChildren(parent);
    worker.post("/deliveries/pause", "");
    worker.post("/jobs/parent/cancel", "");
    http.advance(1);

    assertEquals("cancelled", worker.status(ids.getLast()));
  }

  @Test
  void theChildrenOfARunningParentAreCancelledBeforeItStops() {
    JsonObject parent = worker.start("parent", "");
    String child = worker.children(parent, CHILD, "a").getFirst();
    worker.post("/jobs/parent/cancel", "");

    assertEquals("", worker.payloads());
    worker.complete(parent);
    assertEquals("cancelled", worker.status(child));
  }

  @Test
  void aCancellationReachesTheGrandchildrenFromBeforeARestart() {
    JsonObject parent = worker.start("parent", "");
    String childId = worker.children(parent, CHILD, "child").getFirst();
    JsonObject child = worker.take();
    String grandchild = worker.children(child, CHILD + ",'delay':'1h'", "late").getFirst();
    worker.complete(child);
    http.send(204, "DELETE", "/jobs/" + childId, "");
    worker.complete(parent);
    http.send(202, "POST", HttpWorker.path(parent) + "/redeliver", "{'restart':true}");
    http.advance(1);

    worker.post("/jobs/parent/cancel", "");

    assertEquals("cancelled", worker.status(grandchild));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aBulkRedeliveryLeavesOutTheDescendantsThatARestartHasReplaced(boolean isParentGone) {
    JsonObject parent = worker.start("parent", "");
    worker.children(parent, CHILD, "child");
    JsonObject child = worker.take();
    worker.children(child, CHILD, "grandchild");
    worker.fail(worker.take());
    worker.fail(child);
    worker.fail(parent);
    assertEquals(
        "3",
        at(
            http.send(200, "POST", "/executions/redeliver?status=failed&dry_run=true", ""),
            "/taken"));

    http.send(202, "POST", HttpWorker.path(parent) + "/redeliver", "{'restart':true}");
    worker.complete(worker.take("parent"));
    if (isParentGone) {
      http.send(204, "DELETE", "/jobs/parent", "");
      http.advance(120);
    }

    assertEquals(
        "0 2",
        at(
            http.send(202, "POST", "/executions/redeliver?status=failed", ""),
            "/taken",
            "/completed_since"));
  }

  @Test
  void aRedeliveryWarnsOfDependentsThatItNoLongerReaches() {
    JsonObject first = worker.start("first", "");
    http.send(201, "PUT", "/jobs/next", "{'after':['first']" + CHILD + "}");
    worker.fail(first);
    http.send(200, "PUT", "/jobs/first", "{'cron_expression':'0 0 1 1 *'" + CHILD + "}");

    assertTrue(worker.warning(202, HttpWorker.path(first) + "/redeliver").contains("such as next"));
  }

  @Test
  void aJobThatIsDeletedAndCreatedInOneMillisecondGetsAnotherTime() {
    String job = "{'id':'a','delay':'0s'" + CHILD + "}";
    JsonObject first = http.send(201, "POST", "/jobs", job);
    http.send(204, "DELETE", "/jobs/a", "");

    assertNotEquals(first.get("timestamp"), http.send(201, "POST", "/jobs", job).get("timestamp"));
    http.advance(0);
    assertEquals(1, http.poll("").size());
  }

  @Test
  void aRefusalInABulkActionHasACode() {
    worker.complete(worker.start("done", ""));

    JsonObject result = http.send(200, "POST", "/jobs/bulk", "{'action':'cancel','ids':['done']}");

    assertEquals("'job_finished'", at(result, "/refusals/0/code"));
  }
}
