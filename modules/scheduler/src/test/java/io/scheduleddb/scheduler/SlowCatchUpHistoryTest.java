package io.scheduleddb.scheduler;

import io.scheduleddb.testkit.fuzzing.RandomHistory;
import org.junit.jupiter.api.Test;

/// The final checks of a random history wait for a backlog that is still being delivered.
class SlowCatchUpHistoryTest {
  /// A job that is due every two seconds falls 79 s behind, at a catch-up rate of one per second.
  private static final long SEED = 2_006_725;

  @Test
  void aBacklogThatOutlastsTheQuietPeriodIsNotReportedAsSkipped() {
    try (RandomHistory history = RandomHistory.inMemory(SEED, new TestSchedulers(), null)) {
      history.run();
    }
  }
}
