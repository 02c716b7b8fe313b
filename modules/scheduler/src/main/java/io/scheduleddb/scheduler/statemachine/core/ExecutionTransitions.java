package io.scheduleddb.scheduler.statemachine.core;

import static io.scheduleddb.api.delivery.ExecutionState.Untimed.LEASED;

import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.StoredReason;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.log.ExecutionCommand;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.scheduler.policy.UnknownZones;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// Ends executions, and advances their jobs.
public final class ExecutionTransitions {
  private ExecutionTransitions() {}

  public static Reply advance(ExecutionCommand.AdvanceJob advance, ApplyContext context) {
    Job job = context.writer().job(advance.job());
    if (job == null) {
      return new Reply.Stale();
    }
    Job moved = advance(job, advance.due(), 0, advance.nextDue(), context);
    return moved.revision() == job.revision() ? new Reply.Stale() : new Reply.Done();
  }

  /// Advances a job from its newest execution, `due`, to the next one. Returns the job unchanged if
  /// it has already advanced or must not advance.
  public static Job advance(
      Job job, Instant due, int passed, @Nullable Instant next, ApplyContext context) {
    boolean current = due.equals(job.nextDue()) && job.spec().schedule().recurring();
    if (!current || job.status().isFinal() || UnknownZones.stays(due, next)) {
      return job;
    }
    // Count the passed executions even if the job has no next one, because a calendar change may
    // make the job active again.
    long count = job.executions() + (context.has(LogFeature.PAUSE_OUTCOMES) ? passed : 0);
    Job after =
        next == null
            ? job.replaced(job.spec(), null, count, context.now())
            : job.scheduled(next, passed, context.now());
    context.writer().update(job, after);
    if (next == null && mayFollow(after, context)) {
      CalendarTransitions.markForRescheduling(after, context);
    }
    if (next != null && context.entry(job, next) == null && job.status() != JobStatus.PAUSED) {
      context.executions().schedule(after, next);
    }
    return after;
  }

  /// Returns whether a job that appears to have no next execution is still below `max_occurrences`.
  /// That happens if an execution that was counted has since been missed.
  private static boolean mayFollow(Job job, ApplyContext context) {
    return context.has(LogFeature.MISSED_NOT_COUNTED)
        && job.executions() < job.spec().bounds().maxOccurrences();
  }

  /// Returns whether the log shows that one of a job's open executions has started.
  public static boolean isInProgress(Job job, ApplyContext context) {
    return context.writer().nextRetry(job.number()) != null
        || !context.open(job.number()).in(LEASED).isEmpty();
  }

  public static void markInProgress(Job job, ApplyContext context) {
    if (!job.spec().schedule().recurring() && job.status() == JobStatus.PENDING) {
      context.writer().update(job, job.moved(JobStatus.IN_PROGRESS, job.nextDue(), context.now()));
    }
  }

  /// Ends executions without an attempt, if that was decided under the current grant. A deposed
  /// holder may have based its decision on outdated state, so the current holder decides again.
  public static Reply skip(ExecutionCommand.SkipExecutions skip, ApplyContext context) {
    SlotEntry entry = skip.entry();
    Job job = context.writer().job(entry.job());
    // Commands from earlier versions carry no fence.
    boolean grantIsCurrent =
        skip.fence() == 0 || GrantTransitions.isUnder(skip.fence(), entry, context);
    if (job == null
        || !grantIsCurrent
        || omitsCall(skip, job, context)
        || !context.executions().remove(entry)) {
      return new Reply.Stale();
    }
    // A missed execution doesn't count toward `max_occurrences`, so the count stays the same when
    // the job advances. In release 0.1, this applies only to executions missed during a pause.
    boolean uncounted =
        skip.outcome() == Outcome.MISSED
            && (context.has(LogFeature.MISSED_NOT_COUNTED) || job.missedAt(entry.due()) != null);
    int passed = uncounted ? -1 : skip.others().size();
    Job moved = advance(job, entry.due(), passed, skip.nextDue(), context);
    // Record the other executions only if this command advanced the job. If the job had already
    // advanced, the first of them has its own entry and is decided separately.
    if (moved.revision() != job.revision()) {
      skip.others()
          .forEach(
              due -> context.executions().pass(job.number(), due, skip.outcome(), skip.reason()));
    } else if (uncounted
        && context.has(LogFeature.MISSED_NOT_COUNTED)
        && hasAdvancedPast(entry, job)) {
      moved = decrementCount(job, context);
    }
    end(moved, entry, skip.outcome(), skip.reason(), context);
    return new Reply.Done();
  }

