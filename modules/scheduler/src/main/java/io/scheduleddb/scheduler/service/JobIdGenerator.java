package io.scheduleddb.scheduler.service;

import io.scheduleddb.api.job.JobId;
import java.time.InstantSource;
import java.util.UUID;
import java.util.random.RandomGenerator;

/// Generates job IDs as version 7 UUIDs (RFC 9562, section 5.7). They sort by creation time, so new
/// jobs are adjacent in the index. Within a millisecond, a counter preserves the order (method 1 of
/// section 6.2: 12 bits, starting at a random value in the lower half).
public final class JobIdGenerator {
  private static final int COUNTER_LIMIT = 1 << 12;

  private final InstantSource clock;
  private final RandomGenerator random;
  private long millis;
  private int counter;

  public JobIdGenerator(InstantSource clock, RandomGenerator random) {
    this.clock = clock;
    this.random = random;
  }

  /// Returns a new ID. Thread-safe.
  JobId next() {
    long high;
    synchronized (this) {
      long now = clock.millis();
      if (now > millis) {
        millis = now;
        counter = random.nextInt(COUNTER_LIMIT / 2);
      } else if (++counter == COUNTER_LIMIT) {
        // The counter overflowed, possibly after the clock was set back. Use the next millisecond.
        millis++;
        counter = 0;
      }
      high = millis << 16 | 0x7000 | counter;
    }
    long low = random.nextLong() >>> 2 | 1L << 63;
    return new JobId(new UUID(high, low).toString());
  }
}
