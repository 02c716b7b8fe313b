package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.delivery.DeliveryState;
import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.delivery.ExecutionState;
import io.scheduleddb.api.delivery.Grant;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.scheduler.coordination.Inbox;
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
import io.scheduleddb.scheduler.statemachine.core.Leases;
import io.scheduleddb.scheduler.statemachine.core.ReadContext;
import io.scheduleddb.scheduler.statemachine.core.Refusals;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Cancels open executions. One whose attempt may be running stays open until that attempt ends,
/// and stores the cancellation, so that no later change to the job can undo it.
final class CancellationTransitions {
  private CancellationTransitions() {}

  /// Cancels one execution. The job keeps its schedule; a one-time job ends with its last
  /// execution.
  static Reply cancel(ManualRunCommand.CancelExecution cancel, ApplyContext context) {
    Job job = context.writer().job(cancel.id());
    if (job == null) {
      return Refusals.notFound(cancel.id());
    }
    SlotEntry entry = context.entry(job, cancel.due());
    if (entry == null) {
      Outcome outcome = context.writer().outcome(job.number(), cancel.due());
      return outcome == null
          ? refused(Problem.Kind.NOT_FOUND, cancel, "doesn't exist")
          : refused(Problem.Kind.CONFLICT, cancel, "has already finished as " + outcome.text());
    }
    ExecutionPhase phase = ExecutionPhase.of(job, entry, cancel.inFlight(), context);
    String queue = cancel.waitingIn();
    if (queue != null
        && !(queue.equals(job.spec().placement().queue()) && isWaiting(phase, entry, context))) {
      return refused(Problem.Kind.CONFLICT, cancel, "no longer waits in its queue");
    }
    return switch (phase) {
      case Leased _ -> {
        Leases.cancel(entry, cancel.reason(), context);
        StepOperations.cancelChildrenOf(job, entry, context);
        yield new Reply.Done();
      }
      case Calling _ -> {
        context.putNote(entry, ExecutionNote.CANCELLED, cancel.reason());
        context.effects().add(new Inbox.Message.AbortCall(entry, cancel.reason()));
        yield new Reply.Done();
      }
      case PossiblyCalling _
          when !isUpcoming(job, entry, cancel, context) && !isHeldByPause(job, entry, context) ->
          cancelUncertain(entry, cancel, context);
      case Scheduled _,
          Waiting _,
          Released _,
          PossiblyCalling _,
          PossiblyCalled _,
          InBackoff _,
          Suspended _ ->
          end(job, entry, cancel, context);
    };
  }

  /// Keeps the new leader from calling an execution that its predecessor may be calling. The
  /// dispatcher ends it after the takeover.
  private static Reply cancelUncertain(
      SlotEntry entry, ManualRunCommand.CancelExecution cancel, ApplyContext context) {
    if (!context.has(LogFeature.CANCELS_UNCERTAIN_EXECUTIONS)) {
      return refused(
          Problem.Kind.UNAVAILABLE,
          cancel,
          "may have been started by the previous leader; nothing was changed");
    }
    UncertainCalls.cancel(entry, cancel.reason(), context);
    context.changed(entry);
    return new Reply.Done();
  }

  /// Returns whether an execution neither runs nor waits for a delay after an attempt.
  private static boolean isWaiting(ExecutionPhase phase, SlotEntry entry, ApplyContext context) {
    boolean isDelayed =
        entry.state() instanceof ExecutionState.Timed(Instant at) && at.isAfter(context.now());
    return switch (phase) {
      case Scheduled _, Waiting _, PossiblyCalled _ -> true;
      case Released _, InBackoff _ -> !isDelayed;
      case Calling _, PossiblyCalling _, Leased _, Suspended _ -> false;
    };
  }

  /// Cancels all open executions of a job, and returns whether any stay open.
  static boolean cancelAll(
      Job job, @Nullable List<Instant> inFlight, @Nullable String reason, ApplyContext context) {
    boolean open = false;
    for (SlotEntry entry : context.entries(job)) {
      boolean stays =
          switch (ExecutionPhase.of(job, entry, inFlight, context)) {
            case Calling _ -> !LegacyPhases.isListedAfterItsCall(job, entry, context);
            case PossiblyCalling _, Leased _ -> true;
            case Scheduled _, Waiting _, Released _, PossiblyCalled _, InBackoff _, Suspended _ ->
                false;
          };
      if (stays) {
        open = true;
        context.putNote(entry, ExecutionNote.CANCELLED, Objects.requireNonNullElse(reason, ""));
        Leases.cancel(entry, reason, context);
        StepOperations.cancelChildrenOf(job, entry, context);
        context.changed(entry);
      } else {
        context.executions().drop(entry, Outcome.CANCELLED, reason);
      }
    }
    return open;
  }

  /// Returns whether nothing is left to pause or cancel. A finished job can have open executions,
  /// such as those of a backfill.
  static boolean isOver(Job job, ReadContext context) {
    return job.status().isFinal()
        && !(context.hasOpen(job.number()) && context.has(LogFeature.EXECUTION_PHASES));
  }

  private static Reply end(
      Job job, SlotEntry entry, ManualRunCommand.CancelExecution cancel, ApplyContext context) {
    if (isUpcoming(job, entry, cancel, context)) {
      return refused(
          Problem.Kind.CONFLICT, cancel, "hasn't started; pause, change or cancel the job instead");
    }

    var advance = entry.due().equals(job.nextDue()) ? cancel.advance() : null;
    if (advance != null
        && (advance.job() != job.number() || advance.revision() != job.revision())) {
      return refused(
          Problem.Kind.UNAVAILABLE, cancel, "wasn't cancelled, because the job has just changed");
    }
    context.executions().remove(entry);
    Job moved =
        advance == null
            ? job
            : ExecutionTransitions.advance(job, entry.due(), 0, advance.nextDue(), context);
    ExecutionTransitions.end(moved, entry, Outcome.CANCELLED, cancel.reason(), context);
    return new Reply.Done();
  }

  /// Returns whether a delivery pause keeps the leader from repeating an uncertain call, and no
  /// earlier leader can still start it. An at-most-once execution must end as unknown instead.
  private static boolean isHeldByPause(Job job, SlotEntry entry, ApplyContext context) {
    Grant grant = context.writer().grant(entry.slot());
    return context.writer().deliveryState() instanceof DeliveryState.Paused
        && job.spec().policies().delivery() != Policies.Guarantee.AT_MOST_ONCE
        && grant != null
        && (grant.owners().isEmpty() || grant.epoch() == context.position().term())
        && context.has(LogFeature.CANCELS_DURING_PAUSE);
  }

  /// Returns whether the execution isn't due, or ending it would leave its recurring job without a
  /// next execution.
  private static boolean isUpcoming(
      Job job, SlotEntry entry, ManualRunCommand.CancelExecution cancel, ApplyContext context) {
    return (entry.isFirst()
            && entry.cause().origin() == SlotEntry.Origin.SCHEDULED
            && entry.due().isAfter(context.now()))
        || (job.spec().schedule().recurring()
            && entry.due().equals(job.nextDue())
            && cancel.advance() == null);
  }

  private static Reply refused(
      Problem.Kind kind, ManualRunCommand.CancelExecution cancel, String why) {
    return Refusals.refused(
        kind, "the execution of job \"%s\" at %s %s".formatted(cancel.id(), cancel.due(), why));
  }
}
