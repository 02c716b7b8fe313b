package io.scheduleddb.client.replay;

import static io.scheduleddb.client.replay.SimulatedJob.HOUR;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.client.replay.SimulatedExecution.Fault;
import io.scheduleddb.client.replay.SimulatedJob.Code;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks on a fake clock what a replay withholds, and what that costs. */
class ReplayRulesTest {
  private SimulatedExecution execution = new SimulatedExecution(0);

  private void assertCompleted(long periods, String... effects) {
    assertEquals(List.of(effects), execution.effects, execution::toString);
    assertEquals(List.of(), execution.errors, execution::toString);
    assertEquals(periods, execution.leasedMs / PassTimer.PERIOD_MS, execution::toString);
  }

  private boolean has(String effect) {
    return execution.effects.contains(effect);
  }

  @Test
  void aSequentialHandlerSendsOneRequestPerCallAndNeverWaits() throws Exception {
    execution.server.sendEarly("early");
    execution.run(job -> {
      job.step("a");
      job.sleep("rest", HOUR);
      assertThrows(IOException.class, () -> job.failingStep("b"));
      job.step("c");
      job.event("early", HOUR);
      try {
        return job.event("never", HOUR);
      } finally {
        job.step("d");
      }
    });
    assertEquals(
        List.of("step", "suspend", "step", "step", "suspend", "step"),
        execution.server.requests.stream().map(each -> each.get("action")).toList());
    assertEquals(Set.of(), execution.server.marks);
    assertEquals(0, execution.threads.engineParks);
  }

  @Test
  void changingSequentialStepsNeitherWaitsNorFails() throws Exception {
    execution.run(job -> {
      for (String name : (execution.passes == 1 ? "a b c" : "new c a").split(" ")) {
        job.step(name);
      }
      job.sleep(execution.passes == 1 ? "old rest" : "rest", HOUR);
      return job.sleep("end", HOUR);
    });
    assertCompleted(0, "a", "b", "c", "new");
    assertEquals(0, execution.threads.engineParks);
  }

  /** Races an approval against a limit, with this code before the approval once it has won. */
  private Code race(Code later, long readMs) {
    execution.server.eventDelays.put("ok", HOUR);
    Code approval =
        job -> {
          if (has("after ok")) {
            later.run(job);
          }
          return job.event("ok", 9 * HOUR);
        };
    return job -> {
      String winner =
          job.threads().anyOf(job.fork(true, approval, _ -> job.sleep("limit", 2 * HOUR)));
      read(has("after ok") ? readMs : 0).run(job);
      job.step("after " + winner);
      return job.sleep("rest", 9 * HOUR);
    };
  }

  private static Code read(long millis) {
    return job -> {
      job.threads().sleep(millis);
      return "";
    };
  }

  @Test
  void aWinnerThatIsAlmostAPeriodLateStillWins() throws Exception {
    execution.run(race(read(59_000), 0));
    assertCompleted(1, "after ok");
  }

  @Test
  void anAddedStepMayTakeLongerThanThePeriod() throws Exception {
    execution.run(race(job -> job.step("added", () -> read(300_000).run(job)), 0));
    assertCompleted(5, "after ok");
  }

  @Test
  void anOvertakenCallFailsTheAttemptBeforeNewWorkAndNamesBothSteps() throws Exception {
    execution.run(race(job -> read(execution.errors.isEmpty() ? 62_000 : 0).run(job), 5000));
    assertEquals(List.of("after ok"), execution.effects);
    assertTrue(execution.errors.getFirst().contains("\"ok\" finished before the call \"limit\""));
    assertEquals("completed", execution.outcome);
  }

  @Test
  void anOvertakenCallIsFinalAfterNewWork() throws Exception {
    execution.run(race(read(70_000), 0));
    assertEquals("failed", execution.outcome, execution::toString);
    assertEquals(1, execution.errors.size());
  }

  private String removeBranch(SimulatedJob job) throws Exception {
    job.threads()
        .invokeAll(
            job.fork(
                true,
                _ -> execution.passes == 1 ? job.sleep("removed", HOUR) : "",
                _ -> job.sleep("kept", 2 * HOUR)));
    job.sleep("rest", HOUR);
    return job.step("end");
  }

  @Test
  void aRemovedBranchCostsOnePeriod() throws Exception {
    execution.run(this::removeBranch);
    assertCompleted(1, "end");
  }

  @Test
  void thePeriodEndsBeforeAShortWorkTimeout() throws Exception {
    execution.workTimeoutMs = 10_000;
    execution.run(this::removeBranch);
    assertCompleted(0, "end");
  }

  @Test
  void removingACancelledLoserIsFree() throws Exception {
    execution.run(job -> {
      Code winner = _ -> job.sleep("winner", HOUR);
      job.step(
          "after "
              + job.threads()
                  .invokeAny(
                      has("after winner")
                          ? job.fork(true, winner)
                          : job.fork(true, winner, _ -> job.sleep("loser", 2 * HOUR))));
      return job.sleep("rest", 9 * HOUR);
    });
    assertCompleted(0, "after winner");
  }

