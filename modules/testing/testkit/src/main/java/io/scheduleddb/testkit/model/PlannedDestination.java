package io.scheduleddb.testkit.model;

import io.scheduleddb.api.job.NotificationDestination;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;

/// A receiver of notifications that is down once.
///
/// @param status its response from `downAt` until `upAt`: 404, 503, or 0 for none at all
public record PlannedDestination(
    NotificationDestination address, Instant downAt, Instant upAt, int status) {

  /// The longest backoff between the attempts of one notification.
  public static final Duration MAX_RETRY_DELAY = Duration.ofMinutes(10);

  private static final Duration FIRST_REPETITION = Duration.ofMinutes(5);
  private static final Duration MAX_REPETITION = Duration.ofHours(1);

  public int statusAt(Instant time) {
    return time.isBefore(downAt) || !time.isBefore(upAt) ? 200 : status;
  }

  /// Returns when a notification that is due at `time` must have arrived.
  ///
  /// @param grace how long that takes at most without an outage
  public Instant deadline(Instant time, Duration grace) {
    if (downAt.equals(upAt) || time.plus(grace).isBefore(downAt)) {
      return time.plus(grace);
    }
    Duration backoff =
        status == 404
            ? Collections.min(
                List.of(MAX_REPETITION, Duration.between(downAt, upAt).plus(FIRST_REPETITION)))
            : MAX_RETRY_DELAY;
    return Collections.max(List.of(time, upAt.plus(backoff))).plus(grace);
  }
}
