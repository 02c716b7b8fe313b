package io.scheduleddb.sdk.worker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.client.Execution;
import io.scheduleddb.client.JobContext;
import io.scheduleddb.client.NewJob;
import io.scheduleddb.client.Outcome;
import io.scheduleddb.client.WorkHandler;
import io.scheduleddb.junit.ScheduledDbExtension;
import io.scheduleddb.testkit.cluster.Await;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs handlers that call steps and waits from several threads.
@Tag("extended")
@Timeout(60)
class ConcurrentStepsIT {
  private static final Instant START = Instant.parse("2027-03-01T00:00:00Z");
  private static final Duration HOUR = Duration.ofHours(1);
  private static final Duration DAY = Duration.ofDays(1);

  @RegisterExtension
  static final ScheduledDbExtension NODE = ScheduledDbExtension.startingAt(START);

  private final List<String> events = new CopyOnWriteArrayList<>();
  private final ExecutorService threads = Executors.newCachedThreadPool();

  @AfterEach
  void stopThreads() {
    threads.shutdownNow();
  }

  private void start(WorkHandler handler) {
    NODE.startWorker(
        NODE.client().worker("q").handle("h", handler).handle("child", _ -> events.add("child")));
    NODE.client().jobs().create(NewJob.now().id("a").queue("q").handler("h"));
  }

  private static Execution execution() {
    return NODE.client().executions().get("a", "a@" + START.toEpochMilli());
  }

  private void assertCompletedWith(String... expected) {
    assertEquals(List.of(expected), events);
    assertEquals(Optional.of(Outcome.COMPLETED), execution().outcome(), execution()::toString);
  }

  private void note(JobContext job, String event) throws Exception {
    job.step(event, () -> events.add(event));
  }

  private static Callable<String> sleep(JobContext job, String name, Duration duration) {
    return () -> {
      job.sleep(name, duration);
      return name;
    };
  }

  /// Runs a task in the common pool, which can have a single thread.
  private static CompletableFuture<String> async(Callable<String> task) {
    CompletableFuture<String> future = new CompletableFuture<>();
    var _ =
        CompletableFuture.runAsync(() -> {
          try {
            future.complete(task.call());
          } catch (Throwable e) {
            future.completeExceptionally(e);
          }
        });
    return future;
  }

  @Test
  void theWinnerOfARaceStaysTheSame() {
    CountDownLatch asked = new CountDownLatch(1);
    CountDownLatch decided = new CountDownLatch(1);
    start(job -> {
      CompletableFuture<String> first = new CompletableFuture<>();
      Callable<String> slow =
          () -> {
            asked.countDown();
            decided.await();
            return "A";
          };
      Callable<String> fast =
          () -> {
            asked.await();
            return "B";
          };
      var _ = threads.submit(() -> first.complete(job.step("ask-a", String.class, slow)));
      var _ = threads.submit(() -> first.complete(job.step("ask-b", String.class, fast)));
      String supplier = first.get();
      decided.countDown();
      note(job, "book " + supplier);
      job.sleep("delivery", HOUR);
      note(job, "pay " + supplier);
    });
    NODE.advance(DAY);
    assertCompletedWith("book B", "pay B");
  }

  @Test
  void sequentialStepsOnOtherThreadsCanBeReordered() {
    start(job -> {
      // The second pass asks for the results in the other order.
      for (String name : events.isEmpty() ? List.of("a", "b") : List.of("b", "a")) {
        threads.submit(() -> job.step(name, Boolean.class, () -> events.add(name))).get();
      }
      job.sleep("rest", HOUR);
    });
    NODE.advance(DAY);
    assertCompletedWith("a", "b");
    assertEquals(1, execution().attempts().size());
  }

  @Test
  void aQuickStepDoesNotWaitForItsTimeout() {
    start(job -> {
      var limit = async(sleep(job, "limit", HOUR));
      var quote = async(() -> job.step("ask", String.class, () -> "quote"));
      note(job, "got " + CompletableFuture.anyOf(limit, quote).get());
    });
    NODE.advance(Duration.ZERO);
    assertCompletedWith("got quote");
  }

  @Test
  void anEventEndsARaceWhileAStepIsRunningAndTheLoserIsCancelled() {
    start(job -> {
      Callable<String> hang =
          () -> {
            job.step(
                "hang",
                () -> {
                  events.add("hanging");
                  new CountDownLatch(1).await();
                });
            return "nothing";
          };
      Callable<String> event = () -> job.waitForEvent("stop", String.class, DAY).value();
      note(job, threads.invokeAny(List.of(hang, event)));
      job.sleep("rest", HOUR);
    });
    Await.LONG.until("the step runs", () -> !events.isEmpty());
    NODE.client().jobs().sendEvent("a", "stop", "stopped");
    NODE.advance(DAY);
    assertCompletedWith("hanging", "stopped");
  }

  @Test
  void aBranchThatLostARaceStaysCancelledAfterItsSleepHasEnded() {
    start(job -> {
      Callable<String> escalate =
          () -> {
            job.sleep("patience", DAY);
            note(job, "escalate");
            return "escalated";
          };
      Callable<String> answer =
          () -> job.waitForEvent("answer", String.class, DAY.plus(DAY)).value();
      note(job, threads.invokeAny(List.of(escalate, answer)));
      job.sleep("rest", DAY.plus(DAY));
    });
    NODE.sendEvent("a", "answer", "approved");
    NODE.advance(DAY.multipliedBy(3));
    assertCompletedWith("approved");
  }

