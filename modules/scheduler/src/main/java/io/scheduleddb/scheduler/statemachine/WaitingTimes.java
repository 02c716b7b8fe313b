package io.scheduleddb.scheduler.statemachine;

import static io.scheduleddb.api.delivery.ExecutionState.Untimed.PARKED;

import io.scheduleddb.api.delivery.ExecutionState.Timed;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.delivery.SlotEntry.Cause;
import io.scheduleddb.api.delivery.SlotEntry.Origin;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.log.ExecutionCommand;
import io.scheduleddb.api.store.OpenExecutions;
import io.scheduleddb.scheduler.policy.MisfireRules;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.statemachine.core.ExecutionPhase;
import io.scheduleddb.scheduler.statemachine.core.ExecutionTransitions;
import io.scheduleddb.scheduler.statemachine.core.ParkedExecutions;
import io.scheduleddb.scheduler.statemachine.core.QueueTickets;
import io.scheduleddb.scheduler.statemachine.core.ReadContext;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/// Decides on a scheduled time of a recurring job whose earlier executions may not be in its way:
/// they were triggered, or haven't started.
///
/// The time waits for triggered executions. Under `fire_last`, it takes the place of a scheduled
/// one that hasn't started, but only if the overlap policy would otherwise drop it. The job thus
/// runs as often as it would without this rule, but for its newest times. The time that `fire_last`
/// keeps after an outage also waits for a running one, which the same outage may have delayed.
final class WaitingTimes {
  private WaitingTimes() {}

  /// Parks, restores or skips `entry`, which has just been removed from its slot.
  static void defer(
      Job job, SlotEntry entry, ExecutionCommand.DeferExecution defer, ApplyContext context) {
    OpenExecutions earlier = context.open(entry.job()).regular().before(entry.due());
    SlotEntry oldest = scheduled(earlier).findFirst().orElse(null);
    boolean canReplace =
        oldest != null
            && job.spec().policies().misfire() == Misfire.FIRE_LAST
            && isReplaceable(job, oldest, context);
    boolean isAnyParked = scheduled(earlier.in(PARKED)).findAny().isPresent();
    boolean hasNoRoom =
        switch (job.spec().policies().overlap()) {
          case SKIP ->
              oldest != null
                  && (canReplace
                      || isAnyParked
                      || !MisfireRules.isLastMisfire(job, entry.due(), context.now()));
          case QUEUE -> isAnyParked;
          case ALLOW, REPLACE -> false;
        };
    boolean replaces = hasNoRoom && canReplace;
    Job moved = ExecutionTransitions.advance(job, entry.due(), 0, defer.nextDue(), context);
    if (hasNoRoom && !replaces) {
      ExecutionTransitions.end(moved, entry, Outcome.SKIPPED, defer.reason(), context);
    } else if (!hasNoRoom && !earlier.isEmpty() && ParkedExecutions.parks(job, context)) {
      context.executions().restore(moved, entry, entry.attempt(), PARKED);
    } else {
      // The dispatcher decides again. The new entry is later than the old one, so that the two
      // never have the same sort key.
      context
          .executions()
          .restore(moved, entry, entry.attempt(), new Timed(entry.at().plusMillis(1)));
      if (replaces) {
        replace(moved, Objects.requireNonNull(oldest), context);
      }
    }
  }

  private static Stream<SlotEntry> scheduled(OpenExecutions open) {
    return open.stream().filter(entry -> entry.cause().origin() == Origin.SCHEDULED);
  }

  /// Returns whether a newer time makes an execution unnecessary, because none of its work has been
  /// done. That doesn't hold for the backlog of a dependent job, which can have triggered runs.
  static boolean isReplaceable(Job job, SlotEntry entry, ReadContext context) {
    return entry.cause().origin() == Origin.SCHEDULED
        && (entry.cause().equals(Cause.SCHEDULE) || job.spec().schedule().hasInstants())
        && !(entry.state() instanceof Timed)
        && !entry.due().equals(job.nextDue())
        && ExecutionPhase.of(job, entry, List.of(), context).isUnstarted()
        && !EarlyEvents.exist(job, entry.due(), context);
  }

  /// Ends an execution. The next one gets its place in the queue, or a job with a long wait would
  /// never reach the front.
  private static void replace(Job job, SlotEntry waiting, ApplyContext context) {
    var _ = HealthTransitions.replacing(job, waiting, context);
    miss(waiting, "a later time took its place before it started", context);
    ParkedExecutions.startParked(job.number(), context);
    SlotEntry next = context.open(job.number()).regular().first();
    if (next != null && next.state() instanceof Timed && next.cause().equals(Cause.SCHEDULE)) {
      QueueTickets.inherit(waiting, next, context);
    }
  }

  /// Ends an execution that its job has advanced past as missed, which doesn't count toward
  /// `max_occurrences`.
  static void miss(SlotEntry entry, String reason, ApplyContext context) {
    Job job = Objects.requireNonNull(context.writer().job(entry.job()));
    var _ = ExecutionTransitions.decrementCount(job, context);
    context.executions().drop(entry, Outcome.MISSED, reason);
  }
}
