package io.scheduleddb.web;

import static io.scheduleddb.web.HttpWorker.at;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import jakarta.json.JsonObject;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests what changes to a job do to the events that its execution has received before it started.
@Tag("extended")
final class EarlyEventsTest {
  private static final String EVENT = "{'name':'approval','value':7}";
  private final HttpWorker worker = new HttpWorker(KeyedClient.administrator());

  @AfterEach
  void stop() {
    worker.client().close();
  }

  private void createWithEvent() {
    worker.create("p", "");
    worker.send(200, "POST", "/jobs/p/events", EVENT);
  }

  private void change(String fields) {
    worker.send(200, "PATCH", "/jobs/p", "{" + fields + "}");
  }

  private String historyBytes() {
    return worker.get("/namespaces/default").getValue("/bytes_by_kind/history").toString();
  }

  private void assertEventArrivesAfter(int seconds) {
    worker.advance(seconds);
    assertEquals("'approval' 7", at(worker.resume(), "/steps/0/name", "/steps/0/result"));
    assertTrue(worker.isIdle());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anEventMovesWithAPostponedExecutionAndLeavesNothingBehind(boolean isPaused) {
    createWithEvent();
    String bytes = historyBytes();
    if (isPaused) {
      worker.send(200, "POST", "/jobs/p/pause", "");
    }

    change("'delay':'20s'");
    change("'delay':'30s'");

    assertEquals(bytes, historyBytes());
    if (isPaused) {
      worker.send(200, "POST", "/jobs/p/resume", "");
    }
    assertEquals("false", at(worker.send(200, "POST", "/jobs/p/events", EVENT), "/applied"));
    assertEventArrivesAfter(31);
  }

  @Test
  void anEventOutlastsAPause() {
    createWithEvent();

    worker.send(200, "POST", "/jobs/p/pause", "");
    worker.send(200, "POST", "/jobs/p/resume", "");

    assertEventArrivesAfter(1);
  }

  @Test
  void aPausedJobThatIsDueReceivesEvents() {
    worker.send(201, "POST", "/jobs", "{'id':'p','delay':'10s','queue':'q','handler':'h'}");
    worker.send(200, "POST", "/jobs/p/pause", "");
    worker.send(409, "POST", "/jobs/p/events", EVENT);
    worker.advance(10);

    worker.send(200, "POST", "/jobs/p/events", EVENT);

    assertTrue(worker.isIdle());
    worker.send(200, "POST", "/jobs/p/resume", "");
    assertEventArrivesAfter(1);
  }

  @Test
  void anEventMovesWithADebouncedExecution() {
    String job = "{'queue':'q','handler':'h','max_delay':'1m','delay':'%s'}";
    worker.send(201, "PUT", "/jobs/p", job.formatted("1s"));
    worker.send(200, "POST", "/jobs/p/events", EVENT);

    worker.send(200, "PUT", "/jobs/p", job.formatted("10s"));

    assertEventArrivesAfter(11);
  }

  @Test
  void anEventMovesToATriggerThatTakesThePlaceOfItsExecution() {
    createWithEvent();
    change("'delay':'1h'");

    worker.send(202, "POST", "/jobs/p/trigger", "");

    assertEventArrivesAfter(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"'interval':'1h'", "'after':['other']"})
  void aScheduleThatWouldDiscardAnEventIsRefused(String schedule) {
    worker.send(201, "POST", "/jobs", "{'id':'other','delay':'1h','queue':'q','handler':'h'}");
    createWithEvent();
    change("'delay':'10s'");

    JsonObject problem =
        worker.send(409, "PUT", "/jobs/p", "{'queue':'q','handler':'h'," + schedule + "}");

    assertTrue(problem.toString().contains("has received an event"), problem::toString);
    assertEventArrivesAfter(11);
  }

  @Test
  void aNewlyExcludedExecutionWithAnEventIsRecordedAsSkipped() {
    String due = "2026-01-02T03:04:10Z";
    worker.send(201, "PUT", "/calendars/c", "{'dates':['2027-01-01']}");
    worker.send(
        201,
        "PUT",
        "/jobs/p",
        "{'cron_expression':'10 * * * * *','cron_dialect':'spring','exclude_calendars':['c'],'queue':'q','handler':'h'}");
    worker.advance(4);
    worker.send(200, "POST", "/jobs/p/executions/" + due + "/events", EVENT);

    worker.send(200, "PUT", "/calendars/c", "{'dates':['2026-01-02']}");

    worker.advance(2);
    assertEquals("'skipped'", at(worker.get("/jobs/p/executions/" + due), "/outcome"));
  }
}
