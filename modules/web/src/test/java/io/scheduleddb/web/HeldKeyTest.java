package io.scheduleddb.web;

import static io.scheduleddb.web.HttpWorker.at;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import jakarta.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests `hold_key`, and the lending of keys to descendants.
@Tag("extended")
final class HeldKeyTest {
  private static final String KEY = ",'concurrency_key':'k'";
  private static final String HOLD = KEY + ",'hold_key':true";
  private static final String CHILD = ",'queue':'q','handler':'h'";

  private final ParentWorker worker = new ParentWorker();
  private final HttpWorker http = worker.http();

  @AfterEach
  void stop() {
    worker.close();
  }

  @Test
  void aLeaseNamesItsKeyAndOnlyAWorkersJobCanChooseToHoldIt() {
    assertEquals("'k' 5", at(worker.start("a", KEY), "/concurrency_key", "/priority"));
    worker.start("b", ",'concurrency_key':'b','hold_key':false");
    assertEquals("false", at(http.get("/jobs/b"), "/hold_key"));
    http.send(
        400, "POST", "/jobs", "{'delay':'1s','webhook_url':'http://a.test/','hold_key':true}");
  }

  @Test
  void holdingAKeyWithoutALimitWarns() {
    assertEquals(List.of(), warnings(HOLD));
    http.send(201, "PUT", "/queues/q", "{'order':'fair'}");
    assertEquals(List.of(), warnings(KEY));
    assertTrue(warnings(HOLD).getFirst().contains("hold_key has no effect, because queue q"));
    http.send(200, "PUT", "/queues/q", "{'order':'fair','key_concurrency':1}");
    assertEquals(List.of(), warnings(HOLD));
  }

  private List<String> warnings(String fields) {
    String job = "{'delay':'1h'" + CHILD + fields + "}";
    return http.client().expect(201, "POST", "/jobs", job).headers().allValues("Warning");
  }

  @Test
  void aSleepKeepsTheKey() {
    worker.sleep(worker.start("first", HOLD), "10s");
    worker.create("second", KEY);
    assertEquals("", worker.payloads());
    assertTrue(worker.explain("second").contains("holds the key and is sleeping until"));

    http.advance(10);
    worker.complete(worker.take("first"));
    worker.take("second");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{}",
        "{'order':'fair','key_concurrency':1}",
        "{'strict_priority':true}",
        "{'key_rate':{'starts':2,'per':'1s'}}"
      })
  void descendantsBorrowTheKeyOneAtATimeAheadOfOtherJobs(String settings) {
    http.send(201, "PUT", "/queues/q", settings);
    JsonObject parent = worker.start("parent", HOLD);
    worker.create("other", KEY + ",'priority':9");
    worker.children(parent, CHILD + HOLD, "a");
    worker.children(parent, CHILD + KEY, "b");
    assertEquals("", worker.payloads(), "the parent has a lease");
    worker.awaitChildren(parent);

    JsonObject a = worker.take("a");
    worker.children(a, CHILD + KEY, "grandchild");
    worker.awaitChildren(a);
    for (String next : List.of("grandchild", "a", "b", "parent", "other")) {
      worker.complete(worker.take(next));
    }
  }

  @Test
  void aGrandchildBorrowsTheKeyThroughAChildThatLacksIt() {
    JsonObject parent = worker.start("parent", HOLD);
    worker.create("other", KEY);
    worker.children(parent, CHILD, "child");
    worker.awaitChildren(parent);
    JsonObject child = worker.take("child");
    worker.children(child, CHILD + KEY, "grandchild");
    worker.awaitChildren(child);

    for (String next : List.of("grandchild", "child", "parent", "other")) {
      worker.complete(worker.take(next));
    }
  }

  @Test
  void aLenderThatWakesWaitsForItsRunningBorrowerButNotForTheNext() {
    JsonObject parent = worker.start("parent", HOLD);
    worker.children(parent, CHILD + KEY, "a", "b");
    worker.sleep(parent, "5s");
    JsonObject a = worker.take("a");
    http.advance(5);
    assertEquals("", worker.payloads());

    worker.complete(a);
    worker.complete(worker.take("parent"));
    worker.take("b");
  }

  @Test
  void aLenderThatWakesTakesTheKeyBackFromABorrowerWithoutAWorker() {
    JsonObject parent = worker.start("parent", HOLD);
    worker.children(parent, ",'queue':'q','handler':'absent'" + KEY, "a");
    worker.sleep(parent, "5s");
    http.advance(5);

    worker.take("parent");
  }

  @Test
  void eachLenderKeepsItsShareOfALargerLimit() {
    http.send(201, "PUT", "/queues/q", "{'key_concurrency':2}");
    JsonObject first = worker.start("first", HOLD);
    JsonObject second = worker.start("second", HOLD);
    worker.create("other", KEY);
    worker.children(first, CHILD + KEY, "a", "b");
    worker.awaitChildren(first);
    worker.sleep(second, "1h");

    for (String next : List.of("a", "b", "first", "other")) {
      worker.complete(worker.take(next));
    }
  }

  @Test
  void aDescendantThatOutlastsItsLenderBorrowsFromTheNextAncestor() {
    JsonObject parent = worker.start("parent", HOLD);
    worker.children(parent, CHILD + HOLD, "child");
    worker.sleep(parent, "1h");
    JsonObject child = worker.take("child");
    worker.children(child, CHILD + KEY, "grandchild");
    http.advance(1);
    worker.complete(child);

    worker.take("grandchild");
  }

  @Test
  void childrenThatAlreadyWaitBorrowAKeyThatTheirParentBeginsToHold() {
    JsonObject parent = worker.start("parent", KEY);
    worker.children(parent, CHILD + KEY, "child");
    http.advance(1);
    http.send(200, "PATCH", "/jobs/parent", "{'hold_key':true}");
    worker.awaitChildren(parent);

    worker.take("child");
  }

  @Test
  void cancellingALenderFreesTheKeyWhenItsBorrowerHasStopped() {
    JsonObject parent = worker.start("parent", HOLD);
    worker.create("other", KEY);
    worker.children(parent, CHILD + KEY, "child");
    worker.awaitChildren(parent);
    JsonObject child = worker.take("child");
    worker.post("/jobs/parent/cancel", "");
    assertEquals("", worker.payloads());

    worker.fail(child);
    worker.take("other");
  }

  @Test
  void aPauseLeavesTheKeyWithAnExecutionThatWasReleasedBetweenSteps() {
    JsonObject first = worker.start("first", HOLD);
    worker.create("second", KEY);
    http.report(200, first, "step", "{'name':'read'}");
    worker.post("/jobs/first/pause", "");
    http.report(200, first, "release", "");
    assertEquals("", worker.payloads());

    worker.post("/jobs/first/resume", "");
    worker.take("first");
  }
}
