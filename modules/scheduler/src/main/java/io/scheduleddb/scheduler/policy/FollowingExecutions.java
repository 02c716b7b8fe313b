package io.scheduleddb.scheduler.policy;

import static io.scheduleddb.api.delivery.ExecutionState.Untimed.PARKED;

import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.OpenExecutions;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// Looks up the executions of a recurring job that follow a given one.
public record FollowingExecutions(JobStore.Reader reader, DueTimes dueTimes) {
  /// Returns whether a later execution is due at `now` and is waiting for this one to end.
  boolean areWaiting(SlotEntry entry, Instant now) {
    return OpenExecutions.of(reader, entry.job())
        .regular()
        .after(entry.due())
        .timedOr(PARKED)
        .stream()
        .anyMatch(
            other -> other.state() == PARKED || (other.isFirst() && !other.at().isAfter(now)));
  }

  /// Returns the start time of the first execution after `now`, or null if there is none or the job
  /// is paused.
  @Nullable Instant start(SlotEntry entry, Instant now) {
    Job job = reader.job(entry.job());
    Instant newest = job == null || job.status() == JobStatus.PAUSED ? null : job.nextDue();
    if (job == null || newest == null) {
      return null;
    }
    // Subtract the job's offset to compare with due instants, which don't include jitter.
    Instant nominal = now.minus(job.spec().offset());
    Instant next = newest.isAfter(nominal) ? newest : dueTimes.after(job, nominal, 0);
    return next != null && next.isAfter(nominal) ? job.spec().startOf(next) : null;
  }
}
