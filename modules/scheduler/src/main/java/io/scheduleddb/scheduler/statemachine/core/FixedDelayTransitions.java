package io.scheduleddb.scheduler.statemachine.core;

import io.scheduleddb.api.delivery.ExecutionState.Untimed;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.api.schedule.Schedule;
import java.time.Duration;
import java.time.Instant;

/// Schedules the executions of jobs with a fixed delay.
///
/// Such a job advances to no due time when its execution starts, as if its schedule had ended. The
/// transaction that records the outcome then sets the next due time, so a failover can neither lose
/// nor repeat it. Triggered and redelivered executions don't affect the schedule.
public final class FixedDelayTransitions {
  private FixedDelayTransitions() {}

  /// Gives a job its next due time, if it has a fixed delay and no scheduled execution is left.
  /// Returns the job unchanged otherwise, and when its bounds allow no further execution.
  public static Job scheduleNext(Job job, ApplyContext context) {
    if (!(job.spec().schedule() instanceof Schedule.FixedDelay(Duration delay))
        || job.nextDue() != null
        || job.status().isFinal()
        || awaitsEnd(job, context)) {
      return job;
    }
    Instant next = context.freeDue(job, context.now().plus(delay));
    Bounds bounds = job.spec().bounds();
    if (bounds.start() != null && bounds.start().isAfter(next)) {
      next = context.freeDue(job, bounds.start());
    }
    if ((bounds.maxOccurrences() > 0 && job.executions() >= bounds.maxOccurrences())
        || (bounds.last() != null && next.isAfter(bounds.last()))) {
      return job;
    }
    Job after = job.scheduled(next, 0, context.now());
    context.writer().update(job, after);
    if (after.status() != JobStatus.PAUSED) {
      context.executions().schedule(after, next);
    }
    return after;
  }

  /// Returns whether a job has a fixed delay and an open scheduled execution.
  public static boolean awaitsEnd(Job job, ApplyContext context) {
    return job.spec().schedule() instanceof Schedule.FixedDelay
        && context.open(job.number()).regular().timedOr(Untimed.values()).stream()
            .anyMatch(entry -> entry.cause().origin() == SlotEntry.Origin.SCHEDULED);
  }

  /// Removes the due time that a replacement gave to a job for which [#awaitsEnd] holds.
  public static Job withdrawNext(Job job, ApplyContext context) {
    Job after = job.replaced(job.spec(), null, job.executions() - 1, context.now());
    context.writer().update(job, after);
    return after;
  }
}
