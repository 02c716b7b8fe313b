package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobStatus;

/// Every healthy job completes, although others with its key or on its worker have no handler or
/// crash that worker.
public final class BadJobsFailAlone extends Promise {

  /// Checks a job after all have had the time to end.
  public void checkHealthy(Job job) {
    check(job.status() == JobStatus.COMPLETED, "a healthy job didn't complete", job);
  }

  /// Checks a job that has crashed its worker `crashes` times.
  public void checkCrashing(Job job, int crashes) {
    check(job.status() == JobStatus.TIMEOUT, "a crashing job didn't time out", job);
    check(crashes <= job.spec().retry().maxAttempts(), "a crashing job had too many attempts", job);
  }
}
