package io.scheduleddb.scheduler.statemachine.core;

import static io.scheduleddb.api.delivery.ExecutionState.Untimed.PARKED;

import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Policies.Overlap;

/// Starts the executions that [OverlapTransitions] has parked.
public final class ParkedExecutions {
  private ParkedExecutions() {}

  /// Starts the job's parked execution if no earlier one is open. Called when an execution ends.
  public static void startParked(long number, ApplyContext context) {
    Job job = context.writer().job(number);
    SlotEntry first =
        job == null || !parks(job, context) ? null : context.open(number).regular().first();
    if (job != null && first != null && first.state() == PARKED) {
      context.executions().start(job, first);
    }
  }

  /// Starts the parked executions that the job's new policies no longer hold back.
  public static void unpark(Job job, ApplyContext context) {
    if (OneTimeOverlapTransitions.applyTo(job, context)) {
      OneTimeOverlapTransitions.startNext(job, context);
    } else if (!queues(job)) {
      for (SlotEntry open : context.open(job.number()).regular().in(PARKED).stream().toList()) {
        context.executions().start(job, open);
      }
    }
  }

  /// Returns whether an entry is parked because of overlap, and not as a redelivery or backfill.
  public static boolean waits(SlotEntry entry) {
    return entry.state() == PARKED && !entry.cause().origin().isRedeliveryOrBackfill();
  }

  /// Returns whether a recurring job's scheduled time can be parked. Under `skip`, it waits for
  /// triggered executions.
  public static boolean parks(Job job, ReadContext context) {
    return queues(job)
        || (job.spec().policies().overlap() == Overlap.SKIP
            && job.spec().schedule().recurring()
            && context.keepsWaitingTimes());
  }

  public static boolean queues(Job job) {
    return job.spec().policies().overlap() == Overlap.QUEUE && job.spec().schedule().recurring();
  }
}
