package io.scheduleddb.sdk.worker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.client.AnyEvent;
import io.scheduleddb.client.EventResult;
import io.scheduleddb.client.JobContext;
import io.scheduleddb.client.TypeRef;
import io.scheduleddb.testkit.cluster.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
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
  void aLoopRemindsOnceADay() {
    start("a", this::remind);
    NODE.advance(DAY);
    assertEquals(List.of("remind 1"), effects);
    NODE.advance(DAY.plus(HOUR));
    send("paid");
    assertCompletedWith("remind 1", "remind 2", "got paid");
  }

  @Test
  void aNativeRaceInThatLoopFailsWithAnErrorThatNamesWaitForAny() {
    start(
        "a",
        job -> {
          for (int round = 0; round < 2; round++) {
            threads.invokeAny(
                List.<Callable<Object>>of(
                    () -> job.waitForEvent("paid", String.class, HOUR),
                    () -> job.waitForEvent("voided", String.class, DAY)));
          }
        });
    NODE.advance(HOUR);
    assertFailedWith("a", "with waitForAny");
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
  void itReopensAnEventWhoseOwnWaitHasTimedOut() {
    start(
        "a",
        job -> {
          note(job, "timeout " + job.waitForEvent("paid", String.class, HOUR).isTimedOut());
          note(job, "got " + job.waitForAny("answer", EVENTS, DAY).value(String.class));
        });
    NODE.advance(HOUR.multipliedBy(2));
    send("paid");
    assertCompletedWith("timeout true", "got paid");
  }

  @Test
  void branchesShareAnEventWhileAStepRuns() throws Exception {
    CountDownLatch decided = new CountDownLatch(2);
    Callable<Object> export = () -> effects.add("export " + decided.await(50, TimeUnit.SECONDS));
    var started =
        threads.submit(() ->
            start(
                "a",
                job -> {
                  List<Callable<Object>> branches = new ArrayList<>();
                  for (String name : List.of("x", "y")) {
                    branches.add(() -> {
                      var answer = job.waitForAny(name, List.of(name + " done", "cancel"), DAY);
                      return job.step(
                          name + " end",
                          Boolean.class,
                          () -> {
                            effects.add(answer.event());
                            decided.countDown();
                            return true;
                          });
                    });
                  }
                  branches.add(() -> job.step("export", Object.class, export));
                  join(branches);
                }));
    Await.LONG.untilValue("the job", () -> NODE.client().jobs().find("a"), Optional::isPresent);
    Await.LONG.untilEquals("the waits", 5, () -> steps("a").size());
    NODE.client().jobs().sendEvent("a", "cancel", null);
    started.get();
    assertCompletedWith("cancel", "cancel", "export true");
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
  void anEventThatKeepsWinningCausesOneWarning() throws Exception {
    start(
        "a",
        job -> {
          for (int round = 0; round < 8; round++) {
            job.waitForAny("answer " + round % 2, EVENTS, DAY);
            job.sleep("pause", HOUR);
          }
        });
    send("paid");
    NODE.advance(HOUR.multipliedBy(3));
    assertEquals(List.of(), warnings);
    NODE.advance(DAY);
    assertCompletedWith();
    assertEquals(1, execution("a").attempts().getFirst().log().size());
    Await.LONG.untilEquals("the warnings", 1, warnings::size);
    assertTrue(warnings.removeFirst().contains("from waitForAny(\"answer 0\") for the third time"));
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
