package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.dependency.DependentRun;
import io.scheduleddb.api.dependency.OutcomeSignal;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.store.DependencyStore;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.statemachine.core.DependentRuns;
import io.scheduleddb.scheduler.statemachine.core.ExecutionEvents;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Turns what happens to a job into signals for its dependents, and keeps the status of recurring
/// dependents current. [SignalTransitions] passes the signals on.
final class DependencyTransitions {
  private static final String NO_PREDECESSORS =
      "all of its predecessors have finished or were deleted";

  private DependencyTransitions() {}

  /// Signals each outcome of a recurring job, and the final outcome of a one-time job.
  static void ended(ExecutionEvents.Ended event, ApplyContext context) {
    DependencyStore.Writer store = context.dependencies();
    Job job = store.mayBeInUse() ? context.writer().job(event.job()) : null;
    if (job == null) {
      return;
    }
    Instant due = DependentRun.of(job, event.due());
    DependentRun run = DependentRuns.isDependent(job) ? store.run(job.number(), due) : null;
    boolean wasSkipped = run != null && run.state() == DependentRun.State.SKIPPED;
    if (wasSkipped && !event.concluded() && event.outcome() == Outcome.SKIPPED) {
      return; // DependentRunTransitions has signaled this outcome.
    }
    boolean recurring = job.spec().schedule().recurring();
    DependentRun open = recurring && !wasSkipped ? run : null;
    if (open != null) {
      store.remove(open);
    }
    if (open != null
        || (DependentRuns.hasDependents(job, context)
            && (recurring || hasFinished(job, context)))) {
      boolean abandoned =
          recurring && event.outcome() == Outcome.CANCELLED && due.isAfter(context.now());
      String result = AttemptOutputs.lastResult(job.number(), event.due(), context);
      Signals.raise(
          job,
          due,
          open,
          new OutcomeSignal.Ending(event.outcome(), result, event.cause().origin(), abandoned),
          context);
    }
    RepeatedRuns.ended(job, event.due(), event.cause(), context);
    refreshStatus(job, context);
  }

  /// Called after each command, to follow a change of status that comes without an outcome.
  static void applied(Reply reply, ApplyContext context) {
    Long number =
        switch (reply) {
          case Reply.Changed changed -> changed.job().number();
          case Reply.Cancelled cancelled -> cancelled.job().number();
          case Reply.Stored stored when !stored.created() -> stored.job().number();
          case Reply.Rescheduled rescheduled -> rescheduled.job();
          default -> null;
        };
    Job job =
        number != null && context.dependencies().mayBeInUse() ? context.writer().job(number) : null;
    if (job != null && job.spec().schedule().recurring()) {
      signalStatus(refreshStatus(job, context), context);
    } else if (job != null && DependentRuns.isDependent(job)) {
      new DependentRunTransitions(job, context).resume();
    }
  }

  /// Cancels the executions for which a job is waiting. Called before the job is cancelled.
  static void cancelling(Job job, @Nullable String reason, ApplyContext context) {
    if (!context.dependencies().mayBeInUse()) {
      return;
    }
    List<DependentRun> runs = DependentRuns.openRuns(job, context);
    if (runs.isEmpty() && job.nextDue() == null && !context.hasOpen(job.number())) {
      abandon(job, context);
    }
    for (DependentRun run : runs) {
      if (run.state() == DependentRun.State.WAITING) {
        cancel(job, run, reason, context);
      }
    }
  }

  static void cancel(Job job, DependentRun run, @Nullable String reason, ApplyContext context) {
    Instant due = run.due();
    if (!job.spec().schedule().recurring()) {
      context.dependencies().remove(run);
      due = context.freeDue(job, context.now());
      EarlyEvents.waitEnds(job, due, context);
    }
    context.executions().pass(job.number(), due, Outcome.CANCELLED, reason);
  }

