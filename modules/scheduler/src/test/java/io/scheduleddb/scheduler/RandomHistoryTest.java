package io.scheduleddb.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.testkit.fuzzing.FailedHistoryException;
import io.scheduleddb.testkit.fuzzing.RandomHistory;
import io.scheduleddb.testkit.fuzzing.SeedRunner;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Runs a thousand random histories. Use `scripts/simulate` to run more, or a single seed.
@Tag("extended")
class RandomHistoryTest {
  private static final int HISTORIES = 1_000;
  private static final int MAX_EXEMPT_PERCENT = 10;
  private static final TestSchedulers SCHEDULERS = new TestSchedulers();

  @Test
  void everyGuaranteeHoldsInEveryHistoryWithFewExemptions() {
    SeedRunner.Result result = SeedRunner.play(SCHEDULERS, 1, HISTORIES, 5);
    List<FailedHistoryException> failed = result.failures();
    assertTrue(
        failed.isEmpty(),
        () ->
            failed.stream()
                .map(FailedHistoryException::getMessage)
                .collect(Collectors.joining("\n\n")));
    assertTrue(
        result.exemptions().exemptPercent() < MAX_EXEMPT_PERCENT, result.exemptions()::report);
  }

  @Test
  void aSeedGivesTheSameHistoryToTheLastByte() {
    for (long seed = 1; seed <= 20; seed++) {
      assertEquals(trace(seed), trace(seed), "seed " + seed);
    }
  }

  private static List<String> trace(long seed) {
    List<String> lines = new ArrayList<>();
    try (RandomHistory history = RandomHistory.inMemory(seed, SCHEDULERS, lines::add)) {
      history.run();
    }
    assertTrue(lines.size() > 50, () -> "nothing happened: " + lines);
    return lines;
  }
}
