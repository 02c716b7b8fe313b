package io.scheduleddb.web.icalendar;

import io.scheduleddb.api.schedule.Exclusions;
import java.time.LocalDateTime;
import java.util.List;

/// Expands recurrence rules; see [io.scheduleddb.api.service.CalendarService#startTimes].
@FunctionalInterface
public interface RecurrenceExpander {
  /// Returns up to `limit` start times of a rule in order, from `from` (inclusive) to `to`
  /// (exclusive).
  ///
  /// @throws IllegalArgumentException if the rule is invalid, with a message for the user
  List<LocalDateTime> startTimes(
      Exclusions.Rule rule, LocalDateTime from, LocalDateTime to, int limit);
}
