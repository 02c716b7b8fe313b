package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Pause;
import io.scheduleddb.api.log.CalendarCommand;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.schedule.JobExclusions;
import io.scheduleddb.scheduler.coordination.Inbox;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.statemachine.core.CalendarTransitions;
import io.scheduleddb.scheduler.statemachine.core.ExecutionPhase;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Moves a job's next execution after its due instant was recomputed.
///
/// The execution is moved, not ended: it gets no outcome, and counts only once toward
/// `max_occurrences`. Both its old and its new instant must be safely in the future by the log's
/// time. A new instant in the past might already have had an execution, and an old entry that is
/// due might be starting. In either case the command is stale, and the job is marked so that the
/// leader computes its due time again.
///
/// A job that completed because it had no further due time becomes active again if it now has one.
/// A paused job gets the new due time, but no entry is stored for it.
final class ReschedulingTransitions {
  private ReschedulingTransitions() {}

  static Reply reschedule(CalendarCommand.RescheduleJob command, ApplyContext context) {
    Job job = context.writer().job(command.id());
    if (job == null || !Objects.equals(job.nextDue(), command.expected())) {
      return new Reply.Stale();
    }
    Instant next = command.nextDue();
    boolean moves =
        !Objects.equals(job.nextDue(), next)
            && canMove(job, next, context)
            && !EarlyEvents.exist(job, job.nextDue(), context);
    if (moves && !(isAhead(job, command, context) && isFree(job, next, context))) {
      CalendarTransitions.markIfUsesCalendars(job, context);
      return new Reply.Stale();
    }
    if (moves) {
      move(job, next, context);
    }
    context.writer().calendars().setNeedsRescheduling(job.number(), false);
    return new Reply.Rescheduled(job.number(), moves);
  }

  /// Returns whether a job in its current state can be moved. A paused job isn't moved if its due
  /// time is in the past, if its next execution may have started, or if there is no new due time.
  /// In those cases, the due time is recomputed when the job resumes.
  private static boolean canMove(Job job, @Nullable Instant next, ApplyContext context) {
    return switch (job.status()) {
      case PENDING, IN_PROGRESS -> true;
      case COMPLETED -> job.spec().schedule().recurring();
      case PAUSED -> next != null && canMoveWhilePaused(job, context);
      case FAILED, CANCELLED, TIMEOUT -> false;
    };
  }

  private static boolean canMoveWhilePaused(Job job, ApplyContext context) {
    Instant due = job.nextDue();
    // A paused job without a due time must be given the new due time, because the job would
    // otherwise complete as soon as it has no open execution.
    return due == null
        ? context.has(LogFeature.FOLLOW_CALENDAR_CHANGES) && job.spec().schedule().recurring()
        : due.isAfter(context.now()) && context.entry(job, due) == null;
  }

  private static boolean isAhead(
      Job job, CalendarCommand.RescheduleJob command, ApplyContext context) {
    Instant due = job.nextDue();
    if (due == null || job.status() == JobStatus.PAUSED) {
      return true;
    }
    SlotEntry pending = context.entry(job, due);
    return pending != null
        && pending.attempt() == 1
        && due.isAfter(context.now())
        && !ExecutionPhase.of(job, pending, command.inFlight(), context).mayBeRunning();
  }

  /// Returns whether the job has no other execution at that instant, such as a triggered one. Only
  /// `previous_day` can move a job into the past, where the misfire policy applies.
  private static boolean isFree(Job job, @Nullable Instant next, ApplyContext context) {
    boolean movesBack = job.spec().exclude().policy() == JobExclusions.Policy.PREVIOUS_DAY;
    return next == null
        || ((movesBack || next.isAfter(context.now()))
            && context.writer().outcome(job.number(), next) == null
            && context.entry(job, next) == null);
  }

  /// Returns the status of a completed job that is due again: paused if its pause hasn't ended, and
  /// pending otherwise.
  private static JobStatus revived(Job job, ApplyContext context) {
    Pause pause = job.pause();
    if (!context.has(LogFeature.PAUSE_KEEPS_PROGRESS)
        || pause == null
        || !pause.until().isAfter(context.now())) {
      return JobStatus.PENDING;
    }
    if (pause.ends()) {
      // A leader that was elected while the job was completed doesn't know of the pause.
      context.effects().add(new Inbox.Message.Paused(pause.until()));
    }
    return JobStatus.PAUSED;
  }

  private static void move(Job job, @Nullable Instant next, ApplyContext context) {
    Instant before = job.nextDue();
    SlotEntry pending = context.entry(job, before);
    if (pending != null) {
      context.executions().remove(pending);
    }
    long executions = job.executions() + (next == null ? 0 : 1) - (before == null ? 0 : 1);
    Job after = job.replaced(job.spec(), next, executions, context.now());
    if (next == null && !context.hasOpen(job.number())) {
      after = after.as(JobStatus.COMPLETED);
    } else if (job.status() == JobStatus.COMPLETED) {
      after = after.as(revived(job, context));
    }
    context.writer().update(job, after);
    if (next != null && after.status() != JobStatus.PAUSED) {
      context.executions().schedule(after, next);
    }
  }
}
