package io.scheduleddb.client.replay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.scheduleddb.client.replay.ModelExecution.Action;
import io.scheduleddb.client.replay.ModelExecution.Handler;
import io.scheduleddb.client.replay.ModelExecution.Result;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks what a pass must reach before it starts anything new. */
class HistoryTest extends ModelFixture {
  /** Returns a handler that sleeps for each name in capitals, and runs a step for each other. */
  private static Handler calls(String names) {
    return job -> {
      for (String name : names.split(" ")) {
        if (Character.isUpperCase(name.charAt(0))) {
          job.sleep(name);
        } else {
          job.step(name);
        }
      }
    };
  }

  @ParameterizedTest
  @CsvSource({
    "a x W c, x, b",
    "a x b W c, x, b",
    "b W c, c, a",
    "a X b W c, X, b",
    "a b b W, b, W"
  })
  void aChangeBeforeAWaitStopsThePassUntilARollback(String changed, String call, String missing) {
    execution.pass(calls("a b W c"));

    assertPassFails(Result.RETRIED, calls(changed), "calls \"" + call, "reached \"" + missing);
    assertCompletes(calls("a b W c"), "a", "b", "c");
  }

  @ParameterizedTest
  @CsvSource({"b a W c, a b c", "a b c, a b c", "a b x W c, a b x c", "a, a b"})
  void otherChangesAndAnEarlyEndContinue(String changed, String expected) {
    execution.pass(calls("a b W c"));

    assertCompletes(calls(changed), expected.split(" "));
  }

  @Test
  void aFinallyBlockDoesNotReachTheHistoryForAnInsertedStep() {
    execution.pass(calls("clean W"));

    assertPassFails(
        Result.RETRIED,
        job -> {
          try {
            job.step("new");
          } finally {
            job.step("clean");
          }
        },
        "Nothing new has run");
  }

  @Test
  void aStepOfAnotherBranchIsHistoryAlthoughItWasStoredAfterTheWait() {
    Action afterTheWait =
        () -> {
          while (server.names().isEmpty()) {
            Thread.sleep(5);
          }
        };
    execution.pass(job -> job.all(() -> job.sleep("W"), () -> job.step("a", afterTheWait)));

    assertPassFails(
        Result.RETRIED, job -> job.all(() -> job.sleep("W"), () -> job.step("b")), "reached \"a\"");
  }

  @Test
  void aStepThatARetryHasPassedByIsHistoryOnlyOnceItIsReachedAgain() {
    execution.pass(job -> {
      job.step("a");
      job.tryStep("b", 2, failing(1, "b"));
    });
    assertEquals(Result.WAITED, execution.pass(calls("b V")));
    assertEquals(Result.WAITED, execution.pass(calls("b V W")));
    assertEquals(Result.WAITED, execution.pass(calls("a b V W X")));

    assertPassFails(Result.RETRIED, calls("b V W X c"), "reached \"a\"");
  }

  @Test
  void theStepsInsideAFailedStepAreNoHistory() {
    assertCompletes(
        job -> {
          Action work =
              () -> {
                job.step("inner");
                DECLINE.run();
              };
          assertThrows(ModelHost.StepFailed.class, () -> job.step("outer", work));
          calls("W next").handle(job);
        },
        "inner",
        "next");
  }

  @Test
  void retiredStepsAndWaitsAreNotNeeded() {
    execution.pass(calls("a send-1 send-2 W"));

    assertCompletes(
        job -> {
          job.pass.retire(name -> name.startsWith("send-") || name.equals("W"));
          calls("a a").handle(job);
        },
        "a",
        "send-1",
        "send-2",
        "a");
  }

  @ParameterizedTest
  @CsvSource({"true, a b", "false, tip a b"})
  void aChangeAppliesOnlyToExecutionsThatBeginWithIt(boolean isOld, String expected) {
    server.send(Duration.ZERO, "early", "");
    if (isOld) {
      execution.pass(calls("a W b"));
    }

    assertCompletes(
        job -> calls(job.pass.changed("tip") ? "tip a W b" : "a W b").handle(job),
        expected.split(" "));
  }

  @Test
  void changedMustPrecedeAllSteps() {
    assertPassFails(
        Result.RETRIED,
        job -> {
          job.step("a");
          var _ = job.pass.changed("tip");
        },
        "at the beginning");
  }

  @Test
  void aNewCallThatKeepsTheHistoryFromItsPermitIsProvenOnlyForItsWorker() {
    execution.pass(calls("old W"));
    execution.patience = ModelExecution.IMPATIENT;
    Handler limited =
        job -> {
          CountDownLatch permit = new CountDownLatch(1);
          job.all(
              () -> {
                try {
                  job.step("new");
                } finally {
                  permit.countDown();
                }
              },
              () -> {
                permit.await();
                job.step("old");
              });
        };

    assertEquals(Result.PAUSED, execution.pass(limited));
    execution.proofs = new HistoryProofs();
    assertEquals(Result.PAUSED, execution.pass(limited));
    assertEquals(Result.COMPLETED, execution.pass(limited));
    assertEquals(List.of("old", "new"), effects);
  }
}
