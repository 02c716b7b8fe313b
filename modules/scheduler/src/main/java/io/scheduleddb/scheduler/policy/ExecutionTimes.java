package io.scheduleddb.scheduler.policy;

import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.store.JobStore;
import java.time.Instant;

/// Finds scheduled times for executions that are requested in the same millisecond.
public final class ExecutionTimes {
  private static final int MAX_SKIPPED_MILLIS = 1_000;

  private ExecutionTimes() {}

  /// Returns the first millisecond at or after `from` in which the job has no execution, but at
  /// most one second later.
  public static Instant firstFree(JobStore.Reader reader, Job job, Instant from) {
    int skipped = 0;
    while (skipped < MAX_SKIPPED_MILLIS && isTaken(reader, job, from.plusMillis(skipped))) {
      skipped++;
    }
    return from.plusMillis(skipped);
  }

  /// Reads the open execution first, so that one that ends between the reads isn't missed.
  private static boolean isTaken(JobStore.Reader reader, Job job, Instant time) {
    return reader.openExecutions().entry(job.number(), time) != null
        || reader.execution(job.number(), time) != null;
  }
}
