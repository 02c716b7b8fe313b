package io.scheduleddb.web;

import static io.scheduleddb.web.HttpWorker.at;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import jakarta.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Tests events with IDs, and the response to a late event.
final class QueuedEventsTest {
  private static final String EVENTS = "/jobs/p/events";

  private final HttpWorker worker = new HttpWorker(KeyedClient.administrator());

  @AfterEach
  void stop() {
    worker.client().close();
  }

  private JsonObject start() {
    worker.create("p", "");
    return worker.resume();
  }

  private static String body(String id, int value) {
    return "{'name':'paid','value':%d%s}"
        .formatted(value, id.isEmpty() ? "" : ",'id':'" + id + "'");
  }

  /// Returns `applied` and the stored value.
  private String send(String id, int value) {
    return at(worker.send(200, "POST", EVENTS, body(id, value)), "/applied", "/value");
  }

  private List<String> warnings(String id) {
    return worker.client().expect(200, "POST", EVENTS, body(id, 1)).headers().allValues("Warning");
  }

  private JsonObject await(int status, JsonObject lease, int use) {
    String wait = "{'waits':[{'event':'paid','use':%d,'timeout':'1m'}]}".formatted(use);
    return worker.report(status, lease, "suspend", wait);
  }

  @Test
  void eventsWithIdsTakeConsecutiveUses() {
    await(200, start(), 1);

    assertEquals(
        List.of("true 10", "true 20", "false 10", "true 30"),
        List.of(send("a", 10), send("b", 20), send("a", 11), send("c", 30)));

    JsonObject lease = worker.resume();
    assertEquals("paid=1 paid#2=2 paid#3=3", HttpWorker.orders(lease));
    await(200, lease, 4);
    assertTrue(worker.isIdle());
    send("d", 40);
    assertEquals("20 40", at(worker.resume(), "/steps/1/result", "/steps/3/result"));
  }

  @Test
  void anIdBelongsToItsName() {
    worker.create("p", "");
    send("a", 1);

    for (String other : List.of("{'name':'pa','id':'a'}", "{'name':'p'}")) {
      assertEquals("true", at(worker.send(200, "POST", EVENTS, other), "/applied"));
    }
    for (String id : List.of("", "x".repeat(129), "\\u0000")) {
      worker.send(400, "POST", EVENTS, "{'name':'paid','id':'" + id + "'}");
    }
  }

  @Test
  void anEventWithAnIdIsKeptBetweenTwoWaitsButOneWithoutIsNot() {
    await(200, start(), 1);
    worker.advance(61);

    assertEquals("'not_yet'", at(worker.send(409, "POST", EVENTS, body("", 1)), "/reason"));
    assertEquals("true 2", send("a", 2));
    await(200, worker.resume(), 3);
    assertEquals("false 2", send("", 3));
    worker.advance(61);
    assertEquals("false 2", send("", 3));
  }

  @Test
  void aWaitAfterAnEventWithoutAnIdIsRefusedWithTheRemedy() {
    JsonObject lease = start();
    await(409, lease, 2);
    send("", 1);

    assertTrue(
        await(409, lease, 2)
            .getString("detail")
            .endsWith("send each event with its own ID, or don't wait for this event again"));
  }

  @Test
  void anIdIsKnownAfterTheCompletionButNotAfterARestart() {
    JsonObject lease = start();
    send("a", 1);
    worker.report(200, lease, "complete", "");
    worker.advance(1);

    assertEquals("false -", send("a", 1));
    assertEquals("'too_late'", at(worker.send(409, "POST", EVENTS, body("b", 2)), "/reason"));
    worker.send(202, "POST", HttpWorker.path(lease) + "/redeliver", "");
    assertEquals("true 1", send("a", 1));
  }

  @Test
  void aFailedOrCancelledExecutionTakesNoNewEvent() {
    JsonObject lease = start();
    send("a", 1);
    worker.report(200, lease, "wait", "{'waits':[{'event':'paid','use':2,'timeout':'1m'}]}");
    worker.report(200, lease, "fail", "{'final':true}");
    assertEquals("'too_late'", at(worker.send(409, "POST", EVENTS, body("b", 2)), "/reason"));

    worker.send(202, "POST", HttpWorker.path(lease) + "/redeliver", "");
    assertEquals("true 2", send("b", 2));
    worker.send(200, "POST", "/jobs/p/cancel", "");

    assertEquals("false 2", send("b", 3));
    assertEquals("'too_late'", at(worker.send(409, "POST", EVENTS, body("c", 3)), "/reason"));
  }

  @Test
  void theIdsFollowAJobThatIsPostponed() {
    worker.send(201, "POST", "/jobs", "{'id':'p','delay':'1h','queue':'q','handler':'h'}");
    send("a", 1);
    send("b", 2);

    worker.send(200, "PATCH", "/jobs/p", "{'delay':'10s'}");

    assertEquals(List.of("false 2", "true 3"), List.of(send("b", 9), send("c", 3)));
    worker.advance(11);
    assertEquals("paid=1 paid#2=2 paid#3=3", HttpWorker.orders(worker.resume()));
  }

  @Test
  void anEventBeyondTheLimitOfStepsIsRefusedAndStaysUnknown() {
    JsonObject lease = start();
    StringBuilder sleeps = new StringBuilder();
    for (int i = 1; i < 1_000; i++) {
      sleeps.append(i == 1 ? "" : ",").append("{'name':'s%d','delay':'1h'}".formatted(i));
    }
    worker.report(200, lease, "suspend", "{'waits':[" + sleeps + "]}");
    send("a", 1);

    worker.send(413, "POST", EVENTS, body("b", 2));
    worker.send(413, "POST", EVENTS, body("b", 2));
    assertEquals("false 1", send("a", 1));
  }

  @Test
  void anEventWithoutAnIdWarnsIfTheHandlerHasMovedOnFromItsWait() {
    moveOn();

    assertTrue(warnings("").getFirst().contains("has stopped waiting for the event 'paid'"));
  }

  @Test
  void anEventWithAnIdDoesNotWarnBetweenTheRoundsOfALoop() {
    moveOn();

    assertEquals(List.of(), warnings("a"));
  }

  private void moveOn() {
    String choice =
        "{'waits':[{'event':'paid','timeout':'364d'},{'name':'answer (deadline)','delay':'1m'}]}";
    worker.report(200, start(), "suspend", choice);
    worker.advance(61);
    JsonObject lease = worker.resume();
    worker.report(200, lease, "step", "{'name':'answer (decision)','result':{'event':null}}");
    worker.report(200, lease, "suspend", "{'waits':[{'name':'later','delay':'1h'}]}");
  }

  @Test
  void anEventWarnsIfItsExecutionIsBeingCancelled() {
    var _ = start();
    assertEquals(List.of(), warnings("a"));

    worker.send(200, "POST", "/jobs/p/cancel", "");

    assertTrue(warnings("b").getFirst().contains("the execution is being cancelled"));
  }
}
