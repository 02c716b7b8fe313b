package io.scheduleddb.scheduler.config;

import io.scheduleddb.api.job.JobStatus;
import java.util.Set;

/// Whether history is purged before its retention period ends when space runs short. All values but
/// [#OFF] are synonyms.
public enum EarlyPurge {
  AUTO,
  ON,
  ALL,
  OFF;

  public boolean isEnabled() {
    return this != OFF;
  }

  /// Returns the statuses of the jobs that are purged to make room for new ones.
  public Set<JobStatus> statuses() {
    return isEnabled() ? Set.of(JobStatus.COMPLETED, JobStatus.CANCELLED) : Set.of();
  }
}
