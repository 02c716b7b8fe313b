package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.delivery.SlotEntry.Cause;
import io.scheduleddb.api.delivery.SlotEntry.Origin;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.scheduler.coordination.DeliveryFence;
import io.scheduleddb.scheduler.policy.OneTimeOverlapRules;
import java.util.List;

/// Parks and starts the waiting executions of one-time jobs; see [OneTimeOverlapRules].
///
/// Invariant: while an execution is parked, another execution of the job is active, or the job is
/// paused. Every transition that can leave a job without an active execution calls [#startNext].
final class OneTimeOverlapTransitions {
  private OneTimeOverlapTransitions() {}

  static boolean applyTo(Job job, ApplyContext context) {
    return context.has(LogFeature.ONE_TIME_OVERLAP) && OneTimeOverlapRules.isExclusive(job);
  }

  /// Parks `entry`, which has just been removed from its slot.
  static void defer(Job job, SlotEntry entry, ApplyContext context) {
    Cause cause = entry.cause().origin() == Origin.SCHEDULED ? Cause.DEFERRED : entry.cause();
    context.park(
        job, context.slots().entry(entry.at(), entry.job(), entry.due(), entry.attempt(), cause));
    startNext(job, context);
  }

  /// Starts the oldest parked execution unless another one is active. While the job is paused, only
  /// triggered executions start.
  static void startNext(Job job, ApplyContext context) {
    if (!applyTo(job, context)) {
      return;
    }
    List<SlotEntry> open = context.writer().entries(job.number());
    if (open.stream().noneMatch(entry -> isActive(entry, context))) {
      open.stream()
          .filter(OverlapTransitions::waits)
          .filter(entry ->
              job.status() != JobStatus.PAUSED || entry.cause().origin() == Origin.TRIGGERED)
          .findFirst()
          .ifPresent(next -> OverlapTransitions.start(job, next, context));
    }
  }

  /// Called when `job` is paused. Parks a released execution again, unless it may already have
  /// started.
  static void paused(Job job, ApplyContext context) {
    if (!applyTo(job, context)) {
      return;
    }
    for (SlotEntry entry : context.writer().entries(job.number())) {
      if (entry.cause().equals(Cause.DEFERRED)
          && entry.isFirst()
          && !entry.isParked()
          && entry.at().isAfter(context.now())
          && !GrantTransitions.mayHaveStarted(entry, context)) {
        context.unschedule(entry);
        context.park(job, entry);
      }
    }
    startNext(job, context);
  }

  /// Returns whether an execution is active. It becomes active as soon as any leader's clock could
  /// show it as due, and stays active until it ends. A redelivery isn't active while it waits for a
  /// retry.
  private static boolean isActive(SlotEntry entry, ApplyContext context) {
    return entry.isInLine()
        || !entry.at().isAfter(context.now().plus(DeliveryFence.CLOCKS_APART))
        || (!entry.isFirst() && !entry.isParked() && !entry.cause().origin().isRepair());
  }
}
