package io.scheduleddb.schedule.localtime;

import java.time.LocalDateTime;
import org.jspecify.annotations.Nullable;

/// The local times at which a schedule is due, ignoring DST transitions.
@FunctionalInterface
public interface LocalDueTimes {
  /// Returns the first due time in a range, or null if there is none.
  ///
  /// @param from inclusive
  /// @param to exclusive
  @Nullable LocalDateTime first(LocalDateTime from, LocalDateTime to);
}
