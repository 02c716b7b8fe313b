package io.scheduleddb.api.job;

import io.scheduleddb.api.Invariant;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// The limits of a lease, which is an attempt that continues without a connection until its holder
/// reports the result.
///
/// @param workTimeout the longest time that one lease lasts
/// @param heartbeatTimeout the longest time between two heartbeats, or null if none are required
public record LeaseTerms(Duration workTimeout, @Nullable Duration heartbeatTimeout) {
  public static final Duration DEFAULT_WORK_TIMEOUT = Duration.ofHours(1);

  /// The default for workers. Callbacks have no heartbeat timeout by default.
  public static final Duration DEFAULT_HEARTBEAT_TIMEOUT = Duration.ofMinutes(1);

  public LeaseTerms {
    Invariant.check(workTimeout.isPositive(), "work timeout isn't positive", workTimeout);
  }
}
