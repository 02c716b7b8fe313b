package io.scheduleddb.scheduler.statemachine;

import static io.scheduleddb.api.delivery.ExecutionState.Untimed.HELD;
import static io.scheduleddb.api.delivery.ExecutionState.Untimed.LEASED;
import static io.scheduleddb.api.delivery.ExecutionState.Untimed.PARKED;
import static io.scheduleddb.api.delivery.ExecutionState.Untimed.QUEUED;

import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.delivery.ExecutionState.Timed;
import io.scheduleddb.api.delivery.NoteType;
import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.delivery.SlotEntry.Cause;
import io.scheduleddb.api.delivery.SlotEntry.Origin;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Policies.Guarantee;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.job.StoredReason;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.scheduler.policy.OverlapRules;
import io.scheduleddb.scheduler.policy.PauseRules;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.statemachine.core.ExecutionPhase;
import io.scheduleddb.scheduler.statemachine.core.ExecutionPhase.Calling;
import io.scheduleddb.scheduler.statemachine.core.ExecutionPhase.InBackoff;
import io.scheduleddb.scheduler.statemachine.core.ExecutionPhase.Leased;
import io.scheduleddb.scheduler.statemachine.core.ExecutionPhase.PossiblyCalled;
import io.scheduleddb.scheduler.statemachine.core.ExecutionPhase.PossiblyCalling;
import io.scheduleddb.scheduler.statemachine.core.ExecutionPhase.Released;
import io.scheduleddb.scheduler.statemachine.core.ExecutionPhase.Scheduled;
import io.scheduleddb.scheduler.statemachine.core.ExecutionPhase.Suspended;
import io.scheduleddb.scheduler.statemachine.core.ExecutionPhase.Waiting;
import io.scheduleddb.scheduler.statemachine.core.ExecutionTransitions;
import io.scheduleddb.scheduler.statemachine.core.OneTimeOverlapTransitions;
import io.scheduleddb.scheduler.statemachine.core.ParkedExecutions;
import io.scheduleddb.scheduler.step.HolderLink;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What a pause and a resume do to the open executions of a job.
///
/// Invariant: while a job is paused, each of its executions has started, was triggered during the
/// pause, or can't start. No other transition therefore has to check for a pause, except for the
/// [PausedWaits] and [HeldRetries] of executions that have started.
///
/// An execution whose first call may be in flight keeps its start time, and gets a note. If that
/// call is never recorded, the dispatcher passes the execution to [#stop] instead of calling it. By
/// then, the grant shows whether a call can have been made.
final class PausedExecutions {
  private PausedExecutions() {}

  /// Keeps the executions of a job that is being paused from starting.
  ///
  /// @param job has its new [Job#pause]
  /// @param inFlight as in [ExecutionPhase#of]
  /// @param ending the execution whose failure causes the pause, or null
  static void suspend(
      Job job, @Nullable List<Instant> inFlight, @Nullable SlotEntry ending, ApplyContext context) {
    SlotEntry previous = ending;
    for (SlotEntry entry : context.entries(job)) {
      if (entry.state() == HELD
          || (entry.state() == PARKED && entry.cause().origin().isRedeliveryOrBackfill())) {
        continue;
      }
      context.putNote(entry, ExecutionNote.IGNORES_PAUSE, null);
      switch (ExecutionPhase.of(job, entry, inFlight, context)) {
        case Scheduled _, Waiting _ -> setAside(job, entry, context);
        case Released _ -> hold(job, entry, context);
        case PossiblyCalled _ -> {
          if (!isPassed(job, entry)) {
            setAside(job, entry, context);
          } else if (UncertainCalls.areStopped(context)) {
            holdTried(job, entry, context);
          }
        }
        case PossiblyCalling _ -> {
          if (previous != null && isBehind(previous, entry, job, context)) {
            hold(job, entry, context);
          } else {
            stopLater(entry, inFlight == null, context);
          }
        }
        case Calling _ -> stopLater(entry, true, context);
        case Leased _, Suspended _, InBackoff _ -> {}
      }
      if (!entry.cause().origin().isRedeliveryOrBackfill()) {
        previous = entry;
      }
    }
  }

  private static void stopLater(SlotEntry entry, boolean isListed, ApplyContext context) {
    if (entry.isFirst() && UncertainCalls.areStopped(context)) {
      boolean wasListed = context.note(entry, ExecutionNote.PAUSED) == NoteType.PausedCall.LISTED;
      context.putNote(
          entry,
          ExecutionNote.PAUSED,
          isListed || wasListed ? NoteType.PausedCall.LISTED : NoteType.PausedCall.UNLISTED);
      context.changed(entry);
    }
  }

  /// Applies a pause to an execution that the dispatcher hasn't called because of it. Returns false
  /// if no pause applies.
  ///
  /// @param next the due instant that follows the execution, or null
  static boolean stop(Job job, SlotEntry entry, @Nullable Instant next, ApplyContext context) {
    if (!PauseRules.stops(job, entry, context.notes())) {
      return false;
    }
    if (!entry.isFirst()) {
      hold(job, entry, context);
      startWaiting(job, context);
      return true;
    }
    // The dispatcher ends an at-most-once execution that may have been called.
    boolean wasTried =
        job.spec().policies().delivery() != Guarantee.AT_MOST_ONCE
            && (context.note(entry, ExecutionNote.PAUSED) == NoteType.PausedCall.LISTED
                || ExecutionPhase.of(job, entry, List.of(), context).mayHaveCall());
    context.putNote(entry, ExecutionNote.PAUSED, null);
    if (wasTried) {
      holdTried(ExecutionTransitions.advance(job, entry.due(), 0, next, context), entry, context);
    } else {
      setAside(job, entry, context);
    }
    startWaiting(job, context);
    return true;
  }

