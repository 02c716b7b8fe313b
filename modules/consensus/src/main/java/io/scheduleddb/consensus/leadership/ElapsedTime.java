package io.scheduleddb.consensus.leadership;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.LongSupplier;

/// Measures the time since this object was created. Between two readings, it counts the time of
/// whichever clock advanced more: `System.nanoTime` or the system clock. `System.nanoTime` is
/// unaffected by clock adjustments but stops while the machine is suspended, whereas the system
/// clock keeps running. Thread-safe.
final class ElapsedTime {
  private final InstantSource wall;
  private final LongSupplier nanos;
  private Instant lastWall;
  private long lastNanos;
  private long elapsed;

  /// @param wall the system clock
  /// @param nanos the monotonic clock, in nanoseconds
  ElapsedTime(InstantSource wall, LongSupplier nanos) {
    this.wall = wall;
    this.nanos = nanos;
    this.lastWall = wall.instant();
    this.lastNanos = nanos.getAsLong();
  }

  synchronized long nanos() {
    Instant nowWall = wall.instant();
    long now = nanos.getAsLong();
    long shown = Duration.between(lastWall, nowWall).toNanos();
    elapsed += Math.max(now - lastNanos, shown);
    lastWall = nowWall;
    lastNanos = now;
    return elapsed;
  }
}
