package io.scheduleddb.api.store;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// The period of the latest storage hold, whose delays cause no misfire. It includes the time that
/// is allowed for catching up afterward, and any further hold that begins in that time.
///
/// @param since null if there has been no hold
/// @param until null while work is held
public record StorageHold(@Nullable Instant since, @Nullable Instant until) {
  public static final StorageHold NONE = new StorageHold(null, null);

  /// Catching up may take as long as the hold, within these bounds.
  private static final Duration MIN_CATCH_UP = Duration.ofMinutes(1);

  private static final Duration MAX_CATCH_UP = Duration.ofHours(1);

  /// Returns since when work is held, or null if it isn't.
  public @Nullable Instant activeSince() {
    return until == null ? since : null;
  }

  /// Returns whether `at` isn't later than this period.
  public boolean lastsThrough(Instant at) {
    return since != null && (until == null || !at.isAfter(until));
  }

  /// Returns the time at which to judge the lateness of an execution that has been able to start
  /// since `ready`. For one that a hold may have delayed, time stops when the hold begins.
  public Instant judgedAt(Instant ready, Instant now) {
    return since != null && since.isBefore(now) && lastsThrough(ready) ? since : now;
  }

  /// Returns the period, given whether work is held from `now` on.
  public StorageHold updated(boolean isHeld, Instant now) {
    if (isHeld) {
      return new StorageHold(lastsThrough(now) ? since : now, null);
    }
    if (since == null || until != null) {
      return this;
    }
    long millis = Duration.between(since, now).toMillis();
    return new StorageHold(
        since,
        now.plusMillis(Math.clamp(millis, MIN_CATCH_UP.toMillis(), MAX_CATCH_UP.toMillis())));
  }
}