  private static void holdTried(Job job, SlotEntry entry, ApplyContext context) {
    context.putNote(entry, ExecutionNote.TRIED, true);
    hold(job, entry, context);
  }

  /// An execution that was triggered during the pause may have waited for the one that was held.
  static void startWaiting(Job job, ApplyContext context) {
    ParkedExecutions.startParked(job.number(), context);
    OneTimeOverlapTransitions.startNext(job, context);
  }

  /// Returns whether no leader can have started an execution although its start time has passed,
  /// because it has been waiting for `previous` ever since.
  private static boolean isBehind(
      SlotEntry previous, SlotEntry entry, Job job, ApplyContext context) {
    QueueTicket ticket = context.ticket(entry);
    boolean wasOpenFirst =
        !previous.isFirst()
            || previous.state() == LEASED
            || previous.state() == QUEUED
            || !previous.at().isAfter(entry.at());
    return entry.isFirst()
        && OverlapRules.waitsInMemory(entry, job)
        && !entry.cause().origin().isRedeliveryOrBackfill()
        && !previous.cause().origin().isRedeliveryOrBackfill()
        && previous.due().isBefore(entry.due())
        && wasOpenFirst
        && (ticket == null || ticket.stage() == QueueTicket.Stage.AHEAD);
  }

  private static void setAside(Job job, SlotEntry entry, ApplyContext context) {
    if (isPassed(job, entry) && !HeldTimes.areKept(job, context)) {
      skip(job, entry, context);
    } else if (entry.cause().origin() == Origin.SCHEDULED && entry.due().equals(job.nextDue())) {
      // The resume opens it again, and applies the misfire policy of the pause.
      context.executions().remove(entry);
    } else {
      hold(job, entry, context);
    }
  }

  /// Returns whether a recurring job has advanced past a scheduled execution.
  private static boolean isPassed(Job job, SlotEntry entry) {
    return job.spec().schedule().recurring()
        && entry.cause().equals(Cause.SCHEDULE)
        && (entry.state() == PARKED || !entry.due().equals(job.nextDue()));
  }

  private static void skip(Job job, SlotEntry entry, ApplyContext context) {
    QueueTicket ticket = context.ticket(entry);
    boolean queued = ticket != null && ticket.stage() != QueueTicket.Stage.AHEAD;
    if (!queued && entry.state() != PARKED && job.spec().schedule() instanceof Schedule.After) {
      context.executions().drop(entry, Outcome.MISSED, StoredReason.DUE_DURING_PAUSE.text());
    } else {
      String obstacle = ticket != null && queued ? " for " + ticket.reason() : "";
      context
          .executions()
          .drop(entry, Outcome.SKIPPED, StoredReason.PAUSED_WHILE_WAITING.text() + obstacle);
    }
  }

  /// Holds an execution that a worker has just released, if its job is paused.
  static void released(Job job, SlotEntry entry, ApplyContext context) {
    if (job.status() == JobStatus.PAUSED
        && context.has(LogFeature.EXECUTION_PHASES)
        && context.note(entry, ExecutionNote.IGNORES_PAUSE) == null) {
      hold(job, entry, context);
      startWaiting(job, context);
    }
  }

  /// Holds an execution. It leaves its queue, so that it blocks no other job.
  static void hold(Job job, SlotEntry entry, ApplyContext context) {
    if (entry.state() instanceof Timed(Instant at) && at.isAfter(context.now())) {
      context.putNote(entry, ExecutionNote.NOT_BEFORE, at);
    }
    context.executions().move(job, entry, HELD);
  }

  /// Starts the held executions of a job that has been resumed, unless it is a follower.
  static void resume(Job job, ApplyContext context) {
    if (HolderLink.of(context.notes(), job) != null) {
      return;
    }
    for (SlotEntry entry : context.open(job.number()).in(HELD).stream().toList()) {
      Instant notBefore = context.note(entry, ExecutionNote.NOT_BEFORE);
      context.putNote(entry, ExecutionNote.NOT_BEFORE, null);
      if (entry.cause().origin() == Origin.SCHEDULED) {
        context.putNote(entry, ExecutionNote.RESUMED, true);
      }
      Instant start =
          Collections.max(List.of(context.now(), notBefore == null ? entry.due() : notBefore));
      context
          .executions()
          .change(job, entry, afterPause(job, entry.cause()), new Timed(start.plusMillis(1)));
    }
  }

  /// Returns a cause with which the misfire and overlap policies can't drop a resumed execution.
  private static Cause afterPause(Job job, Cause cause) {
    Overlap overlap = cause.overlapOr(job.spec().policies().overlap());
    boolean mayBeSkipped =
        job.spec().schedule().recurring() && (overlap == Overlap.SKIP || overlap == Overlap.QUEUE);
    return switch (cause.origin()) {
      case SCHEDULED -> Cause.DEFERRED;
      case TRIGGERED ->
          mayBeSkipped ? new Cause(Origin.TRIGGERED, Overlap.QUEUE, 0, cause.reason()) : cause;
      case BACKFILLED, REDELIVERED -> cause;
    };
  }
}
