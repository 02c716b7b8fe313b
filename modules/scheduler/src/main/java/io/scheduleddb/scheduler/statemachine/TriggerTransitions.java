package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.delivery.ExecutionState;
import io.scheduleddb.api.delivery.ExecutionState.Timed;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.delivery.SlotEntry.Cause;
import io.scheduleddb.api.delivery.SlotEntry.Origin;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.scheduler.policy.OverlapRules;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.statemachine.core.DependentRuns;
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
import io.scheduleddb.scheduler.statemachine.core.GrantTransitions;
import io.scheduleddb.scheduler.statemachine.core.ParkedExecutions;
import io.scheduleddb.scheduler.statemachine.core.ReadContext;
import io.scheduleddb.scheduler.statemachine.core.Refusals;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Starts an extra execution of a job now.
///
/// A recurring job's schedule is unaffected, and the execution waits for the earlier ones. A
/// one-time job has one pending execution, so the trigger takes that over, or starts its retry. It
/// adds another one only if that execution is running, or has another payload.
final class TriggerTransitions {
  private TriggerTransitions() {}

  static Reply trigger(ManualRunCommand.TriggerJob trigger, ApplyContext context) {
    Reply repeated =
        IdempotencyTransitions.repeatedRequestReply(
            trigger.key(),
            context,
            (job, use) ->
                new Reply.Placed(
                    job, use.due() == null ? trigger.at() : use.due(), Origin.TRIGGERED));
    if (repeated != null) {
      return repeated;
    }
    Job job = context.writer().job(trigger.id());
    if (job == null) {
      return Refusals.notFound(trigger.id());
    }
    Reply refusal = refusal(job, trigger, context);
    return refusal != null ? refusal : place(job, trigger, context);
  }

  /// Returns why a job can't be triggered, or null if it can.
  static @Nullable Reply refusal(
      Job job, ManualRunCommand.TriggerJob trigger, ReadContext context) {
    if (job.status() == JobStatus.CANCELLED) {
      return Refusals.refused(Problem.Kind.CONFLICT, "job \"" + job.id() + "\" is cancelled");
    }
    Problem conflict = UniqueJobs.conflict(job.spec(), context);
    if (conflict == null) {
      conflict = StepTransitions.childConflict(job, "triggered", context.notes());
    }
    if (conflict != null) {
      return new Reply.Refused(conflict);
    }
    SlotEntry retry = pendingRetry(job, trigger, context);
    if (retry != null && isSameWork(job, retry, trigger, context)) {
      return RetryTransitions.plan(retryOf(retry, trigger), context)
              instanceof RetryTransitions.Plan.Answered(Reply refusal)
          ? refusal
          : null;
    }
    Takeover takeover = takeover(job, trigger, context);
    if (takeover == null) {
      return OpenExecutionLimit.isReached(job, context) ? OpenExecutionLimit.refusal(job) : null;
    }
    return takeover.joins
            && trigger.payload() != null
            && !isEarlierRequest(job, takeover.entry, trigger, context)
        ? Refusals.refused(
            Problem.Kind.CONFLICT,
            "job \"" + job.id() + "\" is already due, and its execution can't get another payload")
        : null;
  }

  /// Returns whether neither the job nor the request asks for more than one pending execution.
  private static boolean keepsOnePending(
      Job job, ManualRunCommand.TriggerJob trigger, ReadContext context) {
    return !job.spec().schedule().recurring()
        && waits(Objects.requireNonNullElse(trigger.overlap(), job.spec().policies().overlap()))
        && trigger.overlap() != Overlap.SKIP
        && context.keepsOnePendingExecution();
  }

  private static boolean waits(Overlap overlap) {
    return overlap == Overlap.SKIP || overlap == Overlap.QUEUE;
  }

  private static @Nullable SlotEntry pendingRetry(
      Job job, ManualRunCommand.TriggerJob trigger, ReadContext context) {
    return keepsOnePending(job, trigger, context)
        ? PostponedRetries.pending(job, trigger.inFlight(), context)
        : null;
  }

