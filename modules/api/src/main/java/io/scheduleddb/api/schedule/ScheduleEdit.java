package io.scheduleddb.api.schedule;

import java.time.Instant;
import java.time.LocalDate;
import org.jspecify.annotations.Nullable;

/// What the last change of a job's schedule has decided about the period in which it was made. It
/// is stored with the job, because the history can be purged. Clients neither see nor set it.
///
/// @param at the last instant of the previous schedule
/// @param lastRun the latest run under an earlier schedule, or null if no recent one counts
/// @param begins the schedule's times before this instant are left out, wherever an exclusion would
///   move them; null if none are
/// @param dropped the time of the previous schedule whose period now has no run, or null
public record ScheduleEdit(
    Instant at, @Nullable Run lastRun, @Nullable Instant begins, @Nullable Instant dropped) {
  /// A scheduled run, which stands for one period.
  ///
  /// @param date the local date for which it was scheduled, before an exclusion moved it
  /// @param cadence that of its schedule
  public record Run(LocalDate date, Cadence cadence) {
    /// Returns the first day on which a schedule with another cadence doesn't repeat this run. That
    /// is when either of the two periods ends.
    public LocalDate end(Cadence other) {
      return endsFirst(other).end(date);
    }

    /// Returns the cadence whose period ends first.
    public Cadence endsFirst(Cadence other) {
      return other.end(date).isBefore(cadence.end(date)) ? other : cadence;
    }
  }
}
