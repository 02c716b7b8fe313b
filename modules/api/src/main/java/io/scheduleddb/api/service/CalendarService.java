package io.scheduleddb.api.service;

import io.scheduleddb.api.ResultPage;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.schedule.Calendar;
import io.scheduleddb.api.schedule.Exclusions;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Port for managing calendars. Blocks and reports errors like [JobService].
public interface CalendarService {

  /// Creates or replaces a calendar. The jobs that use it are rescheduled shortly afterward.
  ///
  /// @param exclusions individually valid exclusions, with rules as the user wrote them
  Reply.CalendarStored put(String name, Exclusions exclusions, @Nullable String description);

  /// Returns what [#put] would store at `now`, without storing it.
  Calendar preview(String name, Exclusions exclusions, @Nullable String description, Instant now);

  /// Returns up to `limit` start times of a rule, in order, from `from` (inclusive) to `to`
  /// (exclusive). The times are computed locally. Used by importers that must expand a rule before
  /// they can store it.
  ///
  /// @throws IllegalArgumentException if the rule is invalid, with a message for the user
  List<LocalDateTime> startTimes(
      Exclusions.Rule rule, LocalDateTime from, LocalDateTime to, int limit);

  /// Deletes a calendar. Fails if any job uses it.
  void delete(String name);

  Calendar calendar(String name, Consistency consistency);

  /// Returns the calendars after `after`, ordered by name.
  ResultPage<Calendar, String> calendars(String after, int limit, Consistency consistency);
}
