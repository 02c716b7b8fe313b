package io.scheduleddb.web;

import static io.scheduleddb.web.HttpWorker.at;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import jakarta.json.JsonObject;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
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
  void aPausedJobReceivesEventsBeforeAndAfterItIsDue() {
    put(201, "'delay':'10s'");
    worker.send(200, "POST", "/jobs/p/pause", "");
    worker.send(200, "POST", "/jobs/p/events", EVENT);
    worker.advance(10);
    worker.send(200, "POST", "/jobs/p/events", "{'name':'other'}");
    assertTrue(worker.isIdle());
    worker.send(200, "POST", "/jobs/p/resume", "");

    assertEventArrivesAfter(1);
  }

  private void put(int status, String schedule) {
    worker.send(status, "PUT", "/jobs/p", "{'queue':'q','handler':'h'," + schedule + "}");
  }

  private String refusal(String path) {
    return at(worker.send(409, "POST", path + "/events", EVENT), "/code", "/reason");
  }

  /// Creates a job with an event, and returns the lease of the job `first`.
  private JsonObject createAfterFirst(String schedule) {
    worker.create("first", "");
    put(201, schedule);
    worker.send(200, "POST", "/jobs/p/events", EVENT);
    return worker.take();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          'delay':'5s' | 'delay':'8s'
          'delay':'1h' | 'after':['first']
          'after':['first'] | 'after':['first']
          'after':['first'] | 'after':['first'],'delay':'5s'
          'after':['first'] | 'delay':'5s'
          """)
  void aJobThatIsNotDueKeepsItsEventUnderANewSchedule(String before, String after) {
    JsonObject first = createAfterFirst(before);
    put(200, after);
    assertEquals(
        "false 7", at(worker.send(200, "POST", "/jobs/p/events", EVENT), "/applied", "/value"));
    assertTrue(worker.isIdle());
    worker.report(200, first, "complete", "{}");

    assertEventArrivesAfter(9);
  }

  @Test
  void aTriggerTakesTheEventOfAWaitingJobThatCannotBecomeRecurring() {
    createAfterFirst("'after':['first']");
    put(409, "'interval':'1h'");
    worker.send(202, "POST", "/jobs/p/trigger", "");

    assertEventArrivesAfter(1);
  }

  @Test
  void aSkippedJobHasItsEventWhenItsPredecessorIsRepaired() {
    JsonObject first = createAfterFirst("'after':['first']");
    worker.report(200, first, "fail", "{'error':'broken','final':true}");
    worker.advance(1);
    assertEquals(
        "'too_late'", at(worker.send(409, "POST", "/jobs/p/events", "{'name':'b'}"), "/reason"));
    worker.send(202, "POST", HttpWorker.path(first) + "/redeliver", "");
    worker.advance(1);
    worker.report(200, worker.take(), "complete", "{}");

    assertEventArrivesAfter(1);
  }

  @Test
  void aCancellationTakesTheEventOfAWaitingJobWithIt() {
    JsonObject first = createAfterFirst("'after':['first']");
    worker.send(200, "POST", "/jobs/p/cancel", "");
    put(200, "'after':['first'],'delay':'1s'");
    worker.report(200, first, "complete", "{}");
    worker.advance(2);

    assertEquals("[]", at(worker.resume(), "/steps"));
  }

  @Test
  void ofTwoExecutionsTheOneThatWaitsGetsTheEvent() {
    worker.create("p", "");
    JsonObject lease = worker.resume();
    put(200, "'delay':'1h'");
    assertEquals("'conflict' 'wrong_recipient'", refusal("/jobs/p"));
    worker.report(200, lease, "suspend", "{'event':'approval','timeout':'1h'}");
    worker.send(200, "POST", "/jobs/p/events", EVENT);

    assertEquals("false", at(worker.send(200, "POST", "/jobs/p/events", EVENT), "/applied"));
    assertEventArrivesAfter(1);
  }

  @Test
  void anEventDoesNotReadTheOtherWaits() {
    worker.create("p", "");
    String waits =
        IntStream.range(0, 900)
            .mapToObj("{'event':'e%d','timeout':'1h'}"::formatted)
            .collect(Collectors.joining(","));
    worker.report(200, worker.resume(), "suspend", "{'waits':[" + waits + "]}");
    RowCounter counter = worker.client().server().scheduler.rows;

    for (String event : List.of("{'name':'e0'}", "{'name':'e1'}")) {
      long rows = counter.during(() -> worker.send(200, "POST", "/jobs/p/events", event));
      assertTrue(rows < 100, rows + " rows were read");
    }
  }

  @Test
  void anEventAfterATimeoutIsTooLateOnlyWhenTheExecutionHasEnded() {
    worker.create("p", "");
    worker.report(200, worker.resume(), "suspend", "{'event':'approval','timeout':'5s'}");
    worker.advance(6);
    assertEquals("'conflict' 'not_yet'", refusal("/jobs/p"));

    worker.report(200, worker.resume(), "complete", "{}");
    assertEquals("'conflict' 'too_late'", refusal("/jobs/p"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          'interval':'1h' | /jobs/p | wrong_recipient
          'cron_expression':'0 0 * * *' | /jobs/p/executions/2026-01-03T00:00:00Z | not_yet
          'delay':'1h' | /jobs/p/executions/2026-01-03T00:00:00Z | wrong_recipient
          'delay':'1h','delivery':'at_most_once' | /jobs/p | cannot_wait
          """)
  void aRefusalHasAReason(String fields, String path, String reason) {
    put(201, fields);

    assertEquals("'conflict' '" + reason + "'", refusal(path));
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
    worker.send(201, "POST", "/jobs", "{'id':'other','interval':'1h','queue':'q','handler':'h'}");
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
