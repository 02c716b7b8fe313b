package io.scheduleddb.sdk.worker;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.client.JobContext;
import io.scheduleddb.client.JobFailedException;
import io.scheduleddb.client.JsonObject;
import io.scheduleddb.client.NewJob;
import io.scheduleddb.client.Step;
import io.scheduleddb.client.StepAction;
import io.scheduleddb.client.StepFailedException;
import io.scheduleddb.testkit.cluster.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/// Runs handlers that act on the final failure of a step.
class TryStepIT extends ExplicitCallsFixture {
  private final AtomicInteger calls = new AtomicInteger();

  record Booking(String code) {}

  private StepAction failing(int times, String effect) {
    return () -> {
      if (calls.incrementAndGet() <= times) {
        throw new IOException("503");
      }
      effects.add(effect);
    };
  }

  private void saga(JobContext job, StepAction generate) throws Exception {
    note(job, "charge");
    try {
      job.tryStep("generate", generate);
    } catch (StepFailedException e) {
      note(job, "refund after " + e.step() + ": " + e.reason());
      throw e;
    }
    note(job, "deliver");
  }

  private static List<Long> backoffSeconds(String id) {
    return steps(id).stream()
        .filter(each -> each.name().endsWith(" (backoff)"))
        .map(each -> Duration.between(each.startedAt(), each.until().orElseThrow()).toSeconds())
        .toList();
  }

  @Test
  void theLastFailureIsUndoneOnceAndEndsTheExecution() {
    start("a", job -> saga(job, failing(3, "generate")));
    NODE.advance(HOUR);
    assertEquals(List.of("charge", "refund after generate: java.io.IOException: 503"), effects);
    assertFailedWith("a", "generate");
    var attempt = execution("a").attempts().getFirst();
    assertEquals(
        "the step \"generate\" failed: java.io.IOException: 503",
        attempt.errorMessage().orElseThrow());
    assertEquals(3, attempt.log().stream().filter(line -> line.startsWith("Try ")).count());
  }

  @Test
  void aLoopSkipsOnlyTheItemThatKeepsFailingAndEachCallHasOneKey() {
    List<String> keys = new CopyOnWriteArrayList<>();
    start(
        "a",
        job -> {
          for (String item : List.of("x", "y", "z")) {
            try {
              job.tryStep(
                  "sync",
                  () -> {
                    keys.add(job.idempotencyKey("sync"));
                    failing(4, item).run();
                  });
            } catch (StepFailedException e) {
              note(job, "skip " + item);
            }
          }
        });
    NODE.advance(HOUR);
    assertCompletedWith("skip x", "y", "z");
    assertEquals(List.of(0, 0, 0, 3, 3, 5), keys.stream().map(keys::indexOf).toList());
    assertEquals(
        List.of("sync (backoff) 1", "sync (backoff) 2", "sync (backoff) 4"),
        stepNames("a").stream().filter(each -> each.contains("backoff")).toList());
  }

  @Test
  void failedTriesAreStoredInTheFormatOfAllSdks() {
    List<String> keys = new CopyOnWriteArrayList<>();
    start(
        "a",
        job -> {
          try {
            job.tryStep(
                "book",
                Booking.class,
                2,
                () -> {
                  keys.add(job.idempotencyKey("book"));
                  throw new JobFailedException(keys.size() == 1 ? "busy" : "é".repeat(600));
                });
          } finally {
            keys.add(job.idempotencyKey("book"));
            note(job, "end");
          }
        });
    NODE.advance(HOUR);
    assertEquals(
        List.of("book 1", "book (backoff) 1", "book 2", "book (failed) 2", "end 1"),
        stepNames("a"));
    assertEquals(1, Set.copyOf(keys).size());
    String first =
        "{\"(failed)\":{\"key\":\"%s\",\"reason\":\"busy\",\"last\":false,\"delay_ms\":1000}}"
            .formatted(keys.getFirst());
    assertEquals(JsonObject.parse(first).asMap(), steps("a").getFirst().result());
    assertEquals(
        Map.of(
            "(failed)",
            Map.of("key", keys.getFirst(), "reason", "é".repeat(254) + "…", "last", true)),
        steps("a").get(2).result());
  }

  @Test
  void theBackoffDoublesUpToAnHourUnlessAFailureHasItsOwn() {
    start(
        "a",
        job -> {
          Booking booking =
              job.tryStep(
                  "book",
                  Booking.class,
                  9,
                  Duration.ofMinutes(10),
                  () ->
                      switch (calls.incrementAndGet()) {
                        case 2 -> throw JobFailedException.retryAfter(DAY, "closed");
                        case 5 -> new Booking("B-7");
                        default -> throw new IOException("503");
                      });
          note(job, booking.code());
        });
    NODE.advance(DAY.multipliedBy(2));
    assertCompletedWith("B-7");
    assertEquals(List.of(600L, 86_400L, 2400L, 3600L), backoffSeconds("a"));
  }

