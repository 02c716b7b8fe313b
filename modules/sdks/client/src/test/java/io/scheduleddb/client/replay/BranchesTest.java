package io.scheduleddb.client.replay;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.client.replay.ModelExecution.Action;
import io.scheduleddb.client.replay.ModelExecution.Handler;
import io.scheduleddb.client.replay.ModelExecution.Result;
import io.scheduleddb.client.replay.ModelHost.StepFailed;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the branches of {@code all}, and the refusal of other threads. */
class BranchesTest extends ModelFixture {
  private static final Duration HOUR = ModelExecution.HOUR;

  @Test
  void anUndoFollowsAllBranchesAndGetsTheFirstFailureInTheList() {
    assertCompletes(
        job -> {
          try {
            job.all(
                () -> {
                  job.sleep("quote");
                  job.step("hotel");
                  job.step("flight", DECLINE);
                },
                () -> job.step("car", DECLINE));
          } catch (StepFailed e) {
            job.step("undo after " + e.getMessage());
          }
        },
        "hotel",
        "undo after flight failed: declined");
  }

  @Test
  void theStepOfASiblingDoesNotMakeAFailurePermanent() {
    assertPassFails(
        Result.FAILED,
        job -> job.all(1, List.of(() -> job.step("pay", DECLINE), () -> job.step("mail"))),
        "declined");
    assertEquals(List.of("mail"), server.names());
  }

  @Test
  void aFailureThatAnotherErrorHidesDoesNotMakeThatErrorFinal() {
    assertPassFails(
        Result.RETRIED, job -> job.all(failing(1, "read"), () -> job.step("pay", DECLINE)), "503");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anErrorBesideAWaitIsRetriedUnseenOnceTheWaitHasBegun(boolean isStep) {
    Action work = failing(1, "ask");
    assertPassFails(
        Result.RETRIED,
        job -> {
          try {
            job.all(() -> job.sleep("rest"), isStep ? () -> job.step("ask", work) : work);
          } catch (Exception e) {
            effects.add("caught");
          }
        },
        "503");
    assertEquals(List.of("rest"), server.names());
    assertEquals(List.of(), effects);
  }

  @Test
  void aBranchThatWaitsKeepsItsPlace() {
    execution.pass(job ->
        job.all(2, List.of(() -> job.sleep("a"), () -> job.sleep("b"), () -> job.step("c"))));

    assertEquals(List.of("a", "b"), server.names());
  }

  @Test
  void aWaitBeginsAndEndsWhileAStepRuns() {
    CountDownLatch awake = new CountDownLatch(1);
    assertEquals(
        Result.COMPLETED,
        execution.pass(job ->
            job.all(
                () -> job.step("export", awake::await),
                () -> {
                  job.sleep("pause", Duration.ZERO);
                  awake.countDown();
                })));
  }

  @Test
  void aThousandBranchesReturnTheirValuesInOrder() {
    List<Integer> numbers = IntStream.range(0, 1000).boxed().toList();
    assertCompletes(job ->
        assertEquals(
            numbers,
            job.pass.all(
                1000,
                numbers.stream()
                    .<Callable<Integer>>map(each ->
                        () -> {
                          job.sleep("rest " + each);
                          return each;
                        })
                    .toList())));
  }

  @Test
  void aCallOnAnotherThreadFailsTheAttemptBeforeItActs() {
    assertPassFails(
        Result.RETRIED,
        job -> {
          try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var _ = threads.submit(() -> job.pass.step("a", _ -> effects.add("a")));
          }
          job.step("b");
        },
        "step(\"a\")",
        "job.all",
        "waitForAny");
    assertEquals(List.of(), effects);
  }

  @Test
  void aMisuseFailsTheExecution() {
    Map<String, Handler> byError =
        Map.of(
            "in concurrent branches", job -> job.all(() -> job.step("a"), () -> job.step("a")),
            "all() was called inside a step", job -> job.step("b", job::all),
            "the concurrency 0", job -> job.all(0, List.of()),
            "1001 branches", job -> job.all(1, Collections.nCopies(1001, () -> {})));

    byError.forEach((error, handler) -> assertPassFails(Result.FAILED, handler, error));
  }

  @Test
  void eachWaitConsumesOneEventAndOnlyALaterValueHasItsUseInTheDecision() {
    for (int i = 1; i <= 4; i++) {
      server.send(Duration.ofMinutes(i), "paid", "p" + i);
    }

    assertCompletes(
        job -> {
          job.step("1 " + job.event("paid", Duration.ofSeconds(1)));
          job.step("2 " + job.any("next", HOUR, "voided", "paid"));
          job.step("3 " + job.event("paid", HOUR));
          job.step("4 " + job.any("next", HOUR, "voided", "paid"));
          job.step("5 " + job.event("paid", HOUR));
          job.step("6 " + job.any("next", HOUR, "voided", "paid"));
        },
        "1 null",
        "2 p1",
        "3 p2",
        "4 p3",
        "5 p4",
        "6 null");
    assertEquals(Map.of("event", "paid"), server.valueOf("next (decision)", 1));
    assertEquals(Map.of("event", "paid", "use", 4L), server.valueOf("next (decision)", 2));
  }

  @Test
  void branchesNeverConsumeTheSameEvent() {
    for (int i = 1; i <= 3; i++) {
      server.send(Duration.ofMinutes(i), "seat", "s" + i);
    }

    assertCompletes(
        job ->
            job.all(
                () -> job.step("a " + job.any("a", HOUR, "seat")),
                () -> job.step("b " + job.any("b", HOUR, "seat")),
                () -> job.step("c " + job.event("seat", HOUR))),
        "c s1",
        "a s2",
        "b s3");
  }
}
