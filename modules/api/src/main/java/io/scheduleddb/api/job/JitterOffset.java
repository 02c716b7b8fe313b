package io.scheduleddb.api.job;

import java.nio.charset.StandardCharsets;
import java.time.Duration;

/// Spreads jobs over a time span by giving each a fixed offset.
///
/// The offset depends only on the job's ID. It is the 64-bit FNV-1a hash (Fowler, Noll, Vo) of the
/// ID, taken as unsigned, modulo the span in milliseconds. The hash first passes through the
/// MurmurHash3 finalizer (Appleby), so that IDs which differ only in the last digit get distant
/// offsets. Applying the log depends on this function, so it must never change.
public final class JitterOffset {
  private static final long BASIS = 0xcbf29ce484222325L;
  private static final long PRIME = 0x100000001b3L;

  private JitterOffset() {}

  /// Returns an offset from zero (inclusive) to `span` (exclusive), in whole milliseconds.
  public static Duration of(JobId id, Duration span) {
    return Duration.ofMillis(Long.remainderUnsigned(hash(id.value()), span.toMillis()));
  }

  private static long hash(String text) {
    long hash = BASIS;
    for (byte each : text.getBytes(StandardCharsets.UTF_8)) {
      hash = (hash ^ (each & 0xff)) * PRIME;
    }
    hash = (hash ^ (hash >>> 33)) * 0xff51afd7ed558ccdL;
    hash = (hash ^ (hash >>> 33)) * 0xc4ceb9fe1a85ec53L;
    return hash ^ (hash >>> 33);
  }
}
