package io.scheduleddb.scheduler.statemachine;

import static io.scheduleddb.api.delivery.ExecutionState.Untimed.PARKED;
import static io.scheduleddb.api.delivery.ExecutionState.Untimed.QUEUED;

import io.scheduleddb.api.delivery.ExecutionState.Timed;
import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.delivery.QueueTicket.Stage;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.delivery.SlotEntry.Cause;
import io.scheduleddb.api.delivery.SlotEntry.Origin;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.job.StoredReason;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.statemachine.core.GrantTransitions;
import io.scheduleddb.scheduler.statemachine.core.OneTimeOverlapTransitions;
import io.scheduleddb.scheduler.statemachine.core.ParkedExecutions;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What a pause does to open executions in the log formats before
/// [io.scheduleddb.api.log.LogFeature#EXECUTION_PHASES]. Released logs depend on it, so it must not
/// change. [PausedExecutions] has the current rules.
final class LegacyPauses {
  private LegacyPauses() {}

  static void suspend(Job job, List<Instant> inFlight, ApplyContext context) {
    skipParked(job, context);
    hold(job, inFlight, context);
    skipWaiting(job, inFlight, context);
    skipAdmitted(job, inFlight, context);
    missUnblocked(job, inFlight, context);
    dropNext(job, inFlight, context);
  }

  /// Called before the end of an execution whose failure pauses its job.
  static void beforeFailure(Job job, ApplyContext context) {
    skipParked(job, context);
    skipWaiting(job, null, context);
  }

  /// Called after that end. Removes the entry of the next execution, unless that may have started.
  static void afterFailure(Job job, ApplyContext context) {
    SlotEntry entry = context.entry(job, job.nextDue());
    if (entry != null
        && !entry.cause().origin().isRedeliveryOrBackfill()
        && (entry.attempt() == 1 || !context.has(LogFeature.PAUSE_KEEPS_PROGRESS))
        && entry.at().isAfter(context.now())
        && !(job.spec().target() instanceof Target.Http http
            && http.lease() != null
            && GrantTransitions.mayHaveBegun(entry, context))
        && !GrantTransitions.mayHaveStarted(entry, context)) {
      context.executions().remove(entry);
    }
    missUnblocked(job, null, context);
  }

  /// Records the unblocked executions of a recurring dependent job as missed, unless they may have
  /// started. They aren't the job's next execution, so nothing else would keep them from starting
  /// during the pause, for example when their `delay` ends.
  ///
  /// @param inFlight the due times of the calls in flight, or null if they are unknown
  private static void missUnblocked(
      Job job, @Nullable List<Instant> inFlight, ApplyContext context) {
    if (!(job.spec().schedule() instanceof Schedule.After after && after.recurring())) {
      return;
    }
    for (SlotEntry open : context.entries(job)) {
      boolean mayBeInFlight =
          inFlight == null
              ? GrantTransitions.mayHaveBegun(open, context)
              : inFlight.contains(open.due());
      if (!mayBeInFlight && isAboutToStart(open, context)) {
        context.executions().drop(open, Outcome.MISSED, StoredReason.DUE_DURING_PAUSE.text());
      }
    }
  }

  /// Removes the entry of the next execution, unless the current leader or an earlier one may have
  /// started its call.
  private static void dropNext(Job job, List<Instant> inFlight, ApplyContext context) {
    Instant next = job.nextDue();
    SlotEntry entry = context.entry(job, next);
    if (entry != null
        && !entry.cause().origin().isRedeliveryOrBackfill()
        && entry.attempt() == 1
        && !inFlight.contains(next)
        // On resume, the execution would count as scheduled, and lose the payload of its trigger.
        && !(entry.cause().origin() == SlotEntry.Origin.TRIGGERED
            && context.notes().payload(entry.job(), entry.due()) != null)
        && !GrantTransitions.mayHaveStarted(entry, context)) {
      context.executions().remove(entry);
    }
  }