  @Test
  void anAddedStepCanAwaitAStoredResult() throws Exception {
    execution.run(job -> {
      var branch = job.fork(true, _ -> job.sleep("short", HOUR)).getFirst();
      if (execution.threads.now > HOUR) {
        job.step("added", branch::get);
      }
      job.sleep("long", 2 * HOUR);
      return job.step("end");
    });
    assertCompleted(0, "end");
  }

  @Test
  void aCallThatReactsToTheSuspensionCostsOneShortPass() throws Exception {
    execution.run(job -> {
      try {
        return job.fork(true, _ -> job.sleep("rest", HOUR)).getFirst().get();
      } catch (ExecutionException e) {
        return job.step("refund");
      } finally {
        job.step("cleanup");
      }
    });
    assertCompleted(0, "cleanup");
    assertEquals(3, execution.passes);
  }

  @Test
  void aHandlerMayBeSlowToReactToAStepThatFailsBesideAWait() throws Exception {
    execution.run(job -> {
      var tasks = job.fork(true, _ -> job.failingStep("ask"), _ -> job.sleep("rest", HOUR));
      assertThrows(ExecutionException.class, tasks.getFirst()::get);
      job.step("fallback" + read(10_000).run(job));
      return tasks.getLast().get();
    });
    assertCompleted(0, "ask", "fallback");
  }

  @Test
  void stepsAfterConcurrentSleepsRunInParallel() throws Exception {
    Code[] branches = new Code[100];
    Arrays.setAll(
        branches,
        i ->
            (Code)
                job ->
                    job.step("after " + job.sleep("rest " + i, HOUR), () -> read(10_000).run(job)));
    execution.run(job -> job.threads().invokeAll(job.fork(true, branches)));
    assertCompleted(0);
  }

  @Test
  void concurrentReportsDoNotAllRepeatTheMarks() throws Exception {
    Code[] branches = new Code[100];
    Arrays.setAll(branches, i -> (Code) job -> job.step("item " + i, () -> read(10).run(job)));
    execution.run(job -> job.threads().invokeAll(job.fork(true, branches)));
    assertEquals(
        1, execution.server.requests.stream().filter(each -> each.containsKey("marks")).count());
  }

  /** Runs 40 steps on a few threads, in another order in each pass, as behind a semaphore. */
  private String limited(SimulatedJob job, int width, Random random) throws Exception {
    List<Integer> items = new ArrayList<>(IntStream.range(0, 40).boxed().toList());
    Collections.shuffle(items, random);
    Code worker =
        _ -> {
          while (!items.isEmpty()) {
            job.step("item " + items.removeLast(), () -> read(random.nextInt(100)).run(job));
          }
          return "";
        };
    job.threads()
        .invokeAll(job.fork(true, Collections.nCopies(width, worker).toArray(Code[]::new)));
    job.sleep("rest", HOUR);
    return job.sleep("rest", HOUR);
  }

  @Test
  void stepsWithLimitedConcurrencyCanBeReplayedInAnyOrder() throws Exception {
    for (int seed = 0; seed < 10; seed++) {
      Random random = new Random(seed);
      execution = new SimulatedExecution(seed);
      execution.faults.put(seed * 20, Fault.KILL);
      execution.run(job -> limited(job, 4, random));
      assertCompleted(0);
    }
  }

  @Test
  void aSmallerPoolCostsNoPeriod() throws Exception {
    execution.run(job -> limited(job, execution.passes == 1 ? 8 : 2, new Random(0)));
    assertCompleted(0);
  }

  @Test
  void aLoserThatBeganAfterTheRaceWasDecidedStaysTheLoser() throws Exception {
    execution.run(job -> {
      Code winner = _ -> read(execution.passes == 1 ? 0 : 10_000).run(job) + job.step("fast");
      Code loser = _ -> read(200).run(job) + job.sleep("limit", HOUR);
      job.step("after " + job.threads().anyOf(job.fork(true, winner, loser)));
      read(300).run(job);
      return job.sleep("rest", 2 * HOUR);
    });
    assertCompleted(0, "fast", "after fast");
  }

  @Test
  void aRaceOfStepsKeepsItsWinner() throws Exception {
    execution.run(job -> {
      Code fast = _ -> read(execution.passes == 1 ? 0 : 10_000).run(job) + job.step("fast");
      Code slow = _ -> job.step("slow", () -> read(100).run(job) + "slow");
      String winner = job.threads().anyOf(job.fork(true, slow, fast));
      read(1000).run(job);
      job.step("after " + winner);
      return job.sleep("rest", HOUR);
    });
    assertCompleted(0, "fast", "after fast");
  }

  @Test
  void theMarksOfOtherSdksAreIgnored() throws Exception {
    execution.editLease =
        lease ->
            lease.put(
                "marks",
                Stream.concat(
                        execution.server.marks.stream(),
                        StepEntry.listedIn(lease).stream()
                            .flatMap(each ->
                                Stream.of("t:free ", "p:diverged ", "f ")
                                    .map(word -> word + each.id().markId())))
                    .toList());
    execution.run(race(read(10_000), 0));
    assertCompleted(0, "after ok");
    assertEquals(
        List.of("j:"),
        execution.server.marks.stream().map(each -> each.substring(0, 2)).distinct().toList());
  }
}
