package io.scheduleddb.client.replay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.client.replay.SimulatedJob.Code;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.CancellationException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks races that reads outside steps decide. Any branch may win, but only one. */
class ReadRacesTest {
  private SimulatedExecution execution = new SimulatedExecution(0);

  private Code read(long firstMs, long laterMs) {
    return job -> {
      job.threads().sleep(execution.passes == 1 ? firstMs : laterMs);
      return "";
    };
  }

  private Code step(String name, long millis) {
    return job -> job.step(name, () -> read(millis, millis).run(job));
  }

  private static Code branch(String name, Code... parts) {
    return job -> {
      for (Code part : parts) {
        part.run(job);
      }
      return name;
    };
  }

  private void assertOnePath(boolean cancels, boolean isPooled, Code gap, Code... branches)
      throws Exception {
    execution.run(job -> {
      var tasks = job.fork(isPooled, branches);
      String winner = cancels ? job.threads().invokeAny(tasks) : job.threads().anyOf(tasks);
      job.step(winner + gap.run(job));
      job.sleep("rest" + gap.run(job), 4000);
      job.sleep("follow-up", SimulatedJob.HOUR);
      return job.step("end " + winner);
    });
    String winner = execution.effects.getFirst();
    assertEquals(
        List.of(winner, "end " + winner),
        execution.effects.stream().distinct().toList(),
        execution::toString);
    assertEquals(List.of(), execution.errors, execution::toString);
  }

  private void assertOnePathQuickly(boolean cancels, Code... branches) throws Exception {
    assertOnePath(cancels, true, read(0, 0), branches);
    assertTrue(execution.leasedMs < 30_000, execution::toString);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void readsBetweenStepsKeepTheWinner(boolean cancels) throws Exception {
    assertOnePathQuickly(
        cancels,
        branch("A", step("a", 0), read(20, 3000), step("a2", 0)),
        branch("B", step("b", 0), read(3000, 20), step("b2", 0)));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aBranchThatMissedItsDeadlineStaysTheLoser(boolean cancels) throws Exception {
    assertOnePathQuickly(
        cancels,
        branch("A", step("a", 2000), read(3000, 20), step("a2", 0)),
        branch("B", read(1500, 1500), job -> job.sleep("limit", 1000)));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void readsAfterTheLastStepsKeepTheWinner(boolean cancels) throws Exception {
    assertOnePathQuickly(
        cancels,
        branch("A", step("a", 0), read(3000, 20)),
        branch("B", step("b", 1500), read(20, 3000)));
  }

  @Test
  void aLateCallOnTheThreadOfACancelledBranchDoesNotWarn() throws Exception {
    execution.run(job -> {
      Code twoTasks =
          _ -> {
            Thread.currentThread().interrupt();
            assertThrows(CancellationException.class, () -> job.sleep("loser", 1000));
            assertTrue(Thread.interrupted());
            return read(1200, 20_000).run(job) + job.sleep("late", 1000);
          };
      return job.threads()
          .invokeAny(job.fork(true, twoTasks, _ -> job.sleep("limit", SimulatedJob.HOUR)));
    });
    assertEquals(List.of(), execution.warnings);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "no call",
        "nested",
        "call during the race",
        "branch after the race",
        "wide",
        "long read"
      })
  void anotherWinnerIsPreventedOrNamed(String shape) throws Exception {
    for (int seed = 0; seed < 4; seed++) {
      execution = new SimulatedExecution(seed);
      Code race = unusualRace(shape, seed % 2 == 0, seed < 2);
      execution.run(job ->
          (shape.equals("nested") ? job.fork(true, race).getFirst().get() : race.run(job))
              + job.sleep("rest", SimulatedJob.HOUR));
      boolean isNamed =
          execution.warnings.stream()
              .anyMatch(each -> each.contains("\"A\"") && each.contains("\"B\""));
      assertEquals(isNamed ? 2 : 1, execution.effects.size(), execution::toString);
    }
  }

  /** Returns a race whose reads favor one branch at first, and the other in later passes. */
  private Code unusualRace(String shape, boolean cancels, boolean favorsA) {
    long slowMs = shape.equals("long read") ? 30_000 : 3000;
    Code readA = favorsA ? read(200, slowMs) : read(slowMs, 200);
    Code readB = favorsA ? read(slowMs, 200) : read(200, slowMs);
    List<Code> branches = new ArrayList<>();
    for (int i = 0; i < (shape.equals("wide") ? 10 : 1); i++) {
      branches.add(branch("A", step("a" + i, 0), readA));
    }
    branches.add(
        switch (shape) {
          case "no call" -> branch("B", readB);
          case "long read" -> branch("B", readB, step("b", 0));
          default -> branch("B", step("b", 50), readB);
        });
    return job -> {
      var tasks = job.fork(true, branches.toArray(Code[]::new));
      if (shape.equals("call during the race")) {
        step("audit", 100).run(job);
      }
      String winner = cancels ? job.threads().invokeAny(tasks) : job.threads().anyOf(tasks);
      return shape.equals("branch after the race")
          ? job.fork(true, _ -> job.step(winner)).getFirst().get()
          : job.step(winner);
    };
  }

  static IntStream seeds() {
    int first = Integer.getInteger("replay.seed", 0);
    return IntStream.range(first, first + Integer.getInteger("replay.count", 60));
  }

  @Tag("extended")
  @ParameterizedTest
  @MethodSource("seeds")
  @ValueSource(ints = {233, 301})
  void generatedRacesTakeOnePath(int seed) throws Exception {
    Random random = new Random(new SplittableRandom(seed).nextLong());
    execution = new SimulatedExecution(seed);
    Code read =
        job -> {
          job.threads().sleep(random.nextInt(List.of(1, 30, 3000, 10_000).get(random.nextInt(4))));
          return "";
        };
    Code[] branches = new Code[2 + random.nextInt(2)];
    Arrays.setAll(
        branches,
        i -> {
          List<Code> parts = new ArrayList<>(List.of(read));
          for (int left = 1 + random.nextInt(2); left > 0; left--) {
            String name = i + "." + left;
            parts.add(
                random.nextInt(3) == 0
                    ? job -> job.sleep(name, 1000)
                    : step(name, 1500L * random.nextInt(2)));
            parts.add(read);
          }
          return branch("winner " + i, parts.toArray(Code[]::new));
        });
    if (seed % 2 == 1) {
      execution.faults.put(seed / 2 % 20, SimulatedExecution.Fault.KILL);
    }
    assertOnePath(random.nextBoolean(), random.nextBoolean(), read, branches);
  }
}