  /// Signals the open executions of a job as cancelled. Called before the job is deleted.
  static void deleting(Job job, ApplyContext context) {
    if (!context.dependencies().mayBeInUse()) {
      return;
    }
    Map<Instant, @Nullable DependentRun> open = new TreeMap<>();
    boolean hasDependents = DependentRuns.hasDependents(job, context);
    List<SlotEntry> entries = context.entries(job);
    if (hasDependents) {
      entries.forEach(entry -> open.put(DependentRun.of(job, entry.due()), null));
    }
    for (DependentRun run : DependentRuns.openRuns(job, context)) {
      context.dependencies().remove(run);
      open.put(run.due(), run);
    }
    if (!NamespaceLimits.exists(job.id().namespace(), context)) {
      return; // Its dependents are being deleted too, and must not run first.
    }
    if (open.isEmpty() && hasDependents && !job.status().isFinal()) {
      abandon(job, context);
    }
    open.forEach((due, run) ->
        Signals.raise(job, due, run, cancellation(due.isAfter(context.now())), context));
    entries.forEach(entry -> RepeatedRuns.ended(job, entry.due(), entry.cause(), context));
  }

  /// Signals a cancellation to the dependents of a job that ends without an open execution.
  private static void abandon(Job job, ApplyContext context) {
    if (DependentRuns.hasDependents(job, context)) {
      boolean recurring = job.spec().schedule().recurring();
      Instant due = recurring ? reserve(job, context.now(), context) : DependentRun.ONCE;
      Signals.raise(job, due, null, cancellation(recurring), context);
    }
  }

  private static OutcomeSignal.Ending cancellation(boolean abandoned) {
    return new OutcomeSignal.Ending(Outcome.CANCELLED, null, SlotEntry.Origin.SCHEDULED, abandoned);
  }

  /// Returns the scheduled time for a triggered execution: the first free millisecond from `at`. In
  /// a recurring graph, that time identifies a run, so no other job of the graph may have used it.
  static Instant reserve(Job job, Instant at, ApplyContext context) {
    DependencyStore.Writer store = context.dependencies();
    Instant due = context.freeDue(job, at);
    if (!store.mayBeInUse()
        || !job.spec().schedule().recurring()
        || !(DependentRuns.isDependent(job) || DependentRuns.hasDependents(job, context))) {
      return due;
    }
    Job root =
        Objects.requireNonNullElse(context.writer().job(DependentRuns.root(job, context)), job);
    Instant last = store.mark(root.number(), DependencyStore.Mark.LAST_TRIGGER);
    due = last == null || last.isBefore(due) ? due : last.plusMillis(1);
    // The next execution of a paused root has no entry, but its due time isn't free.
    while (due.equals(root.nextDue())
        || !due.equals(context.freeDue(root, due))
        || !due.equals(context.freeDue(job, due))) {
      due = due.plusMillis(1);
    }
    store.setMark(root.number(), DependencyStore.Mark.LAST_TRIGGER, due);
    return due;
  }

  /// Completes a recurring dependent that can't run again, and revives one that can.
  static Job refreshStatus(Job job, ApplyContext context) {
    boolean completed = job.status() == JobStatus.COMPLETED;
    if (!DependentRuns.isDependent(job)
        || !job.spec().schedule().recurring()
        || !(completed || job.status() == JobStatus.PENDING)) {
      return job;
    }
    boolean over =
        !context.dependencies().hasOpenPredecessor(job.number())
            && context.dependencies().openRuns(job.number(), 1).isEmpty()
            && (completed || !context.hasOpen(job.number()));
    if (over == completed) {
      return job;
    }
    Job after =
        job.moved(over ? JobStatus.COMPLETED : JobStatus.PENDING, null, context.now())
            .because(over ? NO_PREDECESSORS : null);
    context.writer().update(job, after);
    signalStatus(after, context);
    return after;
  }

  private static void signalStatus(Job job, ApplyContext context) {
    if (context.dependencies().hasDependent(job.number(), !job.status().isFinal())) {
      Signals.raise(job.number(), DependentRun.ONCE, job.number(), null, context);
    }
  }

  static boolean hasFinished(Job job, ApplyContext context) {
    return job.status().isFinal() && !context.hasOpen(job.number());
  }
}
