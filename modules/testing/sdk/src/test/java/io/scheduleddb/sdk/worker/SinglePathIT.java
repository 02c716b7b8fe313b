package io.scheduleddb.sdk.worker;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.client.JobContext;
import io.scheduleddb.client.JobFailedException;
import io.scheduleddb.client.JobStatus;
import io.scheduleddb.client.NewJob;
import io.scheduleddb.client.RequestOption;
import io.scheduleddb.client.WorkHandler;
import io.scheduleddb.junit.ScheduledDbExtension;
import io.scheduleddb.testkit.cluster.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Semaphore;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Checks against a real node that sagas, races and loops take one path.
@Tag("extended")
@Timeout(55)
class SinglePathIT {
  private static final Duration HOUR = Duration.ofHours(1);
  private static final Duration DAY = Duration.ofDays(1);

  /// Work outside steps that outlasts the worker's grace period.
  private static final Duration READ = Duration.ofMillis(700);

  @RegisterExtension static final ScheduledDbExtension NODE = ScheduledDbExtension.start();

  private final List<String> effects = new CopyOnWriteArrayList<>();
  private final List<String> warnings = new CopyOnWriteArrayList<>();
  private final Logger logger = Logger.getLogger("io.scheduleddb.client");
  private final ExecutorService pool = Executors.newFixedThreadPool(3);

  @BeforeEach
  void watchLog() {
    logger.setLevel(Level.WARNING);
    logger.setFilter(entry -> !warnings.add(entry.getMessage()));
  }

  @AfterEach
  void cleanUp() {
    pool.shutdownNow();
    logger.setFilter(null);
    logger.setLevel(null);
  }

  private static void start(WorkHandler handler) {
    NODE.startWorker(NODE.client().worker("q").handle("h", handler));
    create("a");
  }

  private static void create(String id) {
    NODE.client()
        .jobs()
        .create(
            NewJob.now().id(id).queue("q").handler("h").set("retry", Map.of("max_attempts", 3)));
  }

  private void step(JobContext job, String name, int failures) throws Exception {
    job.step(
        name,
        () -> {
          effects.add(name);
          if (Collections.frequency(effects, name) <= failures) {
            throw new IOException("down");
          }
        });
  }

  private static Callable<String> event(JobContext job, String name) {
    return () -> job.waitForEvent(name, String.class, DAY.multipliedBy(30)).value();
  }

  private static Callable<String> deadline(JobContext job) {
    return () -> {
      job.sleep("deadline", DAY);
      return "cancel";
    };
  }

  private void assertEnds(JobStatus status, String expected) {
    NODE.advance(DAY.multipliedBy(5));
    assertEquals(expected, String.join(" ", effects));
    assertEquals(status, NODE.client().jobs().get("a").status());
  }

  private void awaitWarning(String text) {
    Await.LONG.until(
        "the worker warns", () -> warnings.stream().anyMatch(each -> each.contains(text)));
  }

  @Test
  void rethrowingAfterAnUndoInTheLastAttemptIsFinal() {
    start(job -> {
      step(job, "reserve", 0);
      try {
        step(job, "charge", 3);
      } catch (IOException e) {
        if (job.isLastAttempt()) {
          step(job, "release", 0);
        }
        throw e;
      }
      step(job, "ship", 0);
    });
    assertEnds(JobStatus.FAILED, "reserve charge charge charge release");
  }

  @Test
  void anUndoThatFailsIsRepeatedInsteadOfTheForwardStep() {
    start(job -> {
      step(job, "hotel", 0);
      try {
        step(job, "flight", 1);
      } catch (IOException e) {
        step(job, "undo", 1);
        throw JobFailedException.permanent("no flight");
      }
    });
    assertEnds(JobStatus.FAILED, "hotel flight undo undo");
  }

  @Test
  void aStepThatIsNamedAfterTheAttemptDoesNotResetTheBudget() {
    start(job -> {
      step(job, "note" + job.attempt(), 0);
      step(job, "charge", 9);
    });
    assertEnds(JobStatus.FAILED, "note1 charge note2 charge note3 charge");
  }

  @Test
  void aWinnerThatIsSlowOrHasAnAddedStepInLaterPassesStillWins() {
    start(job -> {
      Callable<String> paid =
          () -> {
            Await.pause(effects.isEmpty() ? Duration.ZERO : READ);
            String value = event(job, "paid").call();
            if (!effects.isEmpty()) {
              step(job, "added", 0);
            }
            return value;
          };
      step(job, pool.invokeAny(List.of(paid, deadline(job))), 0);
      job.sleep("follow-up", DAY.plus(DAY));
    });
    NODE.advance(HOUR);
    NODE.sendEvent("a", "paid", "ship");
    assertEnds(JobStatus.COMPLETED, "ship added");
  }

  private String read() throws InterruptedException {
    Await.pause(effects.isEmpty() ? READ : Duration.ZERO);
    return "";
  }

  private void assertSlowWinnerShips(ExecutorService executor, Callable<String> read) {
    start(job -> {
      var race = new ExecutorCompletionService<String>(executor);
      var _ = race.submit(deadline(job));
      var _ =
          race.submit(() -> {
            String value = event(job, "paid").call();
            read.call();
            return value;
          });
      step(job, race.take().get(), 0);
      job.sleep("follow-up", DAY.plus(DAY));
    });
    NODE.advance(HOUR);
    NODE.sendEvent("a", "paid", "ship");
    assertEnds(JobStatus.COMPLETED, "ship");
  }

