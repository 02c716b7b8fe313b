package io.scheduleddb.web.connection;

import static io.scheduleddb.web.connection.LeaderSteering.BURST;
import static io.scheduleddb.web.connection.LeaderSteering.MAX_WRITES;
import static io.scheduleddb.web.connection.LeaderSteering.MIN_WRITES;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// The rate at which a follower closes connections.
final class LeaderSteeringTest {
  /// Starts shortly before an overflow, as `System.nanoTime` may.
  private long nanos = Long.MAX_VALUE - 1_000;

  private final LeaderSteering plain = new LeaderSteering(() -> nanos, false);
  private final LeaderSteering tls = new LeaderSteering(() -> nanos, true);

  private static long closes(LeaderSteering steering, int writes) {
    return IntStream.range(0, 10 * BURST).filter(_ -> steering.closesAfter(writes)).count();
  }

  @Test
  void connectionsWithFewWritesStayOpenAndLeaveTheBurstToOthers() {
    assertEquals(0, closes(plain, MIN_WRITES - 1));
    assertEquals(BURST, closes(plain, MIN_WRITES));
  }

  @Test
  void closesAtALimitedRateAfterTheBurstAndLessOftenWithTls() {
    assertEquals(BURST, closes(plain, MIN_WRITES));
    assertEquals(BURST, closes(tls, MIN_WRITES));

    nanos += Duration.ofSeconds(20).toNanos();

    assertEquals(100, closes(plain, MIN_WRITES));
    assertEquals(2, closes(tls, MIN_WRITES));
  }

  @Test
  void anIdleNodeSavesUpOnlyOneBurst() {
    nanos += Duration.ofDays(1).toNanos();

    assertEquals(BURST, closes(plain, MIN_WRITES));
  }

  @Test
  void aClientThatUsesUpTheRateOnlyDelaysOthers() {
    assertEquals(BURST, closes(plain, MIN_WRITES));

    assertFalse(plain.closesAfter(MAX_WRITES - 1));
    assertTrue(plain.closesAfter(MAX_WRITES));
  }
}
