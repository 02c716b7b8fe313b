package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.DeclarationState;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.scheduler.statemachine.core.ReadContext;
import io.scheduleddb.scheduler.statemachine.core.Refusals;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// Decides whether a replacement is refused.
///
/// The checks have stages, because [ReplacementTransitions] claims calls and checks quotas between
/// them, and a log must replay in that order. [#check] runs the same stages without those steps.
final class ReplacementRules {

  private ReplacementRules() {}

  /// Returns the reply to a replacement that wouldn't be applied, or null. Ignores quotas.
  ///
  /// @throws ProblemException if the graph doesn't allow the new spec
  static @Nullable Reply check(
      JobCommand.ReplaceJob request, @Nullable Job job, ReadContext context) {
    Reply early = earlyReply(request, job, context);
    if (early != null) {
      return early;
    }
    GraphTransitions.Resolved resolved =
        GraphTransitions.resolve(request.job().spec(), job, context);
    JobCommand.ReplaceJob linked = request.with(resolved.spec());
    if (job == null) {
      return creationRefusal(linked, context);
    }
    return changeRefusal(job, linked, resolved.relinks(), context);
  }

  private static @Nullable Reply changeRefusal(
      Job job, JobCommand.ReplaceJob request, boolean relinks, ReadContext context) {
    JobCommand.ReplaceJob replace = DebounceTransitions.inRound(request, job, context);
    return keepsSchedule(job, replace, relinks) || replace.declaration() == DeclarationState.MARKER
        ? null
        : scheduleRefusal(job, replace, context);
  }

  /// Returns the reply if the request repeats an earlier one, or if the job's unique key or steps
  /// don't allow the new spec. Otherwise, returns null.
  static @Nullable Reply earlyReply(
      JobCommand.ReplaceJob request, @Nullable Job job, ReadContext context) {
    Reply repeated =
        IdempotencyTransitions.repeatedRequestReply(
            request.key(),
            context,
            (found, _) -> Reply.Stored.found(found, Reply.Match.IDEMPOTENCY_KEY));
    if (repeated != null || (job == null && request.declaration() == DeclarationState.MARKER)) {
      return repeated;
    }
    JobSpec spec = request.job().spec();
    Problem conflict = UniqueJobs.replacementConflict(job, spec, UniqueJobs.holder(spec, context));
    if (conflict == null && job != null) {
      conflict = StepTransitions.replacementConflict(job, spec, context);
    }
    return conflict == null ? null : new Reply.Refused(conflict);
  }

  /// Returns whether the job keeps its scheduled times and its predecessors.
  static boolean keepsSchedule(Job job, JobCommand.ReplaceJob replace, boolean relinks) {
    return replace.job().spec().isDueAs(job.spec()) && !relinks;
  }

  /// Returns a refusal if a new job could repeat an execution that was purged, or null.
  static @Nullable Reply creationRefusal(JobCommand.ReplaceJob replace, ReadContext context) {
    return replace.declaration() != DeclarationState.MARKER
            && replace.job().spec().schedule().hasInstants()
            && EarlyPurgeTransitions.mayHaveRun(replace.id(), replace.job().firstDue(), context)
        ? EarlyPurgeTransitions.rejectionReason(replace.id(), context)
        : null;
  }

  /// Returns why a job can't get a new schedule, or null if it can. The reply is [Reply.Stale] if a
  /// recurring schedule only has to begin later.
  static @Nullable Reply scheduleRefusal(
      Job job, JobCommand.ReplaceJob replace, ReadContext context) {
    if (exceedsOpenLimit(job, replace, context)) {
      return OpenExecutionLimit.refusal(job);
    }
    JobSpec spec = replace.job().spec();
    KeptExecutions executions = new KeptExecutions(job, replace, context);
    Problem conflict =
        EarlyEvents.conflict(
            job,
            executions.withdrawnWithEvents(),
            spec,
            EarlyEvents.destination(replace.job()),
            context);
    if (conflict != null) {
      return new Reply.Refused(conflict);
    }
    if (!spec.schedule().hasInstants()) {
      return null;
    }
    Instant first = replace.job().firstDue();
    boolean over =
        context.hasOutcome(job, first)
            || EarlyPurgeTransitions.mayHaveRun(job.id(), first, context);
    if (spec.schedule().recurring()) {
      return over || executions.collidesWith(first) ? new Reply.Stale() : null;
    }
    return over
        ? Refusals.refused(
            Problem.Kind.CONFLICT,
            "the execution of job \"" + job.id() + "\" at " + first + " has already finished")
        : null;
  }

  /// Returns whether a new schedule would add an execution to a job that has too many.
  private static boolean exceedsOpenLimit(
      Job job, JobCommand.ReplaceJob replace, ReadContext context) {
    Schedule schedule = replace.job().spec().schedule();
    if (!schedule.hasInstants() || !OpenExecutionLimit.isReached(job, context)) {
      return false;
    }
    SlotEntry pending = context.entry(job, job.nextDue());
    boolean adds = pending == null || new KeptExecutions(job, replace, context).isKept(pending);
    return adds && (!schedule.recurring() || OpenExecutionLimit.isFarExceeded(job, context));
  }
}
