package io.scheduleddb.api.schedule;

import io.scheduleddb.api.Invariant;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// The bounds of a recurring job: no execution before `start` or after `last`, and at most
/// `maxOccurrences` in total (0 for no limit).
public record Bounds(@Nullable Instant start, @Nullable Instant last, long maxOccurrences) {
  /// No bounds.
  public static final Bounds NONE = new Bounds(null, null, 0);

  public Bounds {
    Invariant.check(maxOccurrences >= 0, "max_occurrences negative", maxOccurrences);
  }
}
