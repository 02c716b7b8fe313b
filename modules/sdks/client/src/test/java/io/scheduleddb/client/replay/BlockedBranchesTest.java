package io.scheduleddb.client.replay;

import static io.scheduleddb.client.replay.SimulatedJob.HOUR;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.client.replay.SimulatedJob.Code;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks races whose branches block outside steps, as on a lock or a queue. */
class BlockedBranchesTest {
  private SimulatedExecution execution = new SimulatedExecution(0);

  private static String block(SimulatedJob job, long millis) throws Exception {
    CompletableFuture<Boolean> lock = new CompletableFuture<>();
    job.fork(true, _ -> job.read(millis) + lock.complete(true));
    job.threads().get(lock);
    return "";
  }

  private void assertOnePath(String winner) {
    assertEquals(
        List.of("after " + winner, "end " + winner), execution.effects, execution::toString);
    assertEquals(List.of(), execution.errors, execution::toString);
    assertEquals(List.of(), execution.warnings, execution::toString);
    assertTrue(execution.threads.longestStallMs < 30_000, execution::toString);
  }

  private static String actOn(SimulatedJob job, String winner) throws Exception {
    job.step("after " + winner);
    job.sleep("rest", HOUR);
    job.sleep("rest", 9 * HOUR);
    return job.step("end " + winner);
  }

  private void raceDeadline(String call, long blockedMs, long outageHours) throws Exception {
    execution.outageMs = outageHours * HOUR;
    execution.server.eventDelays.put("paid", HOUR);
    Code payment =
        job ->
            (call.equals("step") ? job.step("paid", () -> "paid") : job.event("paid", 9 * HOUR))
                + block(job, blockedMs);
    execution.run(job ->
        actOn(
            job, job.threads().anyOf(job.fork(true, payment, _ -> job.sleep("limit", 2 * HOUR)))));
  }

  @ParameterizedTest
  @CsvSource({
    "step, 600, 0",
    "step, 5000, 0",
    "event, 600, 0",
    "event, 50000, 0",
    "event, 9000, 3"
  })
  void aBlockedBranchWinsAgainstALaterDeadline(String call, long blockedMs, long outageHours)
      throws Exception {
    raceDeadline(call, blockedMs, outageHours);
    assertOnePath("paid");
  }

  @Test
  void theLogNamesABlockedBranchThatLosesToAPassedDeadline() throws Exception {
    raceDeadline("event", 20_000, 3);
    assertOnePath("limit");
    assertTrue(execution.toString().contains("\"limit\" continues while the branch of \"paid\""));
  }

  /** Each branch reads at {@code r}, blocks at {@code b}, and has steps and waits. */
  @ParameterizedTest
  @ValueSource(
      strings = {"r b", "r s", "r w", "b rsr", "b rwr", "sr sr", "sb sb", "bs bw", "wb rsbs"})
  void aWinnerThatAStepReturnsNeitherFailsNorWarns(String shapes) throws Exception {
    for (int seed = 0; seed < Integer.getInteger("replay.count", 4); seed++) {
      execution = new SimulatedExecution(seed);
      Random random = new Random(new SplittableRandom(seed).nextLong());
      String[] parts = shapes.split(" ", -1);
      boolean cancels = seed % 2 == 0;
      execution.run(job -> {
        var tasks = job.fork(true, branch("A", parts[0], random), branch("B", parts[1], random));
        String first = cancels ? job.threads().invokeAny(tasks) : job.threads().anyOf(tasks);
        return actOn(job, job.step("winner", () -> first));
      });
      assertOnePath(execution.effects.contains("after A") ? "A" : "B");
    }
  }

  private static Code branch(String name, String parts, Random random) {
    return job -> {
      for (int i = 0; i < parts.length(); i++) {
        long millis = random.nextInt(random.nextBoolean() ? 30 : 5000);
        switch (parts.charAt(i)) {
          case 'r' -> job.read(millis);
          case 'b' -> block(job, millis);
          case 's' -> job.step(name + i, () -> job.read(millis));
          default -> job.sleep(name + i, 2000);
        }
      }
      return name;
    };
  }
}
