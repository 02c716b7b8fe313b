package io.scheduleddb.client;

import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Generates job IDs as version 7 UUIDs (RFC 9562). They increase, even within a millisecond, so
 * that the server appends them to its index.
 */
final class JobIds {
  private static final int COUNTER_BITS = 12;

  /** The last ID's time in milliseconds, followed by a counter that overflows into it. */
  private static final AtomicLong LAST = new AtomicLong();

  private JobIds() {}

  static String next() {
    long now = System.currentTimeMillis() << COUNTER_BITS;
    long stamp = LAST.updateAndGet(last -> Math.max(last + 1, now));
    long high = ((stamp >>> COUNTER_BITS) << 16) | 0x7000 | (stamp & 0xfff);
    return new UUID(high, UUID.randomUUID().getLeastSignificantBits()).toString();
  }
}
