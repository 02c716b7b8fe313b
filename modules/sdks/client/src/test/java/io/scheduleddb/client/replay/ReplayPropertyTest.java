package io.scheduleddb.client.replay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.client.replay.SimulatedExecution.Fault;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks that generated handlers have the effects of one uninterrupted run. All share one process,
 * as on a warm worker. Set {@code -Dreplay.seed} and {@code -Dreplay.count} to try others.
 */
@Tag("extended")
class ReplayPropertyTest {
  private static final long FIRST_SEED = Long.getLong("replay.seed", 0);
  private static final int COUNT = Integer.getInteger("replay.count", 40);

  /** One execution, and how it has violated the property, if it has. */
  private record Trial(long seed, SimulatedExecution execution, String violation) {}

  private static Trial trial(long seed, boolean deploys, Consumer<Map<String, Object>> editLease) {

    SimulatedExecution execution = new SimulatedExecution(seed);
    execution.editLease = editLease;
    try {
      return new Trial(
          seed,
          execution,
          run(execution, new Random(new SplittableRandom(seed).nextLong()), deploys));
    } catch (InterruptedException | AssertionError e) {
      return new Trial(seed, execution, e.toString());
    }
  }

  private static String run(SimulatedExecution execution, Random random, boolean deploys)
      throws InterruptedException {
    execution.outageMs = random.nextInt(4) == 0 ? 10 * SimulatedJob.HOUR : 0;
    RandomHandler handler = new RandomHandler(random, deploys, execution.outageMs > 0);
    List<String> expected = handler.plainEffects();
    int oldPasses = 1 + random.nextInt(8);
    handler.isDeployed = () -> execution.passes > oldPasses;
    for (int left = random.nextInt(5); left > 0; left--) {
      execution.faults.put(random.nextInt(12 * expected.size()), Fault.values()[random.nextInt(3)]);
    }
    handler.earlyEvents.forEach(execution.server::sendEarly);
    execution.server.eventDelays.putAll(handler.eventDelays);
    execution.run(handler.code);

    long repeats =
        execution.faults.values().stream().filter(each -> each != Fault.SHUTDOWN).count();
    for (String effect : Stream.concat(execution.effects.stream(), expected.stream()).toList()) {
      int actual = Collections.frequency(execution.effects, effect);
      int least =
          effect.startsWith(RandomHandler.OPTIONAL)
              ? Math.min(actual, 1)
              : Collections.frequency(expected, effect);
      if (actual < least || actual > (least == 0 ? 0 : least + repeats)) {
        return "\"%s\" ran %d times instead of %d %s"
            .formatted(effect, actual, least, execution.errors);
      }
    }
    // A removed step alongside a new one can't be distinguished from another winner.
    execution.warnings.removeIf(
        each -> deploys && each.matches(".*ends without (the call .optional|a concurrent).*"));
    if (!execution.errors.isEmpty() || !execution.warnings.isEmpty()) {
      return execution.errors + " " + execution.warnings;
    }
    boolean hasStalled =
        execution.expiries() > 0 || execution.threads.longestStallMs >= PassTimer.PERIOD_MS - 1000;
    // A fault can lose the mark of a cancelled loser, which then costs a period.
    return !handler.removesSteps && repeats == 0 && hasStalled ? "the period ran out" : null;
  }

  private static void assertProperty(boolean deploys, long... pastFailures) {
    List<String> violations =
        LongStream.concat(
                LongStream.range(FIRST_SEED, FIRST_SEED + COUNT),
                COUNT == 1 ? LongStream.empty() : LongStream.of(pastFailures))
            .mapToObj(seed -> trial(seed, deploys, _ -> {}))
            .filter(each -> each.violation != null)
            .map(each ->
                "\nseed "
                    + each.seed
                    + ": "
                    + each.violation
                    + (COUNT == 1 ? "\n" + each.execution : ""))
            .toList();
    assertEquals(List.of(), violations);
  }

  @Test
  void unchangedHandlersHaveTheEffectsOfOneRun() {
    assertProperty(false);
  }

  @Test
  void addingAndRemovingStepsChangesNoOtherEffect() {
    assertProperty(true, 158);
  }

  @Test
  void aSeedAlwaysGivesTheSameRun() {
    assertEquals(trial(1, true, _ -> {}).execution.trace, trial(1, true, _ -> {}).execution.trace);
  }

  @Test
  void withoutWithholdingSomeHandlerTakesAnotherPath() {
    Consumer<Map<String, Object>> freeAllCalls =
        lease ->
            lease.put(
                "marks",
                Stream.concat(
                        ((List<?>) lease.get("marks")).stream(),
                        StepEntry.listedIn(lease).stream()
                            .map(each -> "j:free " + each.id().markId()))
                    .toList());
    assertTrue(
        LongStream.range(0, 100)
            .mapToObj(seed -> trial(seed, false, freeAllCalls).violation)
            .anyMatch(violation -> violation != null && violation.contains("instead of 0")));
  }
}
