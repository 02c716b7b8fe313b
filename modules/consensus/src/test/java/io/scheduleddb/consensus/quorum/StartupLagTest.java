package io.scheduleddb.consensus.quorum;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

class StartupLagTest {
  private final List<CompletableFuture<Long>> waiters = new ArrayList<>();
  private final StartupLag lag = new StartupLag(() -> 100, _ -> newWaiter());

  private CompletableFuture<Long> newWaiter() {
    waiters.add(new CompletableFuture<>());
    return waiters.getLast();
  }

  @Test
  void aSmallLagIsTolerated() {
    assertFalse(lag.isFarBehind(164));
    assertTrue(lag.isFarBehind(165));
  }

  @Test
  void rejectedReadsShareOneWaiter() {
    for (long index = 1_000; index < 2_000; index++) {
      assertTrue(lag.isFarBehind(index));
    }

    assertEquals(1, waiters.size());
  }

  @Test
  void aNodeHasCaughtUpOnceItReachesAReadIndexInTime() {
    assertTrue(lag.isFarBehind(1_000));
    waiters.getLast().completeExceptionally(new TimeoutException());
    assertTrue(lag.isFarBehind(2_000));
    assertFalse(lag.hasCaughtUp());

    waiters.getLast().complete(2_000L);

    assertTrue(lag.hasCaughtUp());
    assertFalse(lag.isFarBehind(3_000));
  }
}
