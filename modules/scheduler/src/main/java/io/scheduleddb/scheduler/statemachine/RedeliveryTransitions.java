package io.scheduleddb.scheduler.statemachine;

import static io.scheduleddb.api.delivery.ExecutionState.Untimed.PARKED;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.delivery.ExecutionState;
import io.scheduleddb.api.delivery.ExecutionState.Timed;
import io.scheduleddb.api.delivery.RedeliveryOptions;
import io.scheduleddb.api.delivery.SlotEntry.Cause;
import io.scheduleddb.api.delivery.SlotEntry.Origin;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.log.HistoryCommand;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.scheduler.policy.BulkRedeliveryRules;
import io.scheduleddb.scheduler.policy.ParentRules;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.statemachine.core.DependentRuns;
import io.scheduleddb.scheduler.statemachine.core.ReadContext;
import io.scheduleddb.scheduler.statemachine.core.Refusals;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Applies redeliveries, which reopen finished executions, and backfills, which create executions
/// for past scheduled times.
final class RedeliveryTransitions {

  private RedeliveryTransitions() {}

  static Reply redeliver(ManualRunCommand.RedeliverExecution wanted, ApplyContext context) {
    Instant due = wanted.due();
    Reply repeated =
        IdempotencyTransitions.repeatedRequestReply(
            wanted.key(), context, (job, _) -> new Reply.Placed(job, due, Origin.REDELIVERED));
    if (repeated != null) {
      return repeated;
    }
    Job job = context.writer().job(wanted.id());
    if (job == null) {
      return Refusals.notFound(wanted.id());
    }
    Problem refusal = refusal(job, due, wanted.options(), context);
    if (refusal != null) {
      return new Reply.Refused(refusal);
    }
    RedeliveryOptions options = wanted.options();
    if (redeliversOnlyChildren(job, due, options, context)) {
      RedeliveredSteps.redeliverChildren(job, due, context);
      IdempotencyTransitions.note(wanted.key(), job, due, context);
      return new Reply.Placed(job, due, Origin.REDELIVERED);
    }
    if (options.includesDependents()) {
      RepeatedRuns.repeat(job, due, context);
    }
    if (options.steps() == RedeliveryOptions.Steps.REDELIVER_CHILDREN) {
      RedeliveredSteps.redeliverChildren(job, due, context);
    }
    boolean restart = options.steps() == RedeliveryOptions.Steps.RESTART;
    int before = RedeliveredSteps.reopen(job.number(), due, options.resume(), restart, context);
    Cause cause = new Cause(Origin.REDELIVERED, null, before, options.reason());
    Job after = open(job, due, cause, context);
    RedeliveryPacing.fill(after, context);
    IdempotencyTransitions.note(wanted.key(), job, due, context);
    return new Reply.Placed(after, due, Origin.REDELIVERED);
  }

  /// Returns why an execution can't be redelivered with these options, or null if it can.
  static @Nullable Problem refusal(
      Job job, Instant due, RedeliveryOptions options, ReadContext context) {
    Problem conflict =
        options.steps() == RedeliveryOptions.Steps.REDELIVER_CHILDREN
            ? RedeliveredSteps.childrenConflict(job, due, context)
            : null;
    if (conflict != null || redeliversOnlyChildren(job, due, options, context)) {
      return conflict;
    }
    conflict =
        rejectionReason(job, due, options.steps() == RedeliveryOptions.Steps.RESTART, context);
    return conflict == null && options.includesDependents()
        ? RepeatedRuns.conflict(job, due, context)
        : conflict;
  }

  /// Returns whether a parent stays as it is, because it is still open or has completed.
  private static boolean redeliversOnlyChildren(
      Job job, Instant due, RedeliveryOptions options, ReadContext context) {
    if (options.steps() != RedeliveryOptions.Steps.REDELIVER_CHILDREN
        || job.status() == JobStatus.CANCELLED) {
      return false;
    }
    Outcome outcome = context.store().outcome(job.number(), due);
    return outcome == null || outcome == Outcome.COMPLETED;
  }