  @Test
  void aForkedBranchAdvancesWhileTheHandlerWaits() {
    start(job -> {
      var _ =
          threads.submit(() -> {
            job.sleep("patience", HOUR);
            note(job, "remind");
            return null;
          });
      note(job, job.waitForEvent("answer", String.class, DAY).value());
    });
    NODE.advance(HOUR);
    assertEquals(List.of("remind"), events);
    NODE.sendEvent("a", "answer", "approved");
    assertCompletedWith("remind", "approved");
  }

  /// In later passes, the branch has a pooled thread, and is slower than the handler.
  @ParameterizedTest
  @ValueSource(strings = {"PT0S", "PT30M"})
  void aLaterPassWaitsForABranchOnAPooledThread(Duration handlerSleep) {
    try (ExecutorService pool = Executors.newSingleThreadExecutor()) {
      start(job -> {
        var _ =
            pool.submit(() -> {
              Await.pause(Duration.ofMillis(50));
              job.sleep("patience", HOUR);
              note(job, "remind");
              return null;
            });
        job.sleep("prepare", handlerSleep);
        note(job, job.waitForEvent("answer", String.class, DAY).value());
      });
      NODE.advance(HOUR);
      assertEquals(List.of("remind"), events);
    }
  }

  @Test
  void aBranchThatArrivesAfterTheSuspensionWakesTheExecution() throws Exception {
    CountDownLatch suspended = new CountDownLatch(1);
    try (ExecutorService pool = Executors.newSingleThreadExecutor()) {
      pool.submit(() -> {}).get();
      start(job -> {
        var _ =
            pool.submit(() -> {
              suspended.await();
              note(job, "ask");
              return null;
            });
        note(job, job.waitForEvent("answer", String.class, DAY).value());
      });
      NODE.advance(Duration.ZERO);
      suspended.countDown();
      Await.LONG.until("the branch has run", () -> !events.isEmpty());
      NODE.advance(HOUR);
      NODE.sendEvent("a", "answer", "approved");
      assertCompletedWith("ask", "approved");
    }
  }

  @Test
  void eachConcurrentGroupHasItsOwnTimeout() {
    start(job -> {
      Map<String, NewJob> late = Map.of("k", NewJob.in(HOUR.multipliedBy(2)).handler("child"));
      List<Callable<Boolean>> groups =
          List.of(
              () -> job.children("patient", late).isTimedOut(),
              () -> job.children("offer", late, HOUR).isTimedOut());
      for (Future<Boolean> each : threads.invokeAll(groups)) {
        note(job, "timed out: " + each.get());
      }
    });
    NODE.advance(DAY);
    assertCompletedWith("child", "timed out: false", "timed out: true");
  }

  @Test
  void aStepThatFailsBesideAWaitIsRetriedWithoutWaiting() {
    start(job -> {
      Callable<String> ask =
          () ->
              job.step(
                  "ask",
                  String.class,
                  () -> {
                    events.add("ask " + job.attempt());
                    if (job.attempt() == 1) {
                      throw new IOException("down");
                    }
                    return "asked";
                  });
      try {
        for (Future<String> each :
            List.of(threads.submit(sleep(job, "rest", DAY)), threads.submit(ask))) {
          each.get();
        }
      } finally {
        note(job, "cleanup");
      }
    });
    NODE.advance(HOUR);
    assertEquals(List.of("ask 1", "ask 2"), events);
    NODE.advance(DAY);
    assertCompletedWith("ask 1", "ask 2", "cleanup");
  }

  private Callable<String> failOnce(JobContext job) {
    return () ->
        job.step(
            "ask",
            String.class,
            () -> {
              events.add("ask " + job.attempt());
              if (job.attempt() == 1) {
                throw new IOException("down");
              }
              return "asked";
            });
  }

  @Test
  void aFinallyStepDoesNotHideAFailedBranchFromJoin() {
    start(job -> {
      try {
        CompletableFuture.allOf(async(sleep(job, "rest", DAY)), async(failOnce(job))).join();
      } finally {
        note(job, "cleanup");
      }
    });
    NODE.advance(HOUR);
    assertEquals(List.of("ask 1", "ask 2"), events);
    NODE.advance(DAY);
    assertCompletedWith("ask 1", "ask 2", "cleanup");
  }

  @Test
  void invokeAnyOutlastsAFailedStep() {
    start(job -> note(job, threads.invokeAny(List.of(failOnce(job), sleep(job, "rest", HOUR)))));
    NODE.advance(DAY);
    assertCompletedWith("ask 1", "rest");
  }

  @Test
  void invokeAllOutlastsAFailedStepWhichIsRetriedIfItIsThenThrown() {
    start(job -> {
      var futures = threads.invokeAll(List.of(failOnce(job), sleep(job, "rest", HOUR)));
      note(job, "joined");
      futures.getFirst().get();
    });
    NODE.advance(DAY);
    assertCompletedWith("ask 1", "joined", "ask 2");
  }

  @Test
  void aParallelStreamRunsEachStepOnce() {
    start(job -> {
      IntStream.range(0, 40)
          .parallel()
          .forEach(i -> {
            try {
              note(job, "item " + i);
            } catch (Exception e) {
              throw new IllegalStateException(e);
            }
          });
      job.sleep("rest", HOUR);
    });
    NODE.advance(DAY);
    assertEquals(40, events.size());
    assertEquals(Optional.of(Outcome.COMPLETED), execution().outcome());
  }

  @Test
  void aWaitOnAThreadOfAStepFailsTheExecution() {
    start(job -> job.step("outer", () -> threads.submit(sleep(job, "inner", HOUR)).get()));
    NODE.advance(Duration.ZERO);
    assertTrue(execution().toString().contains("wait between steps"), execution()::toString);
    assertEquals(Optional.of(Outcome.FAILED), execution().outcome());
  }
}
