package io.scheduleddb.api.store;

import io.scheduleddb.api.job.HandlerKey;
import org.jspecify.annotations.Nullable;

/// Identifies the rollup of one handler in one period.
///
/// @param namespace the number of the namespace
/// @param startMillis rounded down to a multiple of the range's step
public record HandlerRollupKey(
    long namespace, StatisticsRange range, long startMillis, HandlerKey handler) {
  /// When a period of a namespace has this many rollups, new handlers count as [HandlerKey#OTHER].
  public static final int MAX_PER_PERIOD = 200;

  public HandlerRollupKey {
    startMillis -= Math.floorMod(startMillis, range.step().toMillis());
  }

  /// Returns the key for the other handlers of the same period.
  public HandlerRollupKey other() {
    return new HandlerRollupKey(namespace, range, startMillis, HandlerKey.OTHER);
  }

  /// Returns the rollup into which this one is merged when it leaves its range, or null.
  public @Nullable HandlerRollupKey coarser() {
    StatisticsRange longer = range.longer();
    return longer == null ? null : new HandlerRollupKey(namespace, longer, startMillis, handler);
  }
}
