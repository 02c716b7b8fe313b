package io.scheduleddb.api.store;

import java.util.Map;

/// The executions that wait for the time of their next attempt.
///
/// @param byQueue their number by qualified queue name
/// @param isComplete false if the numbers are only lower bounds
public record RetryCounts(Map<String, Integer> byQueue, boolean isComplete) {
  /// The most retries that are examined.
  public static final int MAX_EXAMINED = 50_000;

  public static final RetryCounts NONE = new RetryCounts(Map.of(), true);

  public RetryCounts {
    byQueue = Map.copyOf(byQueue);
  }
}
