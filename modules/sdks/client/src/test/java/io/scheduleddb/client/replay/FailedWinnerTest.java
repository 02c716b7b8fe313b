package io.scheduleddb.client.replay;

import static io.scheduleddb.client.replay.SimulatedJob.HOUR;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.client.replay.SimulatedJob.Code;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks races whose winner fails outside steps after the handler has acted on it. */
class FailedWinnerTest {
  private SimulatedExecution execution = new SimulatedExecution(0);
  private int badReads;

  private boolean hasShipped() {
    return execution.effects.contains("ship");
  }

  private String read(SimulatedJob job, String shape) throws Exception {
    if (hasShipped() && badReads-- > 0) {
      if (!shape.startsWith("slow")) {
        throw new IOException("the database is down");
      }
      job.read(200_000);
    }
    return job.read(20);
  }

  private static String ignoreCancellation(SimulatedJob job) throws InterruptedException {
    try {
      return job.read(5000);
    } catch (InterruptedException e) {
      job.read(1000);
      Thread.currentThread().interrupt();
      return "";
    }
  }

  private Code order(String shape) {
    execution.server.maxAttempts = 4;
    execution.server.eventDelays.put("paid", HOUR);
    Code payment =
        job -> {
          if (shape.equals("throws before its wait")) {
            read(job, shape);
          }
          if (shape.equals("loser is a step")) {
            job.step("paid", () -> job.read(100));
          } else {
            job.event("paid", 9 * HOUR);
          }
          return "ship" + (shape.equals("throws before its wait") ? "" : read(job, shape));
        };
    Code limit =
        job -> {
          if (shape.equals("loser is a step")) {
            job.step("limit", () -> ignoreCancellation(job));
          } else {
            job.sleep("limit", 2 * HOUR);
          }
          return shape.equals("loser has a step") ? job.step("cancel") : "cancel";
        };
    return job -> {
      var tasks = job.fork(true, payment, limit);
      String winner =
          shape.equals("slow in anyOf")
              ? job.threads().anyOf(tasks)
              : job.threads().invokeAny(tasks);
      if (shape.equals("shared step")) {
        job.step("audit", () -> "");
      }
      if (winner.equals("ship") || !shape.matches("loser (returns|skips a step)")) {
        job.step(winner);
      } else if (shape.equals("loser returns")) {
        return "";
      }
      job.sleep("rest", 9 * HOUR);
      return job.step("end");
    };
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "throws",
        "throws before its wait",
        "slow",
        "slow in anyOf",
        "shared step",
        "nested",
        "loser has a step",
        "loser is a step",
        "loser returns",
        "loser skips a step"
      })
  void theAttemptFailsUntilTheWinnerRecovers(String shape) throws Exception {
    for (int reads : List.of(1, 2, Integer.MAX_VALUE)) {
      execution = new SimulatedExecution(reads);
      badReads = reads;
      Code order = order(shape);
      execution.run(
          shape.equals("nested") ? job -> job.threads().invokeAll(job.fork(true, order)) : order);
      boolean recovers = reads < Integer.MAX_VALUE;
      assertEquals(
          recovers ? List.of("ship", "end") : List.of("ship"),
          execution.effects,
          execution::toString);
      assertEquals(recovers ? "completed" : "failed", execution.outcome, execution::toString);
      assertTrue(recovers || execution.errors.size() == 4, execution::toString);
      for (String error : execution.errors) {
        assertTrue(
            error.matches(".*\"paid\".*\"limit\".*\"ship\".*failed or took too long.*"), error);
      }
      assertEquals(List.of(), execution.warnings, execution::toString);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"throws", "throws before its wait", "loser has a step"})
  void noKillLeadsToTheOtherPath(String shape) throws Exception {
    for (int point = 0; point <= execution.points; point++) {
      execution = new SimulatedExecution(point);
      execution.faults.put(point, SimulatedExecution.Fault.KILL);
      badReads = 2;
      execution.run(order(shape));
      assertEquals(
          List.of("ship", "end"),
          execution.effects.stream().distinct().toList(),
          execution::toString);
    }
  }

  @ParameterizedTest
  @CsvSource({"new ship, ship new end", "new, ship new end", "'', ship end"})
  void aDeploymentCanChangeTheStepsAfterARace(String steps, String effects) throws Exception {
    execution.run(job -> {
      job.threads()
          .invokeAny(job.fork(true, _ -> job.sleep("a", HOUR), _ -> job.sleep("b", 2 * HOUR)));
      for (String name : (hasShipped() ? steps : "ship").split(" ")) {
        if (!name.isEmpty()) {
          job.step(name);
        }
      }
      job.sleep("rest", 9 * HOUR);
      return job.step("end");
    });
    assertEquals(effects, String.join(" ", execution.effects), execution::toString);
    assertEquals(List.of(), execution.errors);
  }

  @Test
  void aDeploymentCanRemoveAStepBetweenTwoJoins() throws Exception {
    execution.run(job -> {
      var tasks = job.fork(true, _ -> job.sleep("a", HOUR), _ -> job.sleep("b", 2 * HOUR));
      tasks.getFirst().get();
      if (!hasShipped()) {
        job.step("ship");
      }
      tasks.getLast().get();
      return job.step("end");
    });
    assertEquals(List.of("ship", "end"), execution.effects, execution::toString);
    assertEquals(List.of(), execution.errors);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aDeploymentCanRemoveAStepBetweenTwoRaces(boolean cancels) throws Exception {
    execution.run(job -> {
      var first = job.fork(true, _ -> job.sleep("a", HOUR), _ -> job.sleep("b", 2 * HOUR));
      var _ = cancels ? job.threads().invokeAny(first) : job.threads().anyOf(first);
      if (!hasShipped()) {
        job.step("ship");
      }
      job.threads()
          .invokeAny(job.fork(true, _ -> job.sleep("c", 3 * HOUR), _ -> job.sleep("d", 4 * HOUR)));
      return job.step("end");
    });
    assertEquals(List.of("ship", "end"), execution.effects, execution::toString);
    assertEquals(List.of(), execution.errors);
  }

  @Test
  void theLogDoesNotContrastACallWithItself() throws Exception {
    execution.run(job -> {
      Code winner = _ -> job.sleep("a", HOUR) + (hasShipped() ? "" : job.step("removed"));
      job.threads().invokeAny(job.fork(true, winner, _ -> job.sleep("b", 2 * HOUR)));
      job.step("ship");
      return job.sleep("rest", 9 * HOUR);
    });
    assertEquals(List.of("removed", "ship"), execution.effects);
    assertTrue(execution.toString().contains("The handler calls \"ship\""), execution::toString);
    assertFalse(execution.toString().contains("made the call \"ship\""), execution::toString);
  }
}
