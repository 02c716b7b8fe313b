package io.scheduleddb.client.replay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.client.replay.ModelExecution.Action;
import io.scheduleddb.client.replay.ModelExecution.Handler;
import io.scheduleddb.client.replay.ModelExecution.Result;
import io.scheduleddb.client.replay.ModelHost.StepFailed;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

/** Checks when a handler sees the failure of a step, and when that failure becomes permanent. */
class StepFailuresTest extends ModelFixture {
  private static Handler saga(Action generate, Action refund) {
    return job -> {
      job.step("charge");
      try {
        job.step("generate", generate);
      } catch (Exception e) {
        if (job.isLastAttempt()) {
          job.step("refund", refund);
        }
        throw e;
      }
      job.step("deliver");
    };
  }

  @Test
  void anErrorThatIsRetriedStartsNoStepInCatchOrFinally() {
    Action work = failing(1, "build");
    assertCompletes(
        job -> {
          try {
            job.step("build", work);
          } catch (Throwable e) {
            assertTrue(job.pass.outcome().isSuspended());
            job.step("undo");
          } finally {
            job.step("clean");
          }
        },
        "build",
        "clean");
    assertEquals(List.of("503"), execution.errors);
  }

  @Test
  void anUndoAfterTheLastAttemptHasItsOwnRetriesAndNoRedeliveryDelivers() {
    server.maxAttempts = 2;
    Handler handler = saga(failing(2, "generate"), failing(1, "refund"));

    assertEquals(Result.FAILED, execution.run(handler));
    server.redeliver();
    assertPassFails(Result.FAILED, handler, "generate failed: 503");

    assertEquals(List.of("charge", "refund"), effects);
    assertEquals(List.of("charge", "generate", "generate (failed)", "refund"), server.names());
  }

  @Test
  void anUncaughtFailureIsReportedAsItsOriginalAndRunsAgainInARedelivery() {
    server.maxAttempts = 1;
    Action work = failing(1, "send");
    Handler handler = job -> job.step("send", work);

    assertEquals(Result.FAILED, execution.run(handler));
    assertEquals(List.of("503"), execution.errors);
    assertEquals("send", execution.host.failedStep);
    server.redeliver();
    assertCompletes(handler, "send");
  }

  @Test
  void aRedeliveryRepeatsOnlyTheLastTry() {
    Action work = failing(3, "send");
    Handler handler = job -> job.tryStep("send", 2, work);

    assertEquals(Result.FAILED, execution.run(handler));
    assertPassFails(Result.FAILED, handler, "send failed: 503");
    assertCompletes(handler, "send");
  }

  @Test
  void anOwnErrorAfterACaughtFailureIsRetriedWithoutTheStep() {
    Action pay = failing(1, "pay");
    Action read = failing(1, "read");
    assertCompletes(
        job -> {
          assertThrows(StepFailed.class, () -> job.tryStep("pay", 1, pay));
          read.run();
        },
        "read");
  }

  @Test
  void anOwnErrorInTheLastAttemptStoresNoCaughtFailure() {
    server.maxAttempts = 1;
    assertPassFails(
        Result.FAILED,
        job -> {
          assertThrows(StepFailed.class, () -> job.step("pay", DECLINE));
          throw new IOException("no fallback");
        },
        "no fallback");
    assertEquals(List.of(), server.names());
  }

  @Test
  void aSnoozeStoresNoFailureButACompletionDoes() {
    Handler caught = job -> assertThrows(StepFailed.class, () -> job.step("a", DECLINE));

    execution.pass(job -> {
      caught.handle(job);
      job.pass.snooze(ModelExecution.HOUR);
    });
    assertEquals(List.of(), server.names());
    assertCompletes(caught);
    assertEquals(List.of("a", "a (failed)"), server.names());
  }

  @Test
  void aMarkerThatACrashHasLostIsStoredBeforeTheNextStep() {
    Handler handler = saga(DECLINE, () -> {});
    execution.movesUntilKill = 4;
    execution.pass(handler);
    assertEquals(List.of("charge", "generate"), server.names());

    execution.movesUntilKill = Integer.MAX_VALUE;
    execution.pass(handler);
    assertEquals(List.of("charge", "generate", "generate (failed)", "refund"), server.names());
  }

