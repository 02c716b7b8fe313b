package io.scheduleddb.testkit.checker;

import io.scheduleddb.testkit.cluster.ServerCluster;
import java.time.Duration;

/// The timing margins of the checkers.
///
/// @param unrecorded how long before a fault a call can end without its result being recorded
/// @param fenceWindow how long a leader without a majority can still start calls
/// @param travel the maximum time between the start of a call and its arrival
/// @param slotGap the length of a slot
public record Tolerance(
    Duration unrecorded, Duration fenceWindow, Duration travel, Duration slotGap) {

  /// Returns the margins for a [ServerCluster].
  public static Tolerance standard() {
    Duration fenceWindow = Duration.ofSeconds(2);
    Duration travel = Duration.ofMillis(500);
    return new Tolerance(Duration.ofSeconds(2), fenceWindow, travel, ServerCluster.SLOT_GAP);
  }
}
