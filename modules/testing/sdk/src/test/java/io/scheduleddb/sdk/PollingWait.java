package io.scheduleddb.sdk;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;

/// Waits for a condition that a background thread or another process brings about.
public final class PollingWait {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final Duration INTERVAL = Duration.ofMillis(20);

  private PollingWait() {}

  public static void until(String description, Callable<Boolean> condition) throws Exception {
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    while (!condition.call()) {
      if (System.nanoTime() - deadline > 0) {
        throw new AssertionError("timed out waiting until " + description);
      }
      LockSupport.parkNanos(INTERVAL.toNanos());
    }
  }
}
