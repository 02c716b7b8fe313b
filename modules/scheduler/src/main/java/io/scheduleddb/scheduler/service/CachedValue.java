package io.scheduleddb.scheduler.service;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Caches a value for a fixed period, so that many callers cost no more than one. Thread-safe.
final class CachedValue<T> {
  private final Duration period;
  private final InstantSource clock;
  private final Supplier<T> loader;
  private volatile @Nullable Sample<T> latest;

  private record Sample<T>(Instant at, T value) {}

  CachedValue(Duration period, InstantSource clock, Supplier<T> loader) {
    this.period = period;
    this.clock = clock;
    this.loader = loader;
  }

  T now() {
    Instant now = clock.instant();
    Sample<T> last = latest;
    if (last == null || now.isBefore(last.at) || !now.isBefore(last.at.plus(period))) {
      last = new Sample<>(now, loader.get());
      latest = last;
    }
    return last.value;
  }
}