  private static boolean isSameWork(
      Job job, SlotEntry retry, ManualRunCommand.TriggerJob trigger, ReadContext context) {
    String own = context.note(retry, ExecutionNote.PAYLOAD);
    return trigger.payload() == null
        || trigger.payload().equals(own != null ? own : job.spec().target().payload());
  }

  private static ManualRunCommand.RetryJob retryOf(
      SlotEntry retry, ManualRunCommand.TriggerJob trigger) {
    return new ManualRunCommand.RetryJob(
        trigger.id(), null, trigger.inFlight(), true, List.of(retry.due()));
  }

  /// Returns whether `pending` stands for an earlier trigger, whose payload must be delivered.
  private static boolean isEarlierRequest(
      Job job, SlotEntry pending, ManualRunCommand.TriggerJob trigger, ReadContext context) {
    return pending.cause().origin() == Origin.TRIGGERED && keepsOnePending(job, trigger, context);
  }

  /// The pending execution that a trigger takes over.
  ///
  /// @param joins whether the execution stays, because it is already due. Otherwise the trigger
  ///   replaces it
  private record Takeover(SlotEntry entry, ExecutionPhase phase, boolean joins) {}

  /// Returns the execution that a trigger takes over, or null if the trigger adds one.
  private static @Nullable Takeover takeover(
      Job job, ManualRunCommand.TriggerJob trigger, ReadContext context) {
    SlotEntry pending = pending(job, trigger, context);
    if (pending == null
        || (isEarlierRequest(job, pending, trigger, context)
            && !Objects.equals(trigger.payload(), context.note(pending, ExecutionNote.PAYLOAD)))) {
      return null;
    }
    ExecutionPhase phase = ExecutionPhase.of(job, pending, trigger.inFlight(), context);
    return (!phase.mayBeRunning() || takesOverUncertain(job, pending, phase, context))
            && !mayBeSkipped(pending, trigger, context)
        ? new Takeover(
            pending,
            phase,
            isDue(job, pending, phase, context) && !endsWait(pending, trigger, context))
        : null;
  }

  private static Reply place(Job job, ManualRunCommand.TriggerJob trigger, ApplyContext context) {
    SlotEntry retry = pendingRetry(job, trigger, context);
    if (retry != null && isSameWork(job, retry, trigger, context)) {
      var _ = RetryTransitions.retryNow(retryOf(retry, trigger), context);
      IdempotencyTransitions.note(trigger.key(), job, retry.due(), context);
      return new Reply.Placed(job, retry.due(), retry.cause().origin());
    }
    if (retry != null) {
      PostponedRetries.supersede(retry, context);
    }
    boolean isPaused = job.status() == JobStatus.PAUSED;
    boolean becomesNext =
        isPaused ? keepsOnePending(job, trigger, context) : !job.spec().schedule().recurring();
    // The next execution of a paused job has no entry.
    Instant withdrawn =
        isPaused && becomesNext && retry == null && context.entry(job, job.nextDue()) == null
            ? job.nextDue()
            : null;
    if (takeover(job, trigger, context)
        instanceof Takeover(var pending, var phase, boolean joins)) {
      if (joins) {
        return join(job, pending, phase, trigger, context);
      }
      if (isSkipped(pending, trigger, context)) {
        return skip(job, trigger, context);
      }
      context.executions().remove(pending);
      withdrawn = pending.due();
    }
    Instant due = reserve(job, afterStarted(job, trigger.at(), context), context);
    HeldExecutions.triggered(job, due, trigger, context);
    if (withdrawn != null) {
      EarlyEvents.move(job, withdrawn, due, context);
      if (trigger.trace() != null) {
        context.putNote(job.number(), withdrawn, ExecutionNote.REQUEST_TRACE, null);
      }
    }
    UniqueJobs.take(job, context);
    if (DependentRuns.isWaiting(job, context)) {
      EarlyEvents.waitEnds(job, due, context);
    }
    DependentRuns.triggered(job, context);
    keepTrace(job, due, trigger, context);
    if (trigger.payload() != null) {
      context.notes().putNote(job.number(), due, ExecutionNote.PAYLOAD, trigger.payload());
    }
    if (isPaused) {
      context.putNote(job.number(), due, ExecutionNote.IGNORES_PAUSE, true);
    }
    Job after = job;
    if (becomesNext) {
      after =
          isPaused
              ? job.moved(JobStatus.PAUSED, due, context.now())
              : job.moved(JobStatus.PENDING, due, context.now()).because(null);
      context.writer().update(job, after);
    }
    Cause cause = new Cause(Origin.TRIGGERED, overlap(job, trigger, context), 0, trigger.reason());
    context.executions().open(after, due, cause, new Timed(due));
    IdempotencyTransitions.note(trigger.key(), job, due, context);
    return new Reply.Placed(after, due, Origin.TRIGGERED);
  }

