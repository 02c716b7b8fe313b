package io.scheduleddb.testkit.promises;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.log.HistoryCommand;
import io.scheduleddb.api.log.Reply;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class StorageIsSteadyTest {
  private static final Instant COMPLETED = Instant.parse("2026-06-01T12:00:00Z");

  @Test
  void allowsAPurgeThatIsEarlyByTheDifferenceBetweenTwoClocks() {
    assertDoesNotThrow(() -> logPurgeEarlyBy(1_000));
  }

  @Test
  void rejectsAnEarlierPurge() {
    BrokenPromiseException broken =
        assertThrows(BrokenPromiseException.class, () -> logPurgeEarlyBy(1_001));

    assertTrue(broken.getMessage().contains("purged too early"), broken.getMessage());
  }

  private static void logPurgeEarlyBy(long millis) {
    HistoryCommand.Recorded success = new HistoryCommand.Recorded(1, COMPLETED, COMPLETED);
    new StorageIsSteady(false, false)
        .logged(
            new HistoryCommand.PurgeSuccesses(List.of(success)),
            new Reply.Purged(1),
            COMPLETED.plus(StorageIsSteady.KEEP).minusMillis(millis));
  }
}
