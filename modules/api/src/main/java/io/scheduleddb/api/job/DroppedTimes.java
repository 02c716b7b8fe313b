package io.scheduleddb.api.job;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// The scheduled times that a recurring job has dropped since one last started.
///
/// @param first the oldest that hasn't been reported. If all have, the oldest of the last report
/// @param count how many haven't been reported
/// @param reportedAt when the others were reported, or null if there are none
public record DroppedTimes(Instant first, int count, @Nullable Instant reportedAt) {
  /// Returns a copy with further times, of which `due` is the oldest.
  public DroppedTimes plus(Instant due, int more) {
    return new DroppedTimes(
        count == 0 || due.isBefore(first) ? due : first,
        (int) Math.min(Integer.MAX_VALUE, (long) count + more),
        reportedAt);
  }
}