  /// Returns the overlap policy of a new execution, or null for the job's. The policies that drop a
  /// schedule's times don't apply to a request.
  private static @Nullable Overlap overlap(
      Job job, ManualRunCommand.TriggerJob trigger, ReadContext context) {
    Policies policies = job.spec().policies();
    return trigger.overlap() == null
            && job.spec().schedule().recurring()
            && waits(policies.overlap())
            && policies.triggeredRuns() == Policies.TriggeredRuns.WAIT
            && context.keepsWaitingTimes()
        ? Overlap.QUEUE
        : trigger.overlap();
  }

  private static void keepTrace(
      Job job, Instant due, ManualRunCommand.TriggerJob trigger, ApplyContext context) {
    if (trigger.trace() != null) {
      context.putNote(job.number(), due, ExecutionNote.REQUEST_TRACE, trigger.trace());
    }
  }

  /// Returns whether an execution isn't due, and is in doubt only because of a failover.
  private static boolean takesOverUncertain(
      Job job, SlotEntry pending, ExecutionPhase phase, ReadContext context) {
    return pending.due().isAfter(context.now())
        && UncertainCalls.isStoppable(pending, phase, context)
        && !UncertainCalls.mustStayOpen(job, pending, context);
  }

  /// Returns the entry that a trigger can take over: that of a one-time job's first attempt.
  private static @Nullable SlotEntry pending(
      Job job, ManualRunCommand.TriggerJob trigger, ReadContext context) {
    SlotEntry entry = job.spec().schedule().recurring() ? null : context.entry(job, job.nextDue());
    return entry == null
            || entry.attempt() > 1
            || (job.status() == JobStatus.PAUSED
                && context.has(LogFeature.EXECUTION_PHASES)
                && !keepsOnePending(job, trigger, context))
        ? null
        : entry;
  }

  /// Returns whether both the scheduled time and the jitter offset have passed.
  private static boolean isDue(
      Job job, SlotEntry pending, ExecutionPhase phase, ReadContext context) {
    boolean inJitter =
        phase instanceof Scheduled
            && pending.cause().origin() == Origin.SCHEDULED
            && job.spec().jitter() != null;
    return !pending.due().isAfter(context.now())
        && !(inJitter && context.has(LogFeature.EXECUTION_PHASES));
  }

  /// Answers a trigger with the execution that is already due. That execution counts as triggered
  /// from now on, so that no misfire, pause or new time can drop it.
  private static Reply join(
      Job job,
      SlotEntry pending,
      ExecutionPhase phase,
      ManualRunCommand.TriggerJob trigger,
      ApplyContext context) {
    IdempotencyTransitions.note(trigger.key(), job, pending.due(), context);
    keepTrace(job, pending.due(), trigger, context);
    if (context.has(LogFeature.EXECUTION_PHASES)) {
      Cause cause =
          pending.cause().origin() == Origin.SCHEDULED
              ? new Cause(Origin.TRIGGERED, null, 0, trigger.reason())
              : pending.cause();
      ExecutionState next =
          switch (pending.state()) {
            case Timed _ -> startOf(pending, phase, context);
            case ExecutionState.Untimed.HELD -> new Timed(context.now().plusMillis(1));
            case ExecutionState.Untimed other -> other;
          };
      if (job.status() == JobStatus.PAUSED) {
        context.putNote(pending, ExecutionNote.IGNORES_PAUSE, true);
        context.putNote(pending, ExecutionNote.NOT_BEFORE, null);
      }
      context.executions().change(job, pending, cause, next);
    }
    return new Reply.Placed(job, pending.due(), pending.cause().origin());
  }