  @Test
  void aPermanentFailureEndsTheTriesAndAWrappedOneIsStillFinal() {
    start(
        "a",
        job -> {
          try {
            job.tryStep(
                "pay",
                () -> {
                  throw JobFailedException.permanent("declined");
                });
          } catch (StepFailedException e) {
            throw new IllegalStateException(e);
          }
        });
    assertFailedWith("a", "the step \"pay\" failed: declined");
    assertEquals(List.of(), stepNames("a"));
  }

  @Test
  void moreAttemptsDoNotReviveAStepThatWasGivenUp() {
    start(
        "a",
        job -> {
          try {
            job.tryStep("primary", effects.isEmpty() ? 1 : 5, failing(1, "primary"));
          } catch (StepFailedException e) {
            note(job, "fallback");
          }
          job.sleep("rest", HOUR);
        });
    NODE.advance(DAY);
    assertCompletedWith("fallback");
  }

  @Test
  void aRateLimitAnErrorAndAStopCountAsNoTry() throws Exception {
    CountDownLatch blocked = new CountDownLatch(1);
    CountDownLatch never = new CountDownLatch(1);
    start(
        "a",
        job ->
            job.tryStep(
                "send",
                1,
                () -> {
                  switch (calls.incrementAndGet()) {
                    case 1 -> throw JobFailedException.rateLimited(HOUR, "429");
                    case 2 -> throw new NoClassDefFoundError("Mailer");
                    case 3 -> {
                      blocked.countDown();
                      never.await();
                    }
                    default -> effects.add("sent");
                  }
                }));
    var advance = threads.submit(() -> NODE.advance(DAY));
    blocked.await();
    worker.close();
    advance.get();
    startWorker();
    NODE.advance(DAY);
    assertCompletedWith("sent");
    assertEquals(List.of("send 1"), stepNames("a"));
  }

  @Test
  void anUndoAfterTheLastAttemptOfAPlainStepIsRetried() {
    start(
        NewJob.now().set("retry", Map.of("max_attempts", 2)),
        "a",
        job -> {
          try {
            job.step("generate", failing(2, "generate"));
          } catch (StepFailedException e) {
            job.step("refund", failing(3, "refund after " + e.reason()));
            throw e;
          }
        });
    NODE.advance(DAY);

    assertEquals(List.of("refund after java.io.IOException: 503"), effects);
    assertEquals(List.of("generate 1", "generate (failed) 1", "refund 1"), stepNames("a"));
    assertEquals(3, execution("a").attempts().size());
  }

  @Test
  void triesThatIgnoreTheirStopFailWithoutUsingAnAttempt() {
    CompletableFuture<Boolean> released = new CompletableFuture<>();
    start(
        NewJob.now().workTimeout(Duration.ofSeconds(4)).set("retry", Map.of("max_attempts", 1)),
        "a",
        job -> {
          try {
            job.tryStep("render", 2, Duration.ZERO, released::join);
          } catch (StepFailedException e) {
            note(job, e.reason());
          }
        });
    Await.LONG.until("the execution ends", () -> execution("a").outcome().isPresent());
    released.complete(true);

    assertCompletedWith("it didn't end before the work timeout");
  }

  @Test
  void aMisuseFailsTheExecutionAtOnceAndStoresNoTry() {
    StepAction nothing = () -> {};
    start("none", job -> job.tryStep("x", 0, nothing));
    start("many", job -> job.tryStep("x", 101, nothing));
    start("backoff", job -> job.tryStep("x", 2, Duration.ofSeconds(-1), nothing));
    start("name", job -> job.tryStep("x".repeat(119), nothing));
    start("inner", job -> job.tryStep("x", () -> job.step("y", nothing)));
    start("outer", job -> job.step("y", () -> job.tryStep("x", nothing)));
    start("wait", job -> job.tryStep("x", () -> job.sleep("y", HOUR)));
    start("marker", job -> job.tryStep("x", Map.class, () -> Map.of("(failed)", 1)));
    start("large", job -> job.tryStep("x", String.class, () -> "x".repeat(300_000)));
    Map.of(
            "none", "has 0 attempts; expected 1 to 100",
            "many", "has 101 attempts",
            "backoff", "has the backoff PT-1S",
            "name", "has 119 characters; expected 1 to 118",
            "inner", "step(\"y\") was called inside tryStep(\"x\")",
            "outer", "tryStep(\"x\") was called inside a step",
            "wait", "sleep(\"y\") was called inside tryStep(\"x\")",
            "marker", "which marks a failed try",
            "large", "the limit is")
        .forEach((id, text) -> {
          assertFailedWith(id, text);
          assertEquals(List.<Step>of(), steps(id));
        });
  }
}
