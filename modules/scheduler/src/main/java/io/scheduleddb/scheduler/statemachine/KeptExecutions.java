package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.delivery.SlotEntry.Origin;
import io.scheduleddb.api.dependency.DependentRun;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.api.schedule.Schedule;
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
import io.scheduleddb.scheduler.statemachine.core.ReadContext;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// Decides which open executions of `job`, which still has its old spec, outlast a new schedule.
record KeptExecutions(Job job, JobCommand.ReplaceJob replace, ReadContext context) {

  ExecutionPhase phase(SlotEntry entry) {
    return ExecutionPhase.of(job, entry, replace.inFlight(), context);
  }

  /// Returns whether an execution stays open under a new schedule.
  boolean isKept(SlotEntry entry) {
    if (entry.cause().origin() != Origin.SCHEDULED
        || DebounceTransitions.isOfEarlierRound(job, entry, replace)) {
      return true;
    }
    boolean isDue = !entry.due().isAfter(replace.from());
    return switch (phase(entry)) {
      case Scheduled _, Waiting _ -> isDue && !postpones(entry.due());
      case Released(_, boolean hasProgress) -> hasProgress || !postpones(entry.due());
      case PossiblyCalled _ ->
          isDue && !(postpones(entry.due()) && UncertainCalls.areStopped(context));
      case PossiblyCalling _ ->
          !isSuperseded(entry) || UncertainCalls.mustStayOpen(job, entry, context);
      case Calling _, Leased _, Suspended _, InBackoff _ -> true;
    };
  }

  /// Returns whether the new schedule takes the place of an execution that another leader may have
  /// called. It doesn't if it could produce the same instant, or begins another round of
  /// debouncing.
  boolean isSuperseded(SlotEntry entry) {
    Schedule schedule = replace.job().spec().schedule();
    Instant first = replace.job().firstDue();
    boolean isRepeated =
        schedule.hasInstants()
            && (schedule.recurring() ? !first.isAfter(entry.due()) : first.equals(entry.due()));
    return entry.cause().origin() == Origin.SCHEDULED
        && (entry.due().isAfter(replace.from()) || postpones(entry.due()))
        && !isRepeated
        && !DebounceTransitions.isOfEarlierRound(job, entry, replace)
        && !DebounceTransitions.endsRound(job, replace)
        && UncertainCalls.isStoppable(entry, phase(entry), context);
  }

  /// Returns whether the request moves a one-time job's execution, as opposed to asking for another
  /// one.
  boolean postpones(Instant execution) {
    JobSpec spec = replace.job().spec();
    Overlap overlap = spec.policies().overlap();
    boolean moves =
        spec.schedule() instanceof Schedule.Once(var due, var debounce)
            ? debounce == null
                && (due.isAfter(replace.from())
                    || (overlap == Overlap.SKIP && context.keepsOnePendingExecution()))
            : spec.schedule() instanceof Schedule.After after
                && !after.recurring()
                && after.delay().isPositive();
    return moves
        && !job.spec().schedule().recurring()
        && execution.equals(job.nextDue())
        && overlap != Overlap.ALLOW
        && overlap != Overlap.QUEUE
        && context.has(LogFeature.EXECUTION_PHASES);
  }

  /// Returns whether a kept entry is due at or after `first`, so that the new schedule could
  /// produce the same instant.
  boolean collidesWith(Instant first) {
    return context.open(job.number()).after(first.minusMillis(1)).stream().anyMatch(this::isKept);
  }

  List<SlotEntry> unkept() {
    return affected().filter(entry -> !isKept(entry)).toList();
  }

  Stream<SlotEntry> affected() {
    return Stream.concat(
            Stream.ofNullable(context.entry(job, job.nextDue())),
            context.open(job.number()).after(replace.from()).stream())
        .distinct()
        .sorted(Comparator.comparing(SlotEntry::due));
  }

  /// Returns the executions with [EarlyEvents] that a new schedule withdraws. The next execution of
  /// a paused or waiting job can be one of them, although it has no entry.
  List<Instant> withdrawnWithEvents() {
    Instant next = job.nextDue();
    boolean withdrawsPaused =
        job.status() == JobStatus.PAUSED
            && next != null
            && context.entry(job, next) == null
            && (next.isAfter(replace.from()) || postpones(next));
    boolean waits = DependentRuns.isWaiting(job, context) && context.keepsEarlyEvents();
    return Stream.concat(
            Stream.ofNullable(waits ? DependentRun.ONCE : withdrawsPaused ? next : null),
            unkept().stream().map(SlotEntry::due))
        .filter(due -> EarlyEvents.exist(job, due, context))
        .toList();
  }
}
