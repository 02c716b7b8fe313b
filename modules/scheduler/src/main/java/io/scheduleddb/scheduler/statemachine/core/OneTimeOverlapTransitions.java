package io.scheduleddb.scheduler.statemachine.core;

import static io.scheduleddb.api.delivery.ExecutionState.Untimed.PARKED;

import io.scheduleddb.api.delivery.ExecutionState.Timed;
import io.scheduleddb.api.delivery.ExecutionState.Untimed;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.delivery.SlotEntry.Cause;
import io.scheduleddb.api.delivery.SlotEntry.Origin;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.api.store.OpenExecutions;
import io.scheduleddb.scheduler.coordination.DeliveryFence;
import io.scheduleddb.scheduler.policy.OneTimeOverlapRules;
import java.time.Instant;

/// Parks and starts the waiting executions of one-time jobs; see [OneTimeOverlapRules].
///
/// Invariant: while an execution is parked, another execution of the job is active, or the job is
/// paused. Every transition that can leave a job without an active execution calls [#startNext].
public final class OneTimeOverlapTransitions {
  private OneTimeOverlapTransitions() {}

  public static boolean applyTo(Job job, ApplyContext context) {
    return (context.has(LogFeature.ONE_TIME_OVERLAP) && OneTimeOverlapRules.isExclusive(job))
        || (OneTimeOverlapRules.hasDefaultPolicy(job) && context.keepsOnePendingExecution());
  }

  /// Parks `entry`, which has just been removed from its slot.
  public static void defer(Job job, SlotEntry entry, ApplyContext context) {
    Cause cause = entry.cause().origin() == Origin.SCHEDULED ? Cause.DEFERRED : entry.cause();
    context.executions().restore(job, entry.with(cause), entry.attempt(), PARKED);
    startNext(job, context);
  }

  /// Starts the oldest parked execution unless another one is active. While the job is paused, only
  /// triggered executions start.
  public static void startNext(Job job, ApplyContext context) {
    if (!applyTo(job, context)) {
      return;
    }
    OpenExecutions open = context.open(job.number());
    if (open.timedOr(Untimed.QUEUED, Untimed.LEASED).stream()
        .noneMatch(entry -> isActive(entry, context))) {
      open.regular().in(PARKED).stream()
          .filter(entry ->
              job.status() != JobStatus.PAUSED || entry.cause().origin() == Origin.TRIGGERED)
          .findFirst()
          .ifPresent(next -> context.executions().start(job, next));
    }
  }

  /// Returns whether an execution is active. It becomes active as soon as any leader's clock could
  /// show it as due, and stays active until it ends. A redelivery isn't active while it waits for a
  /// retry.
  private static boolean isActive(SlotEntry entry, ApplyContext context) {
    return switch (entry.state()) {
      case Untimed.QUEUED, Untimed.LEASED -> true;
      case Untimed.PARKED, Untimed.HELD -> false;
      case Timed(Instant at) ->
          !at.isAfter(context.now().plus(DeliveryFence.CLOCKS_APART))
              || (!entry.isFirst() && !entry.cause().origin().isRedeliveryOrBackfill());
    };
  }
}
