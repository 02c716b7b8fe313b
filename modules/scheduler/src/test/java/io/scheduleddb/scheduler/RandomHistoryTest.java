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

/// Runs random histories of every kind. Use `scripts/simulate` to run more, or a single seed.
///
/// `scripts/mutate` adds the recorded histories, each of which must pass without its fault.
@Tag("extended")
class RandomHistoryTest {
  private static final int MAIN_SEEDS = 80;
  private static final int OTHER_SEEDS = 240;
  private static final int MAX_FAILURES = 5;
  private static final int MAX_EXEMPT_PERCENT = 10;
  private static final TestSchedulers SCHEDULERS = new TestSchedulers();

  @Test
  void everyGuaranteeHoldsInEveryHistoryWithFewExemptions() {
    SeedRunner.Result result = SeedRunner.play(SCHEDULERS, 1, MAIN_SEEDS, MAX_FAILURES);
    assertNoFailures(result);
    assertTrue(
        result.exemptions().exemptPercent() < MAX_EXEMPT_PERCENT, result.exemptions()::report);
  }

  /// The other kinds run for only a fraction of the seeds, so they need more of them.
  @Test
  void everyGuaranteeHoldsInFurtherHistoriesOfTheOtherKinds() {
    assertNoFailures(
        SeedRunner.playWithoutMain(SCHEDULERS, MAIN_SEEDS + 1, OTHER_SEEDS, MAX_FAILURES));
  }

  /// In this history, a queue still has the backlog of a storage hold after the quiet period.
  @Test
  void theFinalChecksWaitForABacklogInAQueue() {
    assertNoFailures(SeedRunner.play(SCHEDULERS, 7_801_822, 7_801_822, MAX_FAILURES));
  }

  /// In this history, one log entry gives a job an earlier schedule and cancels it.
  @Test
  void aJobThatIsCancelledWithItsEditOwesNoLaterTimes() {
    assertNoFailures(SeedRunner.play(SCHEDULERS, 13_500_798, 13_500_798, MAX_FAILURES));
  }

  private static void assertNoFailures(SeedRunner.Result result) {
    List<FailedHistoryException> failed = result.failures();
    assertTrue(
        failed.isEmpty(),
        () ->
            failed.stream()
                .map(FailedHistoryException::getMessage)
                .collect(Collectors.joining("\n\n")));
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
