package io.scheduleddb.api.schedule;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// The times that are excluded from a job's schedule.
///
/// @param calendars the names of [Calendar]s, sorted and distinct
/// @param own the job's inline exclusions, or null
public record JobExclusions(List<String> calendars, @Nullable Exclusions own) {
  /// No exclusions.
  public static final JobExclusions NOTHING = new JobExclusions(List.of(), null);

  public JobExclusions {
    calendars = calendars.stream().sorted().distinct().toList();
  }

  public boolean isNothing() {
    return calendars.isEmpty() && own == null;
  }
}
