package io.scheduleddb.client.replay;

import static io.scheduleddb.client.replay.SimulatedJob.HOUR;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.client.replay.SimulatedExecution.Fault;
import io.scheduleddb.client.replay.SimulatedExecution.FinalFailure;
import io.scheduleddb.client.replay.SimulatedJob.Code;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Interrupts handlers that undo their work, before and after every effect and every request. */
@Tag("extended")
class KilledSagaTest {
  private SimulatedExecution execution;

  /** Runs a handler with each fault at each point, and then with a second kill soon after. */
  private void atEveryPoint(int maxAttempts, Code handler, Runnable check) throws Exception {
    int points = run(maxAttempts, handler, Map.of(), check);
    for (int first = 0; first < points; first++) {
      for (Fault fault : Fault.values()) {
        run(maxAttempts, handler, Map.of(first, fault), check);
      }
      for (int second = first + 1; second < first + 6; second += 3) {
        run(maxAttempts, handler, Map.of(first, Fault.KILL, second, Fault.KILL), check);
      }
    }
  }

  private int run(int maxAttempts, Code handler, Map<Integer, Fault> faults, Runnable check)
      throws Exception {
    execution = new SimulatedExecution(0);
    execution.server.maxAttempts = maxAttempts;
    execution.faults.putAll(faults);
    execution.run(handler);
    check.run();
    return execution.points;
  }

  private void assertOnlyRepeated(String undo) {
    assertTrue(
        execution.effects.stream().dropWhile(each -> !each.equals(undo)).allMatch(undo::equals),
        execution::toString);
  }

  private String failTimes(SimulatedJob job, String name, int times) throws Exception {
    return Collections.frequency(execution.effects, name) < times
        ? job.failingStep(name)
        : job.step(name);
  }

  private String trip(SimulatedJob job, int failures) throws Exception {
    job.step("hotel");
    for (int tries = 1; ; tries++) {
      try {
        return failTimes(job, "flight", failures);
      } catch (IOException e) {
        if (tries == 3) {
          failTimes(job, "cancel hotel", 1);
          throw new FinalFailure("no flight");
        }
        job.sleep("backoff", 60_000);
      }
    }
  }

  @Test
  void aTripEndsWithBothBookingsOrNone() throws Exception {
    for (int failures : List.of(2, 3, 100)) {
      atEveryPoint(
          10,
          job -> trip(job, failures),
          () -> {
            assertOnlyRepeated("cancel hotel");
            assertEquals(
                execution.effects.contains("cancel hotel") ? "failed" : "completed",
                execution.outcome,
                execution::toString);
            assertEquals(List.of(), execution.warnings);
          });
    }
  }

  @Test
  void nothingProceedsAfterAnUndoInTheLastAttempt() throws Exception {
    for (boolean waits : List.of(false, true)) {
      Code order =
          job -> {
            job.step("reserve");
            try {
              failTimes(job, "charge", 3);
            } catch (IOException e) {
              if (job.readLastAttempt()) {
                job.step("release");
                if (waits) {
                  job.sleep("settle", HOUR);
                }
              }
              throw e;
            }
            return job.step("ship");
          };
      atEveryPoint(
          3,
          order,
          () -> {
            assertOnlyRepeated("release");
            assertTrue(execution.effects.contains("release") || !execution.faults.isEmpty());
            assertEquals(List.of(), execution.warnings);
          });
    }
  }

  @Test
  void anUndoInsideAStepIsNotFollowedByTheForwardPath() throws Exception {
    atEveryPoint(
        10,
        job ->
            job.step(
                "outer",
                () -> {
                  try {
                    return failTimes(job, "flight", 1);
                  } catch (IOException e) {
                    return job.step("cancel hotel");
                  }
                }),
        () -> assertOnlyRepeated("cancel hotel"));
  }

  @Test
  void readingTheFlagDoesNotStopAJobThatFailsOnceInEachStep() throws Exception {
    run(
        2,
        job -> {
          job.readLastAttempt();
          for (int i = 0; i < 30; i++) {
            failTimes(job, "step " + i, 1);
          }
          return "";
        },
        Map.of(),
        () -> assertEquals("completed", execution.outcome));
  }
}
