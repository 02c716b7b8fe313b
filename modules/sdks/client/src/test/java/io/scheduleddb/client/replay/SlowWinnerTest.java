package io.scheduleddb.client.replay;

import static io.scheduleddb.client.replay.SimulatedJob.HOUR;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.client.replay.SimulatedJob.Code;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Races pooled branches with {@code anyOf}, one of which works after its last call. */
class SlowWinnerTest {
  private final SimulatedExecution execution = new SimulatedExecution(0);

  /** Pays ahead of the limit. The read after that changes once the handler has acted. */
  private void assertActsOn(String winner, long leadMs, long firstReadMs, long laterReadMs)
      throws Exception {
    execution.server.eventDelays.put("paid", 2 * HOUR - leadMs);
    Code payment =
        job -> {
          job.event("paid", 9 * HOUR);
          job.threads().sleep(execution.effects.isEmpty() ? firstReadMs : laterReadMs);
          return "paid";
        };
    execution.run(job -> {
      job.step(
          "after "
              + job.threads().anyOf(job.fork(true, payment, _ -> job.sleep("limit", 2 * HOUR))));
      return job.sleep("rest", 9 * HOUR);
    });
    assertEquals(List.of("after " + winner), execution.effects, execution::toString);
    assertEquals(List.of(), execution.errors);
  }

  @ParameterizedTest
  @CsvSource({
    "paid, 3600000, 59000, 0",
    "paid, 3600000, 0, 59000",
    "paid, 2000, 0, 10000",
    "limit, 2000, 10000, 0"
  })
  void theWinnerOfAnUninterruptedRunWinsEveryPass(
      String winner, long leadMs, long firstReadMs, long laterReadMs) throws Exception {
    assertActsOn(winner, leadMs, firstReadMs, laterReadMs);
    assertEquals(0, execution.expiries());
  }

  @Test
  void aBranchThatLostByOutlastingThePeriodStaysTheLoser() throws Exception {
    assertActsOn("limit", HOUR, 200_000, 0);
  }

  @ParameterizedTest
  @CsvSource({"paid, 0, 59000", "paid, 59000, 0", "limit, 70000, 0"})
  void theFirstWinnerIsKeptInAnUnknownPool(String winner, long firstReadMs, long laterReadMs)
      throws Exception {
    execution.threads.isPoolKnown = false;
    assertActsOn(winner, HOUR, firstReadMs, laterReadMs);
  }

  @ParameterizedTest
  @CsvSource({"paid, 2000, 3600000", "paid, 10000, 3600000", "limit, 10000, 2000"})
  void anOutageAfterALateCallDoesNotChangeTheWinner(String winner, long readMs, long limitMs)
      throws Exception {
    execution.server.sendEarly("paid");
    execution.betweenPasses = () -> execution.threads.now += 2 * HOUR;
    Code payment =
        job -> {
          job.threads().sleep(readMs);
          job.event("paid", 9 * HOUR);
          return "paid";
        };
    execution.run(job -> {
      job.step(
          "after "
              + job.threads().anyOf(job.fork(true, payment, _ -> job.sleep("limit", limitMs))));
      return job.sleep("rest", 9 * HOUR);
    });
    assertEquals(List.of("after " + winner), execution.effects, execution::toString);
    assertEquals(List.of(), execution.errors);
  }

  @Test
  void noDelayOrKillLeadsToBothPaths() throws Exception {
    for (int seed = 0; seed < 40; seed++) {
      Random random = new Random(new SplittableRandom(seed).nextLong());
      SimulatedExecution trial = new SimulatedExecution(seed);
      trial.threads.isPoolKnown = random.nextBoolean();
      trial.outageMs = random.nextBoolean() ? 0 : 3 * HOUR;
      trial.faults.put(random.nextInt(40), SimulatedExecution.Fault.KILL);
      trial.server.eventDelays.put("paid", 2 * HOUR - (random.nextBoolean() ? HOUR : 500));
      Code read =
          job -> {
            job.threads().sleep(random.nextBoolean() ? 0 : random.nextInt(10_000));
            return "";
          };
      trial.run(job -> {
        String winner =
            job.threads()
                .anyOf(
                    job.fork(
                        true,
                        _ -> job.event("paid", 9 * HOUR) + read.run(job),
                        _ -> job.sleep("limit", 2 * HOUR) + read.run(job)));
        job.step("audit" + read.run(job), () -> "");
        job.step(winner);
        job.sleep("rest", 9 * HOUR);
        return job.sleep("rest", 9 * HOUR);
      });
      assertEquals(1, trial.effects.stream().distinct().count(), trial::toString);
      assertEquals(List.of(), trial.errors, trial::toString);
    }
  }

  @Test
  void aTrialOfTheLoserDoesNotCompleteTheExecution() throws Exception {
    execution.server.eventDelays.put("paid", 2 * HOUR - 100);
    execution.run(job -> {
      String winner =
          job.threads()
              .anyOf(
                  job.fork(
                      true, _ -> job.event("paid", 9 * HOUR), _ -> job.sleep("limit", 2 * HOUR)));
      job.threads().sleep(5000);
      if (winner.equals("limit")) {
        return "";
      }
      if (!execution.effects.isEmpty()) {
        job.step("added");
      }
      job.step("ship");
      job.sleep("rest", HOUR);
      return job.step("end");
    });
    assertEquals(List.of("ship", "added", "end"), execution.effects, execution::toString);
  }

  @ParameterizedTest
  @CsvSource({"x y new", "new x y", "x new y", "y", "x", "y x"})
  void changingSequentialStepsAfterAJoinOfWaitsNeitherWaitsNorFails(String steps) throws Exception {
    for (int form = 0; form < 4; form++) {
      boolean isPooled = form < 2;
      boolean usesFutures = form % 2 == 0;
      SimulatedExecution trial = new SimulatedExecution(form);
      trial.run(job -> {
        var tasks = job.fork(isPooled, _ -> job.sleep("a", HOUR), _ -> job.sleep("b", 2 * HOUR));
        if (usesFutures) {
          job.threads().allOf(tasks);
        } else {
          job.threads().invokeAll(tasks);
        }
        for (String name : (trial.effects.isEmpty() ? "x y" : steps).split(" ")) {
          job.step(name);
        }
        job.sleep("rest", HOUR);
        return job.sleep("rest", HOUR);
      });
      assertEquals(steps.contains("new") ? "x y new" : "x y", String.join(" ", trial.effects));
      assertEquals(List.of(), trial.errors);
      assertTrue(trial.leasedMs < 6000, trial::toString);
    }
  }
}
