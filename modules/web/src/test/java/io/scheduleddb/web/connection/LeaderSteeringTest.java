package io.scheduleddb.web.connection;

import static io.scheduleddb.web.connection.LeaderSteering.MAX_WRITES;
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

  private static long earlyCloses(LeaderSteering steering) {
    return IntStream.range(0, 1_000).filter(_ -> steering.closesAfter(8)).count();
  }

  @Test
  void closesAtALimitedRateAfterTheBurstAndLessOftenWithTls() {
    assertEquals(200, earlyCloses(plain));
    assertEquals(32, earlyCloses(tls));

    nanos += Duration.ofSeconds(20).toNanos();

    assertEquals(100, earlyCloses(plain));
    assertEquals(2, earlyCloses(tls));
  }

  @Test
  void anIdleNodeSavesUpOnlyOneBurst() {
    nanos += Duration.ofDays(1).toNanos();

    assertEquals(200, earlyCloses(plain));
  }

  @Test
  void aClientThatUsesUpTheRateOnlyDelaysOthers() {
    assertEquals(200, earlyCloses(plain));

    assertFalse(plain.closesAfter(MAX_WRITES - 1));
    assertTrue(plain.closesAfter(MAX_WRITES));
  }
}
