package io.scheduleddb.sdk.worker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.client.AnyEvent;
import io.scheduleddb.client.EventResult;
import io.scheduleddb.client.JobContext;
import io.scheduleddb.client.Task;
import io.scheduleddb.client.TypeRef;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs handlers that wait for the first of several events.
class WaitForAnyIT extends ExplicitCallsFixture {
  private static final List<String> EVENTS = List.of("paid", "voided");

  record Payment(int cents) {}

  private static String outcome(AnyEvent answer) {
    return answer.isTimedOut() ? "timeout" : answer.event();
  }

  private void remind(JobContext job) throws Exception {
    for (int round = 1; round <= 3; round++) {
      AnyEvent answer = job.waitForAny("answer", EVENTS, DAY);
      if (!answer.isTimedOut()) {
        note(job, "got " + answer.event());
        return;
      }
      note(job, "remind " + round);
    }
  }

  private static void send(String event) {
    assertTrue(NODE.sendEvent("a", event, event));
  }

  @Test
  void theFirstEventWinsWithItsTypedValue() {
    start(
        "a",
        job -> {
          AnyEvent answer = job.waitForAny("answer", EVENTS, DAY);
          List<Payment> payments = answer.value(new TypeRef<List<Payment>>() {}.type());
          note(job, answer.is("paid") + " " + answer.is("voided") + " " + payments);
        });
    NODE.sendEvent("a", "paid", List.of(new Payment(5)));
    assertCompletedWith("true false [Payment[cents=5]]");
  }

  @Test
  void decisionsAreStoredInTheFormatOfAllSdks() {
    start(
        "a",
        job -> {
          remind(job);
          job.sleep("rest", DAY);
        });
    NODE.advance(DAY);
    send("voided");
    assertEquals(
        List.of(
            "answer (deadline) 1",
            "paid 1",
            "voided 1",
            "answer (decision) 1",
            "remind 1 1",
            "answer (deadline) 2",
            "answer (decision) 2",
            "got voided 1",
            "rest 1"),
        stepNames("a"));
    assertEquals(Collections.singletonMap("event", null), steps("a").get(3).result());
    assertEquals(Map.of("event", "voided"), steps("a").get(6).result());
  }

  @Test
  void anEventIsAcceptedBetweenRoundsWhileNoWorkerRuns() {
    start("a", this::remind);
    worker.close();
    NODE.advance(Duration.ofHours(36));
    send("paid");
    NODE.advance(DAY.multipliedBy(4));
    startWorker();
    NODE.advance(Duration.ZERO);
    assertCompletedWith("remind 1", "got paid");
  }

  @ParameterizedTest
  @CsvSource({"23, true, voided", "25, true, timeout", "23, false, voided", "25, false, timeout"})
  void arrivalTimesDecideAfterAnOutage(int hours, boolean hasBegun, String expected) {
    start(
        "a",
        job -> {
          job.sleep("first", HOUR);
          note(job, "got " + outcome(job.waitForAny("answer", EVENTS, START.plus(DAY))));
        });
    NODE.advance(hasBegun ? HOUR : Duration.ZERO);
    worker.close();
    NODE.advanceTo(START.plus(Duration.ofHours(hours)));
    send("voided");
    send("paid");
    NODE.advance(DAY.multipliedBy(5));
    startWorker();
    NODE.advance(Duration.ZERO);
    assertCompletedWith("got " + expected);
  }

  @Test
  void aDeploymentThatChangesTheEventsKeepsTheWinner() {
    start(
        "a",
        job -> {
          List<String> events = effects.isEmpty() ? List.of("paid") : List.of("voided");
          AnyEvent answer = job.waitForAny("answer", events, DAY);
          assertTrue(answer.is("paid"));
          note(job, "got " + answer.value(String.class));
          job.sleep("rest", DAY);
        });
    send("voided");
    send("paid");
    NODE.advance(DAY);
    assertCompletedWith("got paid");
  }