  @Test
  void aWinnerThatReadsAfterItsLastCallWinsInAThreadPool() {
    assertSlowWinnerShips(pool, this::read);
  }

  @Test
  void aWinnerThatReadsAfterItsLastCallWinsInAForkJoinPool() {
    assertSlowWinnerShips(ForkJoinPool.commonPool(), this::read);
  }

  @Test
  void aWinnerThatReadsOnAnotherThreadWins() {
    assertSlowWinnerShips(pool, () -> pool.submit(this::read).get());
  }

  @Test
  void aRaceKeepsItsFirstWinnerIfABranchBlocksOnAPermit() {
    start(job -> {
      var race = new ExecutorCompletionService<String>(pool);
      var permit = new Semaphore(effects.size());
      var _ = race.submit(deadline(job));
      var _ =
          race.submit(() -> {
            String value = event(job, "paid").call();
            permit.acquire();
            return value;
          });
      try {
        step(job, race.take().get(), 0);
      } finally {
        permit.release();
      }
      job.sleep("follow-up", DAY.plus(DAY));
    });
    NODE.advance(HOUR);
    NODE.sendEvent("a", "paid", "ship");
    assertEnds(JobStatus.COMPLETED, "cancel");
  }

  @Test
  void aWinnerThatReadsAfterItsEventContinuesBeforeTheDeadline() {
    start(job -> {
      Callable<String> paid =
          () -> {
            String value = event(job, "paid").call();
            Await.pause(READ);
            return value;
          };
      step(job, pool.invokeAny(List.of(paid, deadline(job))), 0);
    });
    NODE.advance(HOUR);
    NODE.sendEvent("a", "paid", "ship");
    assertEquals(List.of("ship"), effects);
  }

  @Test
  void aDeadlineStartsBehindTheWaitsOfOtherJobsInAFullPool() {
    CountDownLatch full = new CountDownLatch(3);
    start(job -> {
      var race = new ExecutorCompletionService<String>(pool);
      var paid = race.submit(event(job, "paid"));
      full.countDown();
      full.await();
      var limit = race.submit(deadline(job));
      String winner;
      try {
        winner = race.take().get();
      } catch (ExecutionException e) {
        // Like invokeAny, this outlasts one branch.
        winner = limit.get();
      }
      paid.cancel(true);
      step(job, winner, 0);
    });
    create("b");
    create("c");
    assertEnds(JobStatus.COMPLETED, "cancel cancel cancel");
  }

  @Test
  void aDeadlineBehindTheHandlersOwnWaitsIsNamedInAWarning() {
    start(job ->
        pool.invokeAny(List.of(event(job, "a"), event(job, "b"), event(job, "c"), deadline(job))));
    NODE.advance(HOUR);
    awaitWarning("calls \"deadline\" only after the suspension has freed a thread");
  }

  @Test
  void noStepRunsForASuspensionThatJoinHasWrapped() {
    start(job -> {
      try {
        CompletableFuture.runAsync(() -> job.sleep("rest", HOUR), pool).join();
        step(job, "ship", 0);
      } catch (CompletionException e) {
        step(job, "refund", 0);
      }
    });
    assertEnds(JobStatus.COMPLETED, "ship");
  }

  @Test
  void aRepairedGroupInABranchDoesNotWaitForItsSuccessors() {
    start(job -> {
      if (!job.jobId().equals("a")) {
        step(job, "child", 1);
        return;
      }
      NewJob child = NewJob.now().handler("h").set("retry", Map.of("max_attempts", 1));
      var group = pool.submit(() -> job.children("parts", Map.of("k", child))).get();
      step(job, "report", 0);
      group.throwIfIncomplete();
    });
    assertEnds(JobStatus.FAILED, "child report");
    String id = NODE.client().jobs().executions("a").findFirst().orElseThrow().executionId();
    NODE.client().executions().redeliver(id, RequestOption.failedChildren());
    assertEnds(JobStatus.COMPLETED, "child report child");
  }

  @Test
  void aBranchCanSnooze() {
    start(job -> {
      if (effects.isEmpty()) {
        pool.submit(
                () -> {
                  step(job, "poll", 0);
                  job.snooze(HOUR);
                  return null;
                })
            .get();
      }
      step(job, "done", 0);
    });
    assertEnds(JobStatus.COMPLETED, "poll done");
  }

  @Test
  void aWaitThatTimedOutCanBeRepeated() {
    start(job -> {
      while (job.waitForEvent("ok", String.class, DAY).isTimedOut()) {
        step(job, "remind", 0);
      }
    });
    NODE.advance(HOUR.multipliedBy(50));
    NODE.sendEvent("a", "ok", "yes");
    assertEnds(JobStatus.COMPLETED, "remind remind");
  }

  @Test
  void aRetryThatNeverReachesItsFailedStepWarns() {
    start(job -> {
      for (String user : Stream.of("ada", "bob").filter(each -> !effects.contains(each)).toList()) {
        job.step(
            "send",
            () -> {
              if (user.equals("bob")) {
                throw new IOException("down");
              }
              effects.add(user);
            });
      }
    });
    assertEnds(JobStatus.COMPLETED, "ada");
    awaitWarning("without reaching the step \"send\"");
  }
}
