package io.scheduleddb.consensus.leadership;

import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicLong;

/// The source of entry timestamps: whole milliseconds that never go back, regardless of the system
/// clock and of which leader stamped the previous entry. Thread-safe.
public final class EntryClock {
  private final InstantSource source;
  private final AtomicLong newest = new AtomicLong();

  public EntryClock(InstantSource source) {
    this.source = source;
  }

  /// Returns the timestamp for the next entry.
  public Instant stamp() {
    return Instant.ofEpochMilli(newest.accumulateAndGet(source.millis(), Math::max));
  }

  /// Records the timestamp of an existing entry, so that no later entry gets an earlier one.
  public void observe(Instant time) {
    newest.accumulateAndGet(time.toEpochMilli(), Math::max);
  }

  /// Returns the newest timestamp that was issued or seen.
  public Instant newest() {
    return Instant.ofEpochMilli(newest.get());
  }
}