  /// Returns a new start time, so that a command about the previous entry doesn't match the new
  /// one.
  private static Timed startOf(SlotEntry pending, ExecutionPhase phase, ApplyContext context) {
    Instant soon = context.now().plusMillis(1);
    return switch (phase) {
      case Scheduled _, Released _ when pending.at().isAfter(soon) -> new Timed(soon);
      case Scheduled _, Waiting _, Released _, PossiblyCalled _ ->
          new Timed(pending.at().plusMillis(1));
      case Calling _, PossiblyCalling _, Leased _, Suspended _, InBackoff _ ->
          throw new IllegalStateException("a trigger joined a started execution: " + pending);
    };
  }

  /// Returns the due time of a triggered execution. The next execution of a paused job has no
  /// entry, but its due time isn't free: a trigger at that time would run in its place.
  private static Instant reserve(Job job, Instant at, ApplyContext context) {
    Instant due = DependencyTransitions.reserve(job, at, context);
    boolean taken =
        context.has(LogFeature.TRIGGER_AVOIDS_NEXT_DUE)
            && job.status() == JobStatus.PAUSED
            && due.equals(job.nextDue());
    return taken ? DependencyTransitions.reserve(job, due.plusMillis(1), context) : due;
  }

  /// Returns whether the request overrides the overlap policy that `pending` is waiting under.
  private static boolean endsWait(
      SlotEntry pending, ManualRunCommand.TriggerJob trigger, ReadContext context) {
    return context.has(LogFeature.ONE_TIME_OVERLAP)
        && ParkedExecutions.waits(pending)
        && (trigger.overlap() == Overlap.ALLOW || trigger.overlap() == Overlap.REPLACE);
  }

  /// Returns whether the trigger is skipped, because it requests the overlap policy `skip` and
  /// another execution is open. Such a trigger must not replace `pending`, because the job would
  /// then never run.
  private static boolean isSkipped(
      SlotEntry pending, ManualRunCommand.TriggerJob trigger, ApplyContext context) {
    return context.has(LogFeature.ONE_TIME_OVERLAP)
        && trigger.overlap() == Overlap.SKIP
        && isAnotherOpen(pending, context);
  }

  /// Returns whether `pending` was triggered with the overlap policy `skip` and may still be
  /// skipped. A trigger with another policy must not be merged into it, or it would be skipped too.
  private static boolean mayBeSkipped(
      SlotEntry pending, ManualRunCommand.TriggerJob trigger, ReadContext context) {
    return context.has(LogFeature.ONE_TIME_OVERLAP)
        && pending.cause().requestedOverlap() == Overlap.SKIP
        && trigger.overlap() != Overlap.SKIP
        && isAnotherOpen(pending, context);
  }

  private static boolean isAnotherOpen(SlotEntry pending, ReadContext context) {
    return context.open(pending.job()).regular().stream().anyMatch(other -> !other.equals(pending));
  }

  private static Reply skip(Job job, ManualRunCommand.TriggerJob trigger, ApplyContext context) {
    Instant due = context.freeDue(job, trigger.at());
    Cause cause = new Cause(Origin.TRIGGERED, trigger.overlap(), 0, trigger.reason());
    SlotEntry entry = context.slots().entry(due, job.number(), due, 1, cause);
    context.executions().end(entry, Outcome.SKIPPED, OverlapRules.STILL_OPEN, false);
    IdempotencyTransitions.note(trigger.key(), job, due, context);
    return new Reply.Placed(job, due, Origin.TRIGGERED);
  }

  /// Returns the first instant from `at` that is after every execution that may have started.
  /// Otherwise the trigger would count as the earlier execution, and an execution that a deposed
  /// leader has delivered would be recorded as skipped.
  private static Instant afterStarted(Job job, Instant at, ApplyContext context) {
    return context.open(job.number()).after(at.minusMillis(1)).stream()
        .filter(entry ->
            !entry.due().isAfter(context.now()) || GrantTransitions.mayHaveStarted(entry, context))
        .map(entry -> entry.due().plusMillis(1))
        .filter(due -> due.isAfter(at))
        .max(Comparator.naturalOrder())
        .orElse(at);
  }
}
