package io.scheduleddb.scheduler.coordination;

import io.scheduleddb.api.job.JobId;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/// Remembers which milliseconds the jobs that this node has just deleted have used. A new job with
/// the same ID skips them, or its execution would get the same `execution_id`. That takes a clock
/// that stands still, as in tests. Thread-safe.
public final class DeletedTimes {
  private static final int MAX_JOBS = 10_000;

  private final SequencedMap<JobId, Instant> firstFree = new LinkedHashMap<>();

  /// Records that a job has used the milliseconds from `now` until just before `free`.
  public synchronized void deleted(JobId id, Instant free, Instant now) {
    while (!firstFree.isEmpty()
        && (firstFree.size() >= MAX_JOBS || !firstFree.firstEntry().getValue().isAfter(now))) {
      firstFree.pollFirstEntry();
    }
    if (free.isAfter(now)) {
      firstFree.putLast(id, free);
    }
  }

  /// Returns `now`, or the first millisecond that a deleted job with this ID hasn't used.
  public synchronized Instant firstFree(JobId id, Instant now) {
    Instant free = firstFree.get(id);
    return free != null && free.isAfter(now) ? free : now;
  }
}