  @Test
  void aRateLimitAndAStopAreNotFinalInTheLastAttempt() {
    server.maxAttempts = 1;
    execution.pass(
        saga(
            () -> {
              throw new ModelHost.RateLimit();
            },
            () -> {}));
    execution.pass(
        saga(
            () -> {
              execution.host.timeOut();
              new CountDownLatch(1).await();
            },
            () -> {}));

    assertEquals(List.of("charge"), server.names());
  }

  @Test
  void anOwnErrorAfterAnUndoInTheLastAttemptIsFinalAlthoughTheBudgetWasReset() {
    server.maxAttempts = 2;
    server.retry("release");

    assertPassFails(
        Result.FAILED,
        job -> {
          assertTrue(job.isLastAttempt());
          job.step("release");
          throw new IOException("no stock");
        },
        "no stock");
  }

  @Test
  void theCallAfterAFinalFailureHasANewKey() {
    assertEquals(
        Result.COMPLETED,
        execution.run(job -> {
          Action work = () -> effects.add(job.pass.key("mail"));
          job.step("mail", work);
          assertThrows(
              StepFailed.class,
              () ->
                  job.step(
                      "mail",
                      () -> {
                        work.run();
                        DECLINE.run();
                      }));
          job.sleep("night");
          job.step("mail", work);
          job.step("mail", work);
        }));
    assertEquals(List.of(0, 1, 2, 3), effects.stream().map(effects::indexOf).toList());
  }

  @Test
  void aPlainStepContinuesStoredTriesWithTheirKey() {
    execution.pass(job ->
        job.tryStep(
            "book",
            3,
            () -> {
              effects.add(job.pass.key("book"));
              throw new IOException("503");
            }));

    String key = effects.getFirst();
    assertCompletes(job -> job.step("book", () -> effects.add(job.pass.key("book"))), key, key);
  }

  @Test
  void theWorkOfAnOuterStepGetsTheErrorOfANestedOne() {
    assertCompletes(job -> {
      job.step(
          "outer",
          () -> assertThrows(IOException.class, () -> job.step("inner", failing(1, "inner"))));
      job.sleep("night");
    });
    assertEquals(List.of("outer", "night"), server.names());
  }

  @Test
  void theMarkerOfALongNameIsShortened() {
    String name = "x".repeat(128);
    assertCompletes(job -> assertThrows(StepFailed.class, () -> job.step(name, DECLINE)));
    assertEquals("x".repeat(119) + " (failed)", server.names().getLast());
  }

  @Test
  void anExceptionThatRelease15HasStoredStopsThePassUnlessItIsRevoked() {
    Handler handler = job -> job.step("card");
    server.apply(Map.of("action", "step", "name", "card", "failure", true, "result", Map.of()));
    assertPassFails(Result.RETRIED, handler, "\"card\"", "1.5 worker", "restart");

    Object note = Map.of("retried", List.of(Map.of("name", "card", "use", 1)));
    server.apply(
        Map.of(
            "action",
            "step",
            "name",
            "(retried steps)",
            "use",
            1000,
            "failure",
            true,
            "result",
            note));
    assertCompletes(handler, "card");
  }

  @Test
  void aTryThatIgnoresItsStopIsGivenUpWhileItRuns() {
    server.maxAttempts = 1;
    execution.workTimeout = Duration.ofSeconds(2);
    Handler handler =
        job -> {
          try {
            job.tryStep("render", 1, () -> execution.host.earlySuspension.join());
          } catch (StepFailed e) {
            job.step(e.getMessage());
          }
        };

    assertCompletes(handler, "render failed: it didn't end before the work timeout");
  }

  @Test
  void aTryThatSucceedsAfterItsStopIsStored() {
    execution.workTimeout = Duration.ofSeconds(4);
    Action slow = () -> assertThrows(InterruptedException.class, new CountDownLatch(1)::await);

    assertCompletes(
        job -> {
          job.tryStep("render", 1, slow);
          job.step("publish");
        },
        "publish");
    assertEquals(List.of(), execution.errors);
  }
}
