package io.scheduleddb.api.service;

import io.scheduleddb.api.job.Job;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The jobs whose next scheduled time would change under this node's time zone data, or whose time
/// zone is missing from that data.
///
/// @param jobs in creation order
/// @param reached the number of the last job examined
/// @param more whether more jobs follow
public record ZoneImpact(List<Affected> jobs, long reached, boolean more) {
  public ZoneImpact {
    jobs = List.copyOf(jobs);
  }

  /// @param job the stored job
  /// @param data the version of the time zone data used for its next execution; null if unknown
  /// @param known whether this node's data has the job's zone
  /// @param due the next scheduled time under this node's data; null if there is none or it is
  ///   unknown
  /// @param moved whether the job was rescheduled to `due`; null if that wasn't requested
  public record Affected(
      Job job,
      @Nullable String data,
      boolean known,
      @Nullable Instant due,
      @Nullable Boolean moved) {

    /// Returns a copy with the result of rescheduling the job.
    public Affected moved(boolean done) {
      return new Affected(job, data, known, due, done);
    }
  }
}
