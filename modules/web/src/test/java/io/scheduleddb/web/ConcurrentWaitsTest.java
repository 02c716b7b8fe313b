package io.scheduleddb.web;

import static io.scheduleddb.web.HttpWorker.at;
import static io.scheduleddb.web.HttpWorker.orders;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import jakarta.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests the order of steps, several waits at once, numbered names and the retry budget.
@Tag("extended")
final class ConcurrentWaitsTest {
  private final HttpWorker worker = new HttpWorker(KeyedClient.administrator());

  @AfterEach
  void stop() {
    worker.client().close();
  }

  private JsonObject start(String fields) {
    worker.create("p", fields);
    return worker.resume();
  }

  private void createChild(JsonObject parent, String group, String delay) {
    worker.report(
        200,
        parent,
        "children",
        "{'name':'%s','jobs':[{'key':'k','queue':'q','handler':'h','delay':'%s'}]}"
            .formatted(group, delay));
  }

  private String steps(JsonObject lease, String... pointers) {
    return at(worker.get(HttpWorker.path(lease) + "/steps"), pointers);
  }

  @Test
  void eachWaitEndsAtItsOwnDeadlineEvenWhileNoWorkerTakesTheExecution() {
    JsonObject first = start("");
    createChild(first, "offer", "60s");
    worker.report(
        200,
        first,
        "suspend",
        "{'waits':[{'name':'long','delay':'1h'},{'children':'offer','timeout':'20s'},{'name':'short','delay':'10s'}]}");
    assertEquals("'children'", at(worker.execution(first), "/waiting_for"));
    worker.advance(9);
    assertTrue(worker.isIdle());

    worker.advance(70);

    JsonObject second = worker.resume();
    assertEquals("offer=2 long=- short=1", orders(second));
    assertEquals("2 true", at(second, "/last_order", "/steps/0/timed_out"));
    assertTrue(worker.isIdle(), "the timeout has cancelled the child");
  }

  @Test
  void onlyTheLeaseThatSuspendedAnExecutionCanWakeItAndItsWaitsStayOpen() {
    String sleep = "{'waits':[{'name':'s','delay':'60s'}]";
    JsonObject first = start("");
    worker.report(200, first, "suspend", sleep + "}");
    worker.report(200, first, "suspend", sleep + "}");
    worker.advance(30);
    assertTrue(worker.isIdle());

    worker.send(200, "POST", "/jobs/p/pause", "");
    worker.report(200, first, "suspend", sleep + ",'delay':'0s'}");
    assertTrue(worker.isIdle(), "the pause holds it");
    worker.send(200, "POST", "/jobs/p/resume", "");
    JsonObject second = worker.resume();
    assertEquals("1 s=-", at(second, "/attempt") + " " + orders(second));

    worker.report(200, second, "suspend", sleep + "}");
    worker.report(409, first, "suspend", sleep + ",'delay':'0s'}");
    assertTrue(worker.isIdle());
    worker.advance(31);
    assertEquals("s=1", orders(worker.resume()));
  }

  @Test
  void aStepLearnsOfTheWaitsThatEndedBeforeIt() {
    JsonObject lease = start("");
    assertEquals("0", at(lease, "/last_order"));
    assertEquals(
        "[] 3000",
        at(
            worker.report(
                200, lease, "wait", "{'after':0,'waits':[{'name':'limit','delay':'3s'}]}"),
            "/steps",
            "/check_after_ms"));
    assertEquals(
        "1 []",
        at(worker.report(200, lease, "step", "{'name':'quick','after':0}"), "/order", "/steps"));
    worker.advance(4);

    for (int repeat = 0; repeat < 2; repeat++) {
      JsonObject slow = worker.report(200, lease, "step", "{'name':'slow','after':1}");
      assertEquals("3 limit=2", at(slow, "/order") + " " + orders(slow));
    }
    assertEquals(
        "[] -", at(worker.report(200, lease, "wait", "{'after':3}"), "/steps", "/check_after_ms"));
  }

  @Test
  void aGroupEndsDuringTheBackoffOfItsParent() {
    JsonObject first = start(",'retry':{'initial_backoff':'1m','jitter':'none'}");
    createChild(first, "g", "0s");
    worker.report(200, first, "wait", "{'waits':[{'children':'g'},{'name':'s','delay':'5s'}]}");
    worker.report(200, first, "fail", "");
    worker.advance(1);
    worker.report(200, worker.resume(), "complete", "");
    worker.advance(5);

    assertEquals("1 1 2", steps(first, "/steps/0/completed", "/steps/0/order", "/steps/1/order"));
    assertEquals("'retrying'", at(worker.execution(first), "/state"));
  }

  @Test
  void aSuspensionEndsAtOnceIfOneOfItsWaitsIsOver() {
    JsonObject first = start("");
    String waits = "{'waits':[{'name':'a','delay':'2s'},{'name':'b','delay':'1h'}]}";
    worker.report(200, first, "wait", waits);
    worker.advance(3);
    worker.report(200, first, "suspend", waits);

    JsonObject second = worker.resume();
    worker.report(200, second, "complete", "");
    worker.advance(3_600);
    assertEquals("true false", steps(first, "/steps/0/done", "/steps/1/done"));
  }

  @Test
  void aStoppingWorkerHandsBackAnExecutionWithItsAttemptAndItsKey() {
    JsonObject first = start(",'concurrency_key':'k'");
    worker.create("later", ",'concurrency_key':'k'");
    worker.report(200, first, "step", "{'name':'a'}");
    worker.report(200, first, "suspend", "{'waits':[],'delay':'0s'}");

    assertEquals("'p' 1 25", at(worker.resume(), "/job_id", "/attempt", "/shutdown_returns"));
  }

