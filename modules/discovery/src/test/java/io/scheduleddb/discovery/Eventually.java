package io.scheduleddb.discovery;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/// Waits for a result that another thread produces.
final class Eventually {
  private static final Duration LIMIT = Duration.ofSeconds(20);
  private static final Duration PAUSE = Duration.ofMillis(10);

  private Eventually() {}

  /// Waits until `actual` equals `expected`, and fails after a timeout.
  static <T> void until(T expected, Supplier<T> actual) {
    long begun = System.nanoTime();
    T last = actual.get();
    while (!Objects.equals(expected, last) && System.nanoTime() - begun < LIMIT.toNanos()) {
      LockSupport.parkNanos(PAUSE.toNanos());
      last = actual.get();
    }
    assertEquals(expected, last);
  }
}
