package io.scheduleddb.client.replay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.client.replay.SimulatedExecution.Fault;
import java.io.IOException;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Checks that generated handlers with {@code tryStep}, {@code waitForAny} and joins have the
 * effects of one uninterrupted run, without a warning or a stall. Their reads are always slow. Set
 * {@code -Dreplay.seed} and {@code -Dreplay.count} to try others.
 *
 * <p>Two cases are exempt from the warnings and stalls, but not from the effects: a read that fails
 * in a branch, and a step that is removed from a handler with a join. The frozen inference can't
 * tell either from a race whose winner has changed, whether or not the handler uses these calls. An
 * added step in a branch rarely stalls it too, as with seed 286.
 */
@Tag("extended")
class ExplicitCallsPropertyTest {
  private static final long FIRST_SEED = Long.getLong("replay.seed", 0);
  private static final int COUNT = Integer.getInteger("replay.count", 15);

  enum Condition {
    FAILING_READS,
    KILLS,
    OUTAGES,
    CHANGED_OPTIONS,
    ADDED_STEPS,
    REMOVED_STEPS
  }

  private static Stream<String> violations(
      int count, Set<Condition> conditions, BiConsumer<SimulatedExecution, ExplicitHandler> edit) {
    return LongStream.range(FIRST_SEED, FIRST_SEED + count)
        .boxed()
        .flatMap(seed -> {
          SimulatedExecution execution = new SimulatedExecution(seed);
          Random random = new Random(new SplittableRandom(seed).nextLong());
          ExplicitHandler handler = new ExplicitHandler(random, execution);
          apply(conditions, random, execution, handler);
          edit.accept(execution, handler);
          try {
            execution.run(handler::run);
            check(execution, handler);
            return Stream.empty();
          } catch (InterruptedException | AssertionError e) {
            return Stream.of("\nseed " + seed + ": " + e + (count == 1 ? "\n" + execution : ""));
          }
        });
  }

  private static void apply(
      Set<Condition> conditions,
      Random random,
      SimulatedExecution execution,
      ExplicitHandler handler) {
    if (conditions.contains(Condition.FAILING_READS)) {
      handler.badReads = 4;
    }
    for (int left = conditions.contains(Condition.KILLS) ? 6 : 0; left > 0; left--) {
      execution.faults.put(random.nextInt(150), Fault.values()[random.nextInt(3)]);
    }
    if (conditions.contains(Condition.OUTAGES)) {
      execution.betweenPasses =
          () ->
              execution.outageMs =
                  random.nextInt(4) == 0 ? random.nextLong(100 * SimulatedJob.HOUR) : 0;
    }
    handler.addsSteps = conditions.contains(Condition.ADDED_STEPS);
    handler.removesSteps = conditions.contains(Condition.REMOVED_STEPS);
    if (handler.addsSteps
        || handler.removesSteps
        || conditions.contains(Condition.CHANGED_OPTIONS)) {
      handler.deployedAt = 2 + random.nextInt(10);
    }
  }

  private static void check(SimulatedExecution execution, ExplicitHandler handler) {
    execution.errors.removeIf(each -> each.contains(ExplicitHandler.FAILED_READ));
    assertEquals(List.of(), execution.errors, "errors");
    assertEquals("completed", execution.outcome);
    // A kill between an effect and its report repeats the effect.
    Stream<String> effects = execution.effects.stream();
    assertEquals(
        handler.expected().stream().sorted().toList(),
        (execution.faults.isEmpty() ? effects : effects.distinct()).sorted().toList(),
        "effects");
    handler.keys.forEach((name, keys) -> assertEquals(1, keys.size(), "keys of " + name));
    boolean hasLostStep = handler.removesSteps && handler.hasJoin;
    execution.warnings.removeIf(each ->
        (hasLostStep && each.matches(".*ends without (the call .* changed.|a concurrent call), .*"))
            || (handler.hasFailedInBranch && each.endsWith(ExplicitHandler.FAILED_READ)));
    assertEquals(List.of(), execution.warnings, "warnings");
    boolean hasStalled =
        execution.expiries() > 0 || execution.threads.longestStallMs >= PassTimer.PERIOD_MS - 1000;
    assertTrue(!hasStalled || hasLostStep || handler.hasFailedInBranch, "a stall");
  }

  @ParameterizedTest
  @EnumSource
  void handlersHaveTheEffectsOfOneRun(Condition condition) {
    assertEquals(List.of(), violations(COUNT, Set.of(condition), (_, _) -> {}).toList());
  }

  @Test
  void theyAlsoDoUnderAllConditionsAtOnce() {
    assertEquals(
        List.of(), violations(COUNT, EnumSet.allOf(Condition.class), (_, _) -> {}).toList());
  }

  @Test
  void aReadThatFailsInABranchAlsoStallsAJoinOfPlainSleeps() throws InterruptedException {
    SimulatedExecution execution = new SimulatedExecution(0);
    SimulatedJob.Code reading =
        job -> {
          if (execution.passes == 2) {
            throw new IOException(ExplicitHandler.FAILED_READ);
          }
          return job.sleep("long", 2 * SimulatedJob.HOUR);
        };
    execution.run(job ->
        job.threads()
            .invokeAll(job.fork(false, reading, each -> each.sleep("short", SimulatedJob.HOUR))));
    assertEquals(1, execution.expiries());
  }

  @Test
  void withPlainStepsSomeHandlerHasOtherEffects() {
    assertTrue(
        violations(100, Set.of(), (_, handler) -> handler.catchesPlainSteps = true)
            .anyMatch(each -> each.contains("effects")));
  }

  @Test
  void withoutTheMarksOfOpenWaitsSomeHandlerStalls() {
    BiConsumer<SimulatedExecution, ExplicitHandler> dropMarks =
        (execution, _) ->
            execution.betweenPasses =
                () -> execution.server.marks.removeIf(each -> each.startsWith(Mark.OPEN.prefix));
    assertTrue(violations(100, Set.of(), dropMarks).anyMatch(each -> each.contains("a stall")));
  }
}
