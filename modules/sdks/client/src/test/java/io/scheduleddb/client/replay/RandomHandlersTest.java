package io.scheduleddb.client.replay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.client.replay.ModelExecution.Result;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs generated handlers under faults. The system property {@code seeds} sets their number. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class RandomHandlersTest {
  private static final int MAX_PASSES = 2000;

  private final ModelExecution execution = new ModelExecution();

  static IntStream seeds() {
    return IntStream.range(0, Integer.getInteger("seeds", 30));
  }

  /** Spreads consecutive seeds, whose first numbers would be alike. */
  private static Random random(int seed) {
    return new Random(seed * 0x9E3779B97F4A7C15L);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aHandlerHasTheEffectsOfOneUninterruptedRun(int seed) {
    Random random = random(seed);
    boolean hasLimiters = seed % 5 == 0;
    if (hasLimiters) {
      execution.patience = ModelExecution.IMPATIENT;
    }
    RandomHandler handler = new RandomHandler(random, execution.server, hasLimiters);

    Result result = runUntil(handler, random, _ -> false);

    assertEquals(handler.expectedEffects, new TreeSet<>(handler.keys.keySet()));
    assertEndedOnce(handler, result);
    List<String> retried =
        execution.errors.subList(0, execution.errors.size() - (result == Result.FAILED ? 1 : 0));
    assertTrue(Set.of("503", "killed").containsAll(retried), retried::toString);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aDeploymentRepeatsNoEffectFromBeforeAWaitAndARollbackCompletes(int seed) {
    Random random = random(-1 - seed);
    RandomHandler handler = new RandomHandler(random, execution.server, false);
    Result result =
        runUntil(handler, random, each -> each == Result.WAITED && random.nextBoolean());
    if (result == Result.WAITED && !handler.changeable.isEmpty()) {
      List<String> done = handler.changeable.stream().filter(handler.keys::containsKey).toList();
      List<String> names = done.isEmpty() || random.nextInt(4) == 0 ? handler.changeable : done;
      String name = names.get(random.nextInt(names.size()));
      List<List<String>> changes = List.of(List.of("renamed"), List.of(name, "added"), List.of());
      handler.deployed.put(name, changes.get(random.nextInt(changes.size())));
      result = runUntil(handler, random, each -> each == Result.RETRIED && isStoppedByHistory());
    }
    if (result == Result.RETRIED || result == Result.WAITED) {
      handler.deployed.clear();
      result = runUntil(handler, random, _ -> false);
      assertEquals(handler.expectedEffects, new TreeSet<>(handler.keys.keySet()));
    }

    assertEndedOnce(handler, result);
  }

  private boolean isStoppedByHistory() {
    return execution.errors.getLast().contains("Nothing new has run");
  }

  private void assertEndedOnce(RandomHandler handler, Result result) {
    assertEquals(
        handler.isExpectedToFail ? Result.FAILED : Result.COMPLETED,
        result,
        execution.errors::toString);
    handler.keys.forEach((effect, keys) -> assertEquals(1, keys.size(), effect));
    assertEquals(handler.keys.size(), Set.copyOf(handler.keys.values()).size(), "a key is shared");
  }

  /** Runs passes with kills and outages, until one matches or the execution has an outcome. */
  private Result runUntil(RandomHandler handler, Random random, Predicate<Result> isLast) {
    for (int passes = 0; passes < MAX_PASSES; passes++) {
      execution.movesUntilKill = random.nextInt(4) == 0 ? random.nextInt(8) : Integer.MAX_VALUE;
      execution.server.advance(Duration.ofHours(random.nextInt(8) == 0 ? 2 : 0));
      Result result = execution.pass(handler);
      if (result == Result.COMPLETED || result == Result.FAILED || isLast.test(result)) {
        return result;
      }
    }
    throw new AssertionError("the execution doesn't end: " + Set.copyOf(execution.errors));
  }
}
