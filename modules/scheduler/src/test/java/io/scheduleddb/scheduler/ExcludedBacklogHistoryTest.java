package io.scheduleddb.scheduler;

import io.scheduleddb.testkit.fuzzing.RandomHistory;
import org.junit.jupiter.api.Test;

/// The checks of a random history know that an overdue execution can outlast its exclusion.
class ExcludedBacklogHistoryTest {
  /// A skip advances a job to a time that its calendar then excludes. After a failover, that
  /// execution is uncertain, so it stays and waits for the retries of an earlier one.
  private static final long SEED = 5_893_181;

  @Test
  void aRetryMayPassTheNextDueTimeWhileAnExcludedExecutionIsWaiting() {
    try (RandomHistory history = RandomHistory.inMemory(SEED, new TestSchedulers(), null)) {
      history.run();
    }
  }
}
