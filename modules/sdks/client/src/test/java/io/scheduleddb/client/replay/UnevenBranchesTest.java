package io.scheduleddb.client.replay;

import static io.scheduleddb.client.replay.SimulatedJob.HOUR;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.client.replay.SimulatedJob.Code;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks branches whose pace changes between passes, or whose work runs on other threads. */
class UnevenBranchesTest {
  private SimulatedExecution execution = new SimulatedExecution(0);

  private static Code race(boolean cancels, Code payment, Code deadline) {
    return job -> {
      var tasks = job.fork(true, payment, deadline);
      String winner = cancels ? job.threads().invokeAny(tasks) : job.threads().anyOf(tasks);
      job.step("after " + winner);
      job.sleep("rest", HOUR);
      job.sleep("follow-up", HOUR);
      return job.step("end " + winner);
    };
  }

  private void assertEffects(String... effects) {
    assertEquals(List.of(effects), execution.effects, execution::toString);
    assertEquals(List.of(), execution.errors, execution::toString);
  }

  /** The deployed branch has its deadline at {@code d}, a new step at {@code n}, and reads. */
  @ParameterizedTest
  @ValueSource(strings = {"dn", "nd", "drn", "dnr", "nrd", "rdn", "rnd"})
  void aStepAddedToTheWinnerDoesNotLetALateEventWin(String deployed) throws Exception {
    for (int seed = 0; seed < 4; seed++) {
      execution = new SimulatedExecution(seed);
      execution.server.eventDelays.put("paid", 25_000L);
      long stepMs = seed < 2 ? 3000 : 70_000;
      Code payment =
          job -> job.read(job.threads().now < HOUR ? 8000 : 20) + job.event("paid", 9 * HOUR);
      Code deadline =
          job -> {
            for (char part : (job.threads().now < HOUR ? "d" : deployed).toCharArray()) {
              switch (part) {
                case 'd' -> job.sleep("limit", 10_000);
                case 'r' -> job.read(3000);
                default ->
                    job.step(
                        "new",
                        () -> {
                          job.effect("new" + job.read(stepMs));
                          return "";
                        });
              }
            }
            return "limit";
          };
      execution.run(race(seed % 2 == 0, payment, deadline));
      assertEffects("after limit", "new", "end limit");
    }
  }

  @ParameterizedTest
  @CsvSource({"true, 0", "false, 0", "true, 60000", "false, 60000"})
  void aWinnerCanReadOnAnotherThread(boolean cancels, long outageMs) throws Exception {
    execution.outageMs = outageMs;
    execution.server.eventDelays.put("paid", 4000L);
    Code payment =
        job -> job.event("paid", HOUR) + job.fork(true, _ -> job.read(5000)).getFirst().get();
    execution.run(race(cancels, payment, job -> job.sleep("limit", 28_000)));
    assertEffects("after paid", "end paid");
    assertEquals(0, execution.expiries());
  }

  @ParameterizedTest
  @CsvSource({"1, 1500, 2000", "1, 8000, 2000", "2, 5000, 2000", "1, 5000, 3600000"})
  void joinedBranchesCanReadBeforeAndBehindASemaphore(int permits, int readMs, long sleepMs)
      throws Exception {
    for (int seed = 0; seed < Integer.getInteger("replay.count", 8); seed++) {
      execution = new SimulatedExecution(seed);
      Random random = new Random(new SplittableRandom(seed).nextLong());
      boolean usesFutures = seed % 2 == 1;
      execution.run(job -> {
        var tasks = job.fork(true, batch(job, random, permits, readMs, sleepMs));
        if (usesFutures) {
          job.threads().allOf(tasks);
        } else {
          job.threads().invokeAll(tasks);
        }
        return job.sleep("rest", HOUR);
      });
      assertEquals(List.of(), execution.errors, execution::toString);
      assertEquals(List.of(), execution.warnings, execution::toString);
      assertEquals(permits + 2, execution.effects.size(), execution::toString);
      assertTrue(execution.threads.longestStallMs < 30_000, execution::toString);
    }
  }

  @Test
  void aCallThatWasQueuedInOnePassCanBeSlowInTheNext() throws Exception {
    for (int seed = 0; seed < 30; seed++) {
      execution = new SimulatedExecution(seed);
      Random random = new Random(new SplittableRandom(seed).nextLong());
      execution.run(job -> {
        job.threads().allOf(job.fork(true, batch(job, random, 2, 5000, 2000)));
        return job.sleep("rest", HOUR);
      });
      assertEquals(List.of(), execution.errors, execution::toString);
    }
  }

  @Test
  void aJoinSurvivesAPermitThatAnotherJobHoldsForThePeriod() throws Exception {
    execution.outageMs = 3 * HOUR;
    execution.run(job -> {
      boolean isReplay = job.threads().now > HOUR;
      SimulatedLimiter limiter = new SimulatedLimiter(job.threads(), isReplay ? 1 : 2);
      Code first = _ -> job.read(isReplay ? 2000 : 0) + job.sleep("a", HOUR) + job.step("after a");
      Code second = _ -> job.sleep("b", 2 * HOUR) + job.step("after b");
      job.threads()
          .allOf(
              job.fork(
                  true,
                  _ -> job.read(10) + limiter.run(() -> first.run(job)),
                  _ -> limiter.run(() -> second.run(job))));
      return job.step("end") + job.sleep("rest", HOUR);
    });
    assertEffects("after b", "after a", "end");
    assertEquals(List.of(), execution.warnings);
  }

  private static Code[] batch(
      SimulatedJob job, Random random, int permits, int readMs, long sleepMs) {
    Code[] items = new Code[permits + 2];
    SimulatedLimiter limiter = new SimulatedLimiter(job.threads(), permits);
    int millis = random.nextInt(3) == 0 ? 60 : readMs;
    Arrays.setAll(
        items,
        i ->
            _ ->
                job.read(random.nextInt(millis))
                    + limiter.run(() ->
                        (permits == 1 ? job.read(millis / 3) : job.step("a" + i, () -> ""))
                            + job.sleep("z" + i, sleepMs)
                            + job.step("b" + i)));
    return items;
  }
}
