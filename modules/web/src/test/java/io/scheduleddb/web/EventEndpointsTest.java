package io.scheduleddb.web;

import static io.scheduleddb.web.HttpWorker.at;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import jakarta.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Tests sending events and waiting for them.
final class EventEndpointsTest {
  private static final String WAIT = "{'event':'approval','timeout':'1m'}";
  private final HttpWorker worker = new HttpWorker(KeyedClient.administrator());

  @AfterEach
  void stop() {
    worker.client().close();
  }

  private JsonObject start(String fields) {
    worker.create("p", fields);
    return worker.resume();
  }

  private JsonObject send(int status, String value) {
    return worker.send(
        status, "POST", "/jobs/p/events", "{'name':'approval','value':" + value + "}");
  }

  @Test
  void theFirstValueEndsTheWait() {
    JsonObject first = start("");
    worker.report(200, first, "suspend", WAIT);
    assertEquals("'waiting' 'event'", at(worker.execution(first), "/state", "/waiting_for"));
    assertTrue(
        worker
            .get("/jobs/p/explain?at=" + first.getString("scheduled_at"))
            .toString()
            .contains("waiting for the event"));
    worker.send(409, "POST", "/jobs/p/retry", "");

    assertEquals(
        "true 1",
        at(
            worker.send(
                200, "POST", HttpWorker.path(first) + "/events", "{'name':'approval','value':1}"),
            "/applied",
            "/value"));
    assertEquals("false 1", at(send(200, "2"), "/applied", "/value"));

    JsonObject second = worker.resume();
    assertEquals(
        "'event' true 1 false",
        at(second, "/steps/0/kind", "/steps/0/done", "/steps/0/result", "/steps/0/timed_out"));
    worker.report(200, second, "complete", "");
    assertEquals("false -", at(send(200, "3"), "/applied", "/value"));
    worker.send(409, "POST", "/jobs/p/events", "{'name':'other'}");
    assertEquals(
        1,
        worker.get("/audit").getJsonArray("records").stream()
            .filter(record -> record.toString().contains("/events"))
            .count());
  }

  @Test
  void anEventBeforeTheFirstLeaseIsPartOfIt() {
    worker.create("p", "");
    send(200, "null");

    assertEquals(
        "1 true null", at(worker.resume(), "/last_order", "/steps/0/done", "/steps/0/result"));
  }

  @Test
  void anUnawaitedEventKeepsNoWorkerFromRunningTheJob() {
    worker.create("p", "");
    send(200, "1");
    worker.report(200, worker.take(), "fail", "");
    worker.advance(60);

    assertEquals("2", at(worker.take(), "/attempt"));
  }

  @Test
  void anUnawaitedEventDoesNotPreventAMisfire() {
    worker.create("p", ",'misfire_max_age':'20s'");
    send(200, "1");
    worker.advance(60);

    assertEquals("'missed'", at(worker.get("/jobs/p/executions"), "/executions/0/outcome"));
  }

  @Test
  void aTimeoutIsFinalUntilARestart() {
    JsonObject first = start("");
    worker.report(200, first, "suspend", WAIT);
    worker.advance(61);
    send(409, "1");
    JsonObject second = worker.resume();
    assertEquals(
        "true true -", at(second, "/steps/0/done", "/steps/0/timed_out", "/steps/0/result"));
    worker.report(200, second, "fail", "{'final':true}");

    worker.send(202, "POST", HttpWorker.path(first) + "/redeliver", "{'restart':true}");

    assertEquals("true", at(send(200, "1"), "/applied"));
  }

  @Test
  void retryNowEndsOnlyTheSleepsBesideAnEvent() {
    JsonObject first = start("");
    worker.report(
        200, first, "suspend", "{'waits':[" + WAIT + ",{'name':'remind','delay':'30s'}]}");
    worker.send(200, "POST", "/jobs/p/retry", "");
    JsonObject second = worker.resume();
    assertEquals("approval=- remind=1", HttpWorker.orders(second));

    send(200, "{'ok':true}");

    assertEquals(
        "2 true",
        at(
            worker.report(200, second, "wait", "{'after':1}"),
            "/steps/0/order",
            "/steps/0/result/ok"));
  }

  @Test
  void anExecutionThatCannotWaitRejectsEvents() {
    send(404, "1");
    worker.report(200, start(""), "step", "{'name':'approval'}");
    send(409, "1");
    worker.send(400, "POST", "/jobs/p/events", "{'value':1}");
    worker.send(
        413, "POST", "/jobs/p/events", "{'name':'big','value':'" + "x".repeat(256 << 10) + "'}");
    worker.send(404, "POST", "/jobs/p/executions/2020-01-01T00:00:00Z/events", "{'name':'e'}");
    List<String> jobs =
        List.of(
            "'interval':'1s','queue':'q','handler':'h'",
            "'delay':'0s','queue':'q','handler':'h','delivery':'at_most_once'",
            "'delay':'0s','webhook_url':'http://127.0.0.1:9/'");
    for (int i = 0; i < jobs.size(); i++) {
      worker.send(201, "POST", "/jobs", "{'id':'j" + i + "'," + jobs.get(i) + "}");
      worker.send(409, "POST", "/jobs/j" + i + "/events", "{'name':'e'}");
    }
  }

  @Test
  void sendingNeedsTheScopeTriggerForTheJobAndRevealsNoOtherValue() {
    worker.create("p", "");
    send(200, "1");
    String body = "{'name':'approval','value':2}";

    worker.client().issue("'scopes':['read']").expect(403, "POST", "/jobs/p/events", body);
    worker
        .client()
        .issue("'scopes':['trigger'],'queues':['other']")
        .expect(404, "POST", "/jobs/p/events", body);
    HttpWorker sender =
        new HttpWorker(worker.client().issue("'scopes':['trigger'],'queues':['q']"));
    assertEquals(
        "false -", at(sender.send(200, "POST", "/jobs/p/events", body), "/applied", "/value"));
  }
}