  @Test
  void aLaterWaitForAnOpenEventHasItsOwnTimeout() {
    start(
        "a",
        job -> {
          note(job, "got " + outcome(job.waitForAny("answer", EVENTS, DAY)));
          for (int round = 1; round <= 2; round++) {
            EventResult<String> paid = job.waitForEvent("paid", String.class, HOUR);
            note(job, round + " " + (paid.isTimedOut() ? "timeout" : paid.value()));
          }
        });
    send("voided");
    NODE.advance(HOUR);
    send("paid");
    assertCompletedWith("got voided", "1 timeout", "2 paid");
    assertTrue(
        stepNames("a")
            .containsAll(List.of("paid (wait) (decision) 2", "paid (wait) (deadline) 2")));
  }

  @Test
  void eventsWithAnIdQueueUpAndEachWaitConsumesOne() {
    start(
        "a",
        job -> {
          job.sleep("first", HOUR);
          for (AnyEvent next; !(next = job.waitForAny("next", EVENTS, DAY)).isTimedOut(); ) {
            note(job, "got " + next.value(String.class));
          }
        });
    assertTrue(NODE.sendEvent("a", "paid", "x", "1"));
    assertTrue(NODE.client().job(Task.of("h", Void.class), "a").sendEvent("paid", "y", "2"));
    NODE.advance(HOUR);
    assertFalse(NODE.sendEvent("a", "paid", "x", "1"));
    assertTrue(NODE.sendEvent("a", "paid", "z", "3"));
    NODE.advance(DAY);

    assertCompletedWith("got x", "got y", "got z");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void itWorksInTheLastDayOfAnExecution(boolean isInstant) {
    Duration end = Duration.ofDays(365).plusHours(23);
    start(
        "a",
        job -> {
          Duration first = Duration.ofDays(365).plusHours(12);
          note(job, "first " + outcome(job.waitForAny("answer", EVENTS, first)));
          AnyEvent last =
              isInstant
                  ? job.waitForAny("answer", EVENTS, START.plus(end))
                  : job.waitForAny("answer", EVENTS, end.minus(first));
          note(job, "last " + outcome(last));
        });
    NODE.advance(end.minusSeconds(1));
    send("paid");
    assertCompletedWith("first timeout", "last paid");
  }

  @Test
  void anEventMayHaveTheNameOfACall() {
    start(
        "a",
        job -> {
          note(job, "first " + job.waitForAny("answer", EVENTS, DAY).event());
          note(job, "then " + job.waitForAny("answer", List.of("answer"), DAY).event());
        });
    send("answer");
    send("paid");
    assertCompletedWith("first paid", "then answer");
  }

  @Test
  void aStepWithTheNameOfAnEventCanBeRenamed() {
    AtomicReference<String> name = new AtomicReference<>("voided");
    start(
        "a",
        job -> {
          job.waitForAny("answer", EVENTS, DAY);
          note(job, name.get());
        });
    send("voided");
    assertFailedWith("a", "the name of the event \"voided\"; rename the step, and redeliver");
    name.set("void");
    NODE.client().executions().redeliver(execution("a").executionId());
    NODE.advance(HOUR);
    assertCompletedWith("void");
  }

  @Test
  void aMisuseFailsTheExecutionAtOnce() {
    List<String> many = IntStream.range(0, 101).mapToObj(i -> "e" + i).toList();
    start("none", job -> job.waitForAny("x", List.of(), DAY));
    start("many", job -> job.waitForAny("x", many, DAY));
    start("twice", job -> job.waitForAny("x", List.of("e", "e"), DAY));
    start("typo", job -> job.waitForAny("x", EVENTS, HOUR).is("payed"));
    start("name", job -> job.waitForAny("x".repeat(118), EVENTS, DAY));
    start("long", job -> job.waitForAny("x", EVENTS, START.plus(DAY.multipliedBy(400))));
    start("inside", job -> job.step("y", () -> job.waitForAny("x", EVENTS, DAY)));
    start("value", job -> job.waitForAny("x", EVENTS, HOUR).value(String.class));
    NODE.advance(HOUR);
    Map.of(
            "none", "has 0 events; expected 1 to 100",
            "many", "has 101 events",
            "twice", "has the events [e, e]",
            "typo",
                "\"payed\" is not an event of waitForAny(\"x\"); expected one of [paid, voided]",
            "name", "has 118 characters; expected 1 to 117",
            "long", "366 days after the execution started",
            "inside", "waitForAny(\"x\") was called inside a step",
            "value", "no event of the wait \"x\" arrived in time")
        .forEach(ExplicitCallsFixture::assertFailedWith);
  }
}
