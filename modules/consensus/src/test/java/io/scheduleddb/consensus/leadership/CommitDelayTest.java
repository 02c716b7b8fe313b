package io.scheduleddb.consensus.leadership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class CommitDelayTest {
  private long millis;
  private final CommitDelay delay = new CommitDelay(() -> millis * 1_000_000);

  /// The follower knows that entry 10 is committed, and has just been sent entry 11.
  @BeforeEach
  void sendAnEntry() {
    delay.sent(10, 10);
    millis = 5_000;
    delay.sent(10, 11);
  }

  @Test
  void aNewFollowerIsToldImmediately() {
    assertEquals(7, new CommitDelay(() -> 0).withEntries(7));
  }

  @Test
  void laterEntriesCarryTheIndexAfterHalfOfTheDelay() {
    millis += 99;
    assertEquals(10, delay.withEntries(11));
    delay.sent(10, 12);
    millis += 1;
    assertEquals(12, delay.withEntries(12));
    assertFalse(delay.isOver());
  }

  @Test
  void laterEntriesDoNotExtendTheDelay() {
    millis += 50;
    delay.sent(10, 12);
    assertEquals(150, delay.remainingMillis());
    millis += 149;
    assertFalse(delay.isOver());
    millis += 1;
    assertTrue(delay.isOver());
  }

  @Test
  void theEndOfTheDelayWakesTheSenderOnce() {
    millis += 300;
    assertEquals(0, delay.remainingMillis());
    assertEquals(Long.MAX_VALUE, delay.remainingMillis());
    assertTrue(delay.isOver());
  }

  @Test
  void aWaitingFollowerIsToldOnlyWhatItWaitsFor() {
    delay.want(11, Duration.ZERO);
    assertTrue(delay.isOver());
    delay.sent(11, 11);
    assertFalse(delay.isNew(11));
    assertEquals(Long.MAX_VALUE, delay.remainingMillis());
    delay.sent(11, 12);
    assertFalse(delay.isOver());
  }

  @Test
  void aShortWaitDoesNotEndALongOne() {
    delay.want(10, Duration.ofSeconds(1));
    delay.want(10, Duration.ZERO);
    millis += 999;
    delay.sent(11, 12);
    assertTrue(delay.isOver());
    millis += 1;
    assertFalse(delay.isOver());
  }
}
