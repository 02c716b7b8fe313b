package io.scheduleddb.client;

import java.util.Arrays;
import java.util.concurrent.TimeUnit;

/**
 * Predicts how many jobs a worker can start in time. It measures the intervals between the ends of
 * handlers, without idle time. Unlike durations, they show whether handlers really run in parallel,
 * and in how many slots. Times are from {@link System#nanoTime}. Thread-safe.
 */
final class StartForecast {
  /** How long a lease may wait in the worker for a slot. */
  static final long MAX_HOLD_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /** The work to lease with one poll. The margin keeps ordinary variation from causing releases. */
  private static final long PLANNED_NANOS = TimeUnit.MILLISECONDS.toNanos(75);

  private static final int MAX_SAMPLES = 100;
  private static final int MIN_SAMPLES = 3;
  private static final int QUICK_JOBS_AFTER_SLOW = 20;

  private final long[] intervalNanos = new long[MAX_SAMPLES];
  private long samples;
  private long lastEnd;

  /** The number of jobs that must end quickly before the forecast is trusted. */
  private int cooldown = MIN_SAMPLES;

  /** Returns the number of leases that one poll may return, including those for the free slots. */
  synchronized long jobs() {
    long totalNanos = Math.max(1, Arrays.stream(intervalNanos).sum());
    return cooldown > 0 ? 0 : PLANNED_NANOS * Math.min(samples, MAX_SAMPLES) / totalNanos;
  }

  /** Records the end of a handler whose lease arrived at {@code receivedAt}. */
  synchronized void ended(long receivedAt, long now) {
    long age = now - receivedAt;
    long interval = samples == 0 ? age : Math.min(age, now - lastEnd);
    intervalNanos[(int) (samples++ % MAX_SAMPLES)] = Math.min(MAX_HOLD_NANOS, interval);
    lastEnd = now;
    cooldown = Math.max(cooldown - 1, age > MAX_HOLD_NANOS ? QUICK_JOBS_AFTER_SLOW : 0);
  }

  /** Records released leases. They keep their place, and must not be leased ahead again. */
  synchronized void released(int count) {
    cooldown += count;
  }
}
