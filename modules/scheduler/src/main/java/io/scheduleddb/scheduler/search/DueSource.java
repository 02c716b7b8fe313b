package io.scheduleddb.scheduler.search;

import io.scheduleddb.api.job.JobSpec;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// Finds due times and exclusions. These are the two schedule operations whose cost depends on user
/// input.
public interface DueSource {
  /// Finds consecutive due instants of one job.
  @FunctionalInterface
  interface Search {
    /// Returns the first due instant after `after`, or null if there is none.
    @Nullable Instant next(Instant after);
  }

  /// Begins a search.
  ///
  /// @param until how far the caller will follow the schedule, or null if it needs one instant
  Search search(JobSpec spec, @Nullable Instant until);

  /// Returns a user-facing description of what excludes `at`, or null if nothing does.
  @Nullable String exclusion(JobSpec spec, Instant at);
}
