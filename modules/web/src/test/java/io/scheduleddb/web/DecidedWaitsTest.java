package io.scheduleddb.web;

import static io.scheduleddb.web.HttpWorker.at;
import static org.junit.jupiter.api.Assertions.assertEquals;

import jakarta.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Tests how an execution is described while the waits of a `waitForAny` are open.
final class DecidedWaitsTest {
  private static final String CHOICE =
      "{'waits':[{'event':'paid','timeout':'364d'},{'event':'withdrawn','timeout':'364d'},"
          + "{'name':'answer (deadline)','delay':'7d'}]}";

  private final HttpWorker worker = new HttpWorker(KeyedClient.administrator());
  private JsonObject lease = JsonObject.EMPTY_JSON_OBJECT;

  @BeforeEach
  void start() {
    worker.create("p", "");
    lease = worker.resume();
  }

  @AfterEach
  void stop() {
    worker.client().close();
  }

  private void decide() {
    worker.report(200, lease, "suspend", CHOICE);
    worker.send(200, "POST", "/jobs/p/events", "{'name':'paid'}");
    lease = worker.resume();
    worker.report(
        200, lease, "step", "{'name':'answer (decision)','result':{'event':'paid'},'after':1}");
  }

  private long daysUntil(String instant) {
    return Duration.between(Instant.parse(lease.getString("scheduled_at")), Instant.parse(instant))
        .toDays();
  }

  private String waitingFor() {
    JsonObject execution = worker.execution(lease);
    assertEquals(
        at(execution, "/waiting_for", "/resumes_at"),
        at(worker.get("/jobs/p"), "/waiting_for", "/resumes_at"));
    return execution.getString("waiting_for") + " " + daysUntil(execution.getString("resumes_at"));
  }

  private List<String> explained() {
    return worker
        .get("/jobs/p/explain?at=" + lease.getString("scheduled_at"))
        .getJsonArray("reasons")
        .getValuesAs(JsonObject.class)
        .stream()
        .filter(reason -> List.of("event", "sleep", "children").contains(reason.getString("code")))
        .map(reason -> reason.getJsonObject("parameters"))
        .map(parameters ->
            parameters.getString("step", "snooze") + " " + daysUntil(parameters.getString("until")))
        .toList();
  }

  @Test
  void theEventsOfAnOpenCallHaveItsDeadline() {
    worker.report(200, lease, "suspend", CHOICE);

    assertEquals("event 7", waitingFor());
    assertEquals(List.of("paid 7", "withdrawn 7"), explained());
  }

  @Test
  void aDecidedCallDoesNotHideALaterSleep() {
    decide();
    worker.report(200, lease, "suspend", "{'waits':[{'name':'warranty','delay':'30d'}]}");

    assertEquals("sleep 30", waitingFor());
    assertEquals(List.of("warranty 30"), explained());
  }

  @Test
  void aDecidedCallDoesNotHideALaterSnooze() {
    decide();
    worker.report(200, lease, "suspend", "{'waits':[],'delay':'9d'}");

    assertEquals("sleep 9", waitingFor());
    assertEquals(List.of("snooze 9"), explained());
  }

  @Test
  void aLaterCallWaitsForTheEventsThatAreStillOpen() {
    decide();
    worker.report(
        200, lease, "suspend", "{'waits':[{'name':'withdrawn (wait) (deadline)','delay':'14d'}]}");

    assertEquals("event 14", waitingFor());
    assertEquals(List.of("withdrawn 14"), explained());
  }

  @Test
  void anOrdinaryWaitOfAYearStillCounts() {
    decide();
    worker.advance(1);
    worker.report(
        200,
        lease,
        "suspend",
        "{'waits':[{'event':'renewed','timeout':'364d'},{'name':'remind','delay':'30d'}]}");

    assertEquals("event 30", waitingFor());
    assertEquals(List.of("remind 30", "renewed 364"), explained());
  }
}