  /// Skips the parked executions of a job that is being paused.
  private static void skipParked(Job job, ApplyContext context) {
    if (ParkedExecutions.queues(job)) {
      for (SlotEntry open : context.entries(job)) {
        if (ParkedExecutions.waits(open)) {
          context
              .executions()
              .drop(open, Outcome.SKIPPED, StoredReason.PAUSED_WHILE_WAITING.text());
        }
      }
    }
  }

  /// Parks the executions of a job that is being paused, unless they have been attempted.
  private static void hold(Job job, List<Instant> inFlight, ApplyContext context) {
    for (SlotEntry entry : context.writer().redeliveries().started(job.number())) {
      if (entry.isFirst()
          && !inFlight.contains(entry.due())
          && !GrantTransitions.mayHaveStarted(entry, context)) {
        context.executions().move(job, entry, PARKED);
      }
    }
  }

  /// Skips the queued executions of a job that is being paused, unless they have started.
  ///
  /// @param inFlight the due times of the calls in flight, or null if they are unknown, in which
  ///   case every execution that may have started is kept
  private static void skipWaiting(Job job, @Nullable List<Instant> inFlight, ApplyContext context) {
    if (!job.spec().placement().waits() || !job.spec().schedule().recurring()) {
      return;
    }
    for (SlotEntry open : context.entries(job)) {
      QueueTicket ticket = context.ticket(open);
      boolean notStarted =
          open.state() == QUEUED
              || (inFlight != null
                  && !inFlight.contains(open.due())
                  && !GrantTransitions.mayHaveStarted(open, context));
      if (ticket != null
          && ticket.stage() != Stage.AHEAD
          && !ticket.tried()
          && notStarted
          && open.isFirst()
          && open.cause().origin() == Origin.SCHEDULED
          && !open.due().equals(job.nextDue())) {
        context
            .executions()
            .drop(
                open,
                Outcome.SKIPPED,
                StoredReason.PAUSED_WHILE_WAITING.text() + " for " + ticket.reason());
      }
    }
  }

  /// Skips the executions of a job that is being paused if they are past their wait for an earlier
  /// execution, but have neither started nor joined their queue. The job has advanced past them, so
  /// nothing else would keep them from starting during the pause.
  private static void skipAdmitted(Job job, List<Instant> inFlight, ApplyContext context) {
    JobSpec spec = job.spec();
    boolean mayWait =
        spec.policies().overlap() == Overlap.QUEUE || spec.target() instanceof Target.Worker;
    if (!context.has(LogFeature.PAUSE_SKIPS_ADMITTED)
        || !mayWait
        || !spec.schedule().recurring()
        || !spec.schedule().hasInstants()) {
      return;
    }
    for (SlotEntry open : context.entries(job)) {
      if (isAboutToStart(open, context)
          && !open.due().equals(job.nextDue())
          && !inFlight.contains(open.due())) {
        context.executions().drop(open, Outcome.SKIPPED, StoredReason.PAUSED_WHILE_WAITING.text());
      }
    }
  }

  /// Returns whether a scheduled execution waits only for its start time, hasn't joined its queue,
  /// and can't have been started by an earlier leader.
  private static boolean isAboutToStart(SlotEntry open, ApplyContext context) {
    if (!(open.state() instanceof Timed)
        || !open.isFirst()
        || open.cause().origin() != Origin.SCHEDULED) {
      return false;
    }
    QueueTicket ticket = context.ticket(open);
    return (ticket == null || (ticket.stage() == Stage.AHEAD && !ticket.tried()))
        && !GrantTransitions.mayHaveStarted(open, context);
  }

  /// Called when `job` is paused. Parks an unparked execution again, unless it may already have
  /// started.
  static void paused(Job job, ApplyContext context) {
    if (!OneTimeOverlapTransitions.applyTo(job, context)) {
      return;
    }
    for (SlotEntry entry : context.entries(job)) {
      if (entry.cause().equals(Cause.DEFERRED)
          && entry.isFirst()
          && entry.state() != PARKED
          && entry.at().isAfter(context.now())
          && !GrantTransitions.mayHaveStarted(entry, context)) {
        context.executions().move(job, entry, PARKED);
      }
    }
    OneTimeOverlapTransitions.startNext(job, context);
  }
}