  static Reply redeliver(ManualRunCommand.RedeliverExecutions wanted, ApplyContext context) {
    int taken = 0;
    for (HistoryCommand.Recorded each : ChildKeys.holdersFirst(wanted.executions(), context)) {
      Job job = context.writer().job(each.job());
      boolean same =
          each.at().equals(context.writer().redeliveries().recordedAt(each.job(), each.due()));
      if (job != null
          && same
          && !isSuperseded(job, each.due(), context)
          && !ChildKeys.hasFailedHolder(job, context)
          && canRedeliverInBulk(job, each.due(), context)) {
        int before =
            RedeliveredSteps.reopen(each.job(), each.due(), wanted.resume(), false, context);
        Cause cause = new Cause(Origin.REDELIVERED, null, before, wanted.reason());
        RedeliveryPacing.fill(open(job, each.due(), cause, context), context);
        taken++;
      }
    }
    return new Reply.ExecutionsAdded(taken);
  }

  /// Returns whether a bulk redelivery can take an execution. It leaves out one that was skipped
  /// because of a predecessor, which runs when that predecessor is redelivered.
  static boolean canRedeliverInBulk(Job job, Instant due, ReadContext context) {
    return rejectionReason(job, due, false, context) == null
        && !DependentRuns.wasSkipped(job, due, context);
  }

  private static boolean isSuperseded(Job job, Instant due, ApplyContext context) {
    if (context.has(LogFeature.RESUMABLE_RULES)
        && ParentRules.isReplaced(job, due, context.notes())) {
      return true;
    }
    return context.has(LogFeature.REDELIVERY_SKIPS_REPAIRED)
        && BulkRedeliveryRules.isSuperseded(
            job,
            context.writer().outcome(job.number(), due),
            () -> context.entries(job),
            () -> context.writer().redeliveries().hasCompletedSince(job.number(), due));
  }

  /// Redelivers a finished child for its parent, together with its own failed children.
  static void redeliverChild(Job child, Instant due, ApplyContext context) {
    if (RedeliveredSteps.conflict(child, due, false, context) == null
        && ChildKeys.redeliveryConflict(child, context) == null) {
      Job holder = ChildKeys.nextHolder(child, context);
      if (holder == null) {
        RedeliveredSteps.redeliverChildren(child, due, context);
      }
      int before = RedeliveredSteps.reopen(child.number(), due, false, false, context);
      Job after = child.moved(JobStatus.PENDING, due, context.now()).because(null);
      context.writer().update(child, after);
      Instant start = Collections.max(List.of(due, context.now())).plusMillis(1);
      Cause cause = new Cause(Origin.REDELIVERED, null, before, null);
      open(after, due, cause, new Timed(start), holder, context);
    }
  }

  /// Returns why an execution can't be redelivered, or null if it can.
  private static @Nullable Problem rejectionReason(
      Job job, Instant due, boolean restart, ReadContext context) {
    String which = "the execution of job \"" + job.id() + "\" at " + due;
    if (job.status() == JobStatus.CANCELLED) {
      return cancelled(job);
    }
    if (context.entry(job, due) != null) {
      return Problem.of(Problem.Kind.CONFLICT, which + " is still open");
    }
    if (context.store().outcome(job.number(), due) == null) {
      return Problem.of(
          Problem.Kind.NOT_FOUND, "job \"" + job.id() + "\" has no execution at " + due);
    }
    if (due.isAfter(context.now())) {
      return Problem.of(Problem.Kind.CONFLICT, which + " isn't due yet");
    }
    Problem conflict = RedeliveredSteps.conflict(job, due, restart, context);
    if (conflict != null) {
      return conflict;
    }
    return RedeliveryPacing.room(job, context) > 0
        ? ChildKeys.redeliveryConflict(job, context)
        : Problem.of(
            Problem.Kind.UNAVAILABLE,
            "job \""
                + job.id()
                + "\" already has "
                + RedeliveryPacing.MAX_OPEN
                + " open redeliveries and backfills");
  }

