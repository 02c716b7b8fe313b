package io.scheduleddb.cluster.peer;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// Detects when the same value has been observed repeatedly for long enough, so that one wrong or
/// premature observation does no harm.
public final class Debouncer<T> {
  private static final int MIN_OBSERVATIONS = 3;

  private final Duration period;
  private @Nullable T seen;
  private Instant since = Instant.MIN;
  private int observations;

  public Debouncer(Duration period) {
    this.period = period;
  }

  /// Records an observation, and returns whether `value` has been stable for long enough.
  public boolean observe(T value, Instant now) {
    if (!value.equals(seen) || now.isBefore(since)) {
      seen = value;
      since = now;
      observations = 0;
    }
    observations++;
    return observations >= MIN_OBSERVATIONS && !now.isBefore(since.plus(period));
  }

  /// Records that no value was observed, which restarts the period.
  public void clear() {
    seen = null;
  }
}
