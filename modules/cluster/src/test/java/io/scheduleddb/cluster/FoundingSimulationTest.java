package io.scheduleddb.cluster;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.cluster.formation.BrokenRules;
import io.scheduleddb.cluster.formation.FoundingRules;
import io.scheduleddb.cluster.node.NodeIdentity;
import java.util.function.BiFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Simulates thousands of cluster formations, each from a seed.
///
/// To run more, use `-Dfoundings=1000000`. To run one, use `-Dfoundings=1 -Dseed=1234`.
@Tag("extended")
class FoundingSimulationTest {
  private static final int STEPS = 120;

  private static LongStream seeds() {
    long first = Long.getLong("seed", 1);
    return LongStream.range(first, first + Integer.getInteger("foundings", 5_000));
  }

  private static void found(long seed, BiFunction<NodeIdentity, Integer, FoundingRules> rules) {
    FoundingSimulation simulation = new FoundingSimulation(seed, rules);
    try {
      simulation.run(STEPS * (int) (seed % 4) / 3);
      simulation.settle();
    } catch (RuntimeException | AssertionError e) {
      throw new AssertionError("seed %d: %s; %s".formatted(seed, e.getMessage(), simulation), e);
    }
    assertTrue(
        simulation.settled() || simulation.plan().wipes() > 0 && simulation.stuck(),
        () -> "seed %d didn't settle: %s".formatted(seed, simulation));
  }

  @Test
  void alwaysFormsOneClusterThatAllNodesEventuallyJoin() {
    seeds().forEach(seed -> found(seed, FoundingRules::new));
  }

  /// The excluded rule causes a deadlock too rarely for this test; `FoundingModelTest` finds it.
  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "ENDORSES_WHO_DOES_NOT_STAND")
  void findsABrokenRule(BrokenRules broken) {
    AssertionError error =
        assertThrows(
            AssertionError.class, () -> seeds().forEach(seed -> found(seed, broken::founding)));
    assertTrue(error.getMessage().contains("two clusters"), error::getMessage);
  }
}