  static Reply backfill(ManualRunCommand.BackfillJob wanted, ApplyContext context) {
    Job job = context.writer().job(wanted.id());
    if (job == null || job.status() == JobStatus.CANCELLED) {
      return job == null ? Refusals.notFound(wanted.id()) : new Reply.Refused(cancelled(job));
    }
    int room = RedeliveryPacing.room(job, context);
    int taken = 0;
    for (Instant due : wanted.dues()) {
      if (taken < room
          && canBackfill(job, due, wanted.again(), wanted.includesDependents(), context)) {
        if (wanted.includesDependents()) {
          RepeatedRuns.repeat(job, due, context);
        }
        Outcome outcome = context.writer().outcome(job.number(), due);
        int before =
            outcome == null ? 0 : RedeliveredSteps.reopen(job.number(), due, false, false, context);
        Cause cause = new Cause(Origin.BACKFILLED, wanted.overlap(), before, wanted.reason());
        job = open(job, due, cause, context);
        taken++;
      }
    }
    RedeliveryPacing.fill(job, context);
    return new Reply.ExecutionsAdded(taken);
  }

  /// Returns whether a backfill runs a scheduled time, provided that the job has room for it.
  ///
  /// @param again whether a time that has completed runs again
  static boolean canBackfill(
      Job job, Instant due, boolean again, boolean includesDependents, ReadContext context) {
    Outcome presumed =
        EarlyPurgeTransitions.presumedOutcome(
            context.store().outcome(job.number(), due),
            due,
            context.store().earlyPurge().purgedThrough(job.id()));
    return !due.isAfter(context.now())
        && isMissing(job, due, presumed, again)
        && context.entry(job, due) == null
        && UniqueJobs.conflict(job.spec(), context) == null
        && RedeliveredSteps.conflict(job, due, false, context) == null
        && (!includesDependents || RepeatedRuns.conflict(job, due, context) == null);
  }

  /// Returns whether a scheduled time lacks a successful run, or `again` asks for another. Times
  /// that the job hasn't advanced past, such as those of a current pause, belong to its schedule.
  private static boolean isMissing(Job job, Instant due, @Nullable Outcome outcome, boolean again) {
    Instant next = job.status().isFinal() ? null : job.nextDue();
    return (next == null || due.isBefore(next)) && (again || outcome != Outcome.COMPLETED);
  }

  /// Opens an execution that has neither an entry nor an outcome. Attempt numbers continue from any
  /// earlier attempts.
  private static Job open(Job job, Instant due, Cause cause, ApplyContext context) {
    Job holder = ChildKeys.nextHolder(job, context);
    Job after = revived(job, due, context);
    open(after, due, cause, PARKED, holder, context);
    return after;
  }

  /// @param holder the job that a child follows instead of running, or null
  private static void open(
      Job job,
      Instant due,
      Cause cause,
      ExecutionState state,
      @Nullable Job holder,
      ApplyContext context) {
    if (holder == null) {
      ChildKeys.take(job, context);
      context.executions().open(job, due, cause, state);
    } else {
      ChildKeys.follow(job, due, cause, holder, context);
    }
  }

  /// Makes a finished one-time job pending again. A finished recurring job keeps its status, but
  /// gets a new update time so that it isn't purged before the execution ends.
  private static Job revived(Job job, Instant due, ApplyContext context) {
    boolean recurring = job.spec().schedule().recurring();
    if (!job.status().isFinal()
        || (job.updatedAt().equals(context.now())
            && (recurring || !context.has(LogFeature.IMMEDIATE_REDELIVERY)))) {
      return job;
    }
    Job after =
        recurring
            ? job.moved(job.status(), job.nextDue(), context.now())
            : job.moved(JobStatus.PENDING, due, context.now()).because(null);
    context.writer().update(job, after);
    return after;
  }

  private static Problem cancelled(Job job) {
    return Problem.of(Problem.Kind.CONFLICT, "job \"" + job.id() + "\" is cancelled");
  }
}
