package io.scheduleddb.api.namespace;

import io.scheduleddb.api.job.JobStatus;
import java.util.Map;
import java.util.Set;

/// The room for new jobs under the limit of the cluster, or under a namespace's `max_jobs`.
///
/// Every stored job takes room, whatever its status, until it is deleted or purged.
///
/// @param limit the maximum number of jobs
/// @param jobs the jobs that count toward the limit
/// @param purgeable how many of them the caller may have purged to make room. It is an upper bound,
///   because a job may be too recent or still needed
public record JobRoom(long limit, long jobs, long purgeable) {

  /// Counts the room from the number of jobs in each status.
  public static JobRoom of(long limit, Map<JobStatus, Long> counts, Set<JobStatus> purgeable) {
    long jobs = 0;
    long purgeableJobs = 0;
    for (Map.Entry<JobStatus, Long> count : counts.entrySet()) {
      jobs += count.getValue();
      purgeableJobs += purgeable.contains(count.getKey()) ? count.getValue() : 0;
    }
    return new JobRoom(limit, jobs, purgeableJobs);
  }

  /// Returns how many jobs can be added. The result is negative if the limit is exceeded.
  public long free() {
    return limit - jobs;
  }

  /// Returns by how many jobs `more` new ones would exceed the limit, or 0.
  public long excess(long more) {
    return Math.max(0, more - free());
  }

  public boolean fits(long more) {
    return excess(more) == 0;
  }

  /// Returns whether `more` new jobs fit, at least once all purgeable jobs are gone.
  public boolean fitsAfterPurge(long more) {
    return excess(more) <= purgeable;
  }

  /// Returns the room that the same jobs leave under another limit, such as one with an overdraft.
  public JobRoom withLimit(long other) {
    return new JobRoom(other, jobs, purgeable);
  }
}