  /// Returns whether a command would complete an execution without a call although its job has a
  /// target. The job can get one after a leader, perhaps a deposed one, has made that decision.
  private static boolean omitsCall(
      ExecutionCommand.SkipExecutions skip, Job job, ApplyContext context) {
    return StoredReason.ofSkip(skip.outcome(), skip.reason()) == StoredReason.NO_TARGET
        && !(job.spec().target() instanceof Target.None)
        && context.has(LogFeature.CHECKED_COMPLETIONS);
  }

  private static boolean hasAdvancedPast(SlotEntry entry, Job job) {
    return entry.cause().origin() == SlotEntry.Origin.SCHEDULED
        && !job.status().isFinal()
        && !entry.due().equals(job.nextDue());
  }

  /// Removes a missed execution from the job's count after the job has already advanced past it. If
  /// that execution was the last one that `max_occurrences` allowed, the job may now get another
  /// one.
  public static Job decrementCount(Job job, ApplyContext context) {
    if (!job.spec().schedule().recurring() || !job.spec().schedule().hasInstants()) {
      return job;
    }
    Job after = job.replaced(job.spec(), job.nextDue(), job.executions() - 1, context.now());
    context.writer().update(job, after);
    if (job.nextDue() == null) {
      CalendarTransitions.markForRescheduling(after, context);
    }
    return after;
  }

  /// Records the outcome of an execution and updates its job. A one-time job finishes when its last
  /// execution ends. Such a job has several executions if it was replaced or triggered while one
  /// was open.
  public static void end(
      Job job, SlotEntry entry, Outcome outcome, @Nullable String reason, ApplyContext context) {
    context.executions().end(entry, outcome, reason, true);
    if (!job.spec().schedule().recurring()) {
      if (!endOnce(job, entry.due(), outcome, reason, context)) {
        OneTimeOverlapTransitions.startNext(job, context);
      }
    } else {
      // A trigger may have replaced the scheduled execution. The delay then begins when the last
      // open execution ends, so that the outcome of a trigger never reads the job's backlog.
      boolean beginsDelay =
          entry.cause().origin() == SlotEntry.Origin.SCHEDULED || !context.hasOpen(job.number());
      endRecurring(beginsDelay ? FixedDelayTransitions.scheduleNext(job, context) : job, context);
    }
    context.events().publish(context);
  }

  private static void endRecurring(Job job, ApplyContext context) {
    if (job.spec().schedule().hasInstants()
        && !job.status().isFinal()
        && job.nextDue() == null
        && !context.hasOpen(job.number())) {
      context.writer().update(job, job.moved(JobStatus.COMPLETED, null, context.now()));
    } else {
      ParkedExecutions.startParked(job.number(), context);
    }
  }

  /// Updates the status of a one-time job after its execution at `due` has ended. Returns whether
  /// that was its last one.
  public static boolean endOnce(
      Job job, Instant due, Outcome outcome, @Nullable String reason, ApplyContext context) {
    if (job.nextDue() != null && !due.equals(job.nextDue())) {
      if (job.status() == JobStatus.IN_PROGRESS
          && !isInProgress(job, context)
          && context.has(LogFeature.EXECUTION_PHASES)) {
        context.writer().update(job, job.moved(JobStatus.PENDING, job.nextDue(), context.now()));
      }
      return false;
    }
    boolean last = !context.hasOpen(job.number()) && !DependentRuns.isWaiting(job, context);
    Job after = job.moved(last ? status(job, outcome) : job.status(), null, context.now());
    context.writer().update(job, last && reason != null ? after.because(reason) : after);
    return last;
  }

  /// Returns the final status of a one-time job. A cancelled job stays cancelled unless the attempt
  /// that was in flight succeeded.
  private static JobStatus status(Job job, Outcome outcome) {
    if (job.status() == JobStatus.CANCELLED && outcome != Outcome.COMPLETED) {
      return JobStatus.CANCELLED;
    }
    return switch (outcome) {
      case COMPLETED -> JobStatus.COMPLETED;
      case TIMEOUT -> JobStatus.TIMEOUT;
      case CANCELLED -> JobStatus.CANCELLED;
      case FAILED, SKIPPED, MISSED, UNKNOWN -> JobStatus.FAILED;
    };
  }
}
