package io.scheduleddb.api.store;

import org.jspecify.annotations.Nullable;

/// Port: whether the disk has room for more jobs.
@FunctionalInterface
public interface Capacity {
  /// What is short, with the limit and the present value in a sentence for the client; null when
  /// there is room. Cheap; any thread.
  @Nullable String shortage();

  /// Returns whether the disk is close enough to its limit that space should be freed early. Cheap;
  /// any thread.
  default boolean isUnderPressure() {
    return false;
  }

  /// There is always room.
  Capacity UNLIMITED = () -> null;
}