  @Test
  void aRejectedListBeginsNoWait() {
    JsonObject lease = start("");
    worker.report(200, lease, "step", "{'name':'taken'}");
    worker.report(
        409, lease, "wait", "{'waits':[{'name':'a','delay':'1s'},{'name':'taken','delay':'1s'}]}");
    for (String body :
        List.of(
            "{'waits':[]}",
            "{'waits':[{'name':'a','delay':'1s'},{'event':'a','timeout':'1s'}]}",
            "{'waits':[{'event':'e'}]}",
            "{'waits':[{'delay':'1s'}]}",
            "{'waits':[],'name':'a','delay':'1s'}",
            "{'name':'a\\u00002','delay':'1s'}")) {
      worker.report(400, lease, "suspend", body);
    }
    assertEquals("taken=1", orders(worker.get(HttpWorker.path(lease) + "/steps")));
  }

  @Test
  void eachUseOfANameIsItsOwnStep() {
    JsonObject first = start("");
    for (String fields :
        List.of(
            "'name':'a','result':1", "'name':'a','use':2,'result':2", "'name':'a#2','result':3")) {
      assertEquals("true", at(worker.report(200, first, "step", "{" + fields + "}"), "/applied"));
    }
    assertEquals("2", at(worker.report(200, first, "step", "{'name':'a','use':2}"), "/result"));
    worker.report(
        200,
        first,
        "children",
        "{'name':'g','use':2,'jobs':[{'key':'k','queue':'q','handler':'h'}]}");
    worker.report(200, first, "suspend", "{'children':'g','use':2}");
    worker.advance(1);
    JsonObject child = worker.resume();
    assertEquals("'g' 2", at(worker.execution(child), "/parent/group", "/parent/use"));
    worker.report(200, child, "complete", "{'result':7}");

    JsonObject second = worker.resume();
    assertEquals("a=1 a#2=2 a#2=3 g#2=4", orders(second));
    assertEquals("1 2 3", at(second, "/steps/0/result", "/steps/1/result", "/steps/2/result"));
    assertEquals(
        "7",
        at(
            worker.get("/leases/" + second.getString("token") + "/children?name=g&use=2"),
            "/children/0/result"));
  }

  @Test
  void childrenAreListedInTheOrderOfCreationWithTheirFailures() {
    JsonObject first = start("");
    for (int from : List.of(0, 105)) {
      worker.report(
          200,
          first,
          "children",
          IntStream.range(from, from + 105)
              .mapToObj(i ->
                  "{'key':'%d','queue':'q','handler':'h','delay':'%ds'}"
                      .formatted(i, i == 2 || i == 10 ? 0 : 600))
              .collect(Collectors.joining(",", "{'name':'g','jobs':[", "]}")));
    }
    worker.report(200, first, "suspend", "{'children':'g','timeout':'5s'}");
    worker.advance(1);
    for (int i = 0; i < 2; i++) {
      worker.report(
          200, worker.resume(), "fail", "{'final':true,'error':'declined','result':{'code':51}}");
    }
    worker.advance(5);

    JsonObject second = worker.resume();
    assertEquals(
        "'2' 'failed' 'declined' '10' -",
        at(
            second,
            "/steps/0/failures/0/key",
            "/steps/0/failures/0/outcome",
            "/steps/0/failures/0/error",
            "/steps/0/failures/1/key",
            "/steps/0/failures/2"));
    String path = "/leases/" + second.getString("token") + "/children?name=g&limit=70";
    List<JsonObject> children = new ArrayList<>();
    for (String cursor = ""; cursor != null; ) {
      JsonObject page = worker.get(path + cursor);
      children.addAll(page.getJsonArray("children").getValuesAs(JsonObject.class));
      cursor = page.containsKey("next_cursor") ? "&cursor=" + page.getString("next_cursor") : null;
    }
    assertEquals(
        IntStream.range(0, 210).mapToObj(Integer::toString).toList(),
        children.stream().map(child -> child.getString("key")).toList());
    assertEquals("'declined' 51", at(children.get(10), "/error", "/result/code"));
    assertEquals("- -", at(children.get(11), "/outcome", "/error"));
    worker.send(400, "GET", path + "&cursor=eA", "");
  }

  @Test
  void aRedeliveryCountsAllGroupsAgainThatWereAwaitedTogether() {
    JsonObject first = start("");
    createChild(first, "a", "0s");
    createChild(first, "b", "2s");
    worker.report(200, first, "suspend", "{'waits':[{'children':'a'},{'children':'b'}]}");
    worker.advance(1);
    worker.report(200, worker.resume(), "fail", "{'final':true}");
    worker.report(200, worker.resume(), "suspend", "{'waits':[{'children':'b'}]}");
    worker.advance(2);
    worker.report(200, worker.resume(), "complete", "");
    worker.report(200, worker.resume(), "fail", "{'final':true}");

    worker.send(202, "POST", HttpWorker.path(first) + "/redeliver", "");
    worker.advance(1);

    assertEquals("a=- b=2", orders(worker.resume()));
  }

  @Test
  void oneCommandDoesNotReadTheSameWaitsRepeatedly() {
    String report =
        "{'token':'%s','action':'wait','waits':[{'name':'s','delay':'1h'}]}"
            .formatted(start("").getString("token"));
    long before = worker.client().server().scheduler.logIndex();
    worker.send(200, "POST", "/leases/batch", "{'reports':[%1$s,%1$s,%1$s]}".formatted(report));
    assertEquals(before + 3, worker.client().server().scheduler.logIndex());
  }
}
