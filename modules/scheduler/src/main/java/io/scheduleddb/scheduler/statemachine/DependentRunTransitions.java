package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.delivery.ExecutionState;
import io.scheduleddb.api.delivery.ExecutionState.Timed;
import io.scheduleddb.api.delivery.SlotEntry.Cause;
import io.scheduleddb.api.delivery.SlotEntry.Origin;
import io.scheduleddb.api.dependency.DependentRun;
import io.scheduleddb.api.dependency.DependentRun.State;
import io.scheduleddb.api.dependency.GraphNode;
import io.scheduleddb.api.dependency.OutcomeSignal;
import io.scheduleddb.api.dependency.PredecessorResult;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.StoredReason;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.api.schedule.AfterOutcome;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.store.DependencyStore;
import io.scheduleddb.scheduler.policy.OverlapRules;
import io.scheduleddb.scheduler.policy.UnblockRules;
import io.scheduleddb.scheduler.policy.UnblockRules.Decision;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Unblocks or skips the executions of one dependent job as its predecessors end.
///
/// The job has no slot entry while it waits. Once unblocked, a one-time job is like any other whose
/// timestamp has come, and a recurring job is like one that has advanced past its execution.
final class DependentRunTransitions {
  /// A value of [DependentRun#version] that makes the next signal count all predecessors.
  private static final long UNCOUNTED = 0;

  private static final String RESTORED =
      "restored from a backup: the previous cluster may have delivered it";

  private static final String SKIPPED_BY_RESTORE =
      "restored from a backup: the outcome of a predecessor is unknown";

  private final ApplyContext context;
  private final DependencyStore.Writer store;
  private final Schedule.After after;
  private final GraphNode node;
  private Job job;

  DependentRunTransitions(Job job, ApplyContext context) {
    this.job = job;
    this.context = context;
    this.store = context.dependencies();
    this.after = (Schedule.After) job.spec().schedule();
    this.node = Objects.requireNonNull(store.node(job.number()));
  }

  /// Makes a one-time job wait for its predecessors, some of which may have ended already.
  void begin() {
    store.setMark(job.number(), DependencyStore.Mark.RESTORED, null);
    store.put(counted(newRun(DependentRun.ONCE, job.number(), UNCOUNTED)));
    resume();
  }

  /// Decides on a one-time job, unless it is paused or isn't waiting.
  void resume() {
    DependentRun run = store.run(job.number(), DependentRun.ONCE);
    if (run != null && run.state() == State.WAITING) {
      carryOut(UnblockRules.decide(after, tally(run)), run, Origin.SCHEDULED, null);
    }
  }

  /// Makes the job wait for a run that is being repeated. A recurring job reopens its execution,
  /// and a one-time job gets another.
  ///
  /// @param graph the root of the repeated job, which isn't this job's if a branch has moved to
  ///   another schedule
  void waitAgain(Instant due, long graph) {
    DependentRun run = newRun(due, node.root(), UNCOUNTED);
    if (after.recurring()) {
      var _ = RedeliveredSteps.reopen(job.number(), due, false, true, context);
      long root =
          graph != node.root() && context.has(LogFeature.REVIVED_DEPENDENTS) ? graph : node.root();
      run = run.skipped(due).waiting(root, node.depth());
    }
    store.put(run);
    if (job.status().isFinal()) {
      update(job.moved(JobStatus.PENDING, null, context.now()).because(null));
    }
  }

  /// Notes that the job's execution is open again, so that its dependents keep waiting for it.
  void runAgain(Instant due) {
    store.put(newRun(due, node.root(), UNCOUNTED).unblocked());
  }

  /// Decides on a run in which no other predecessor will end.
  void settle(DependentRun waiting) {
    DependentRun run = counted(waiting);
    carryOut(UnblockRules.decideWithoutOthers(after, tally(run)), run, Origin.SCHEDULED, null);
  }

  /// Returns the run in which the job waits for a signal, with the outcomes so far counted. Returns
  /// null if there is none, or if a pause keeps it undecided.
  @Nullable DependentRun waitingRun(OutcomeSignal signal, Origin origin) {
    boolean isReached =
        after.recurring() != signal.due().equals(DependentRun.ONCE)
            && job.status() != JobStatus.CANCELLED
            && (after.recurring() || job.status() != JobStatus.PAUSED);
    DependentRun run = isReached ? undecidedRun(signal, origin) : null;
    if (run == null || run.state() != State.WAITING) {
      return null;
    }
    return run.version() == node.version() ? run : counted(run);
  }

  /// Skips a [#waitingRun] without a signal. It is decided again once later signals allow that.
  void skipForRestore(DependentRun run) {
    Instant due = recordSkip(run, SKIPPED_BY_RESTORE);
    context.putNote(job.number(), due, ExecutionNote.SKIPPED_BY_RESTORE, true);
    if (!after.recurring() && !context.hasOpen(job.number())) {
      update(job.moved(JobStatus.FAILED, null, context.now()).because(SKIPPED_BY_RESTORE));
    }
  }

  private boolean wasSkippedForRestore(DependentRun run) {
    Instant due = run.skippedAt();
    return due != null
        && context.notes().note(job.number(), due, ExecutionNote.SKIPPED_BY_RESTORE) != null;
  }

  /// Applies the outcome of the predecessor `name`.
  void receive(String name, OutcomeSignal signal, OutcomeSignal.Ending ending) {
    Instant due = signal.due();
    PredecessorResult result = new PredecessorResult(name, ending.outcome(), ending.result());
    DependentRun run = undecidedRun(signal, ending.origin());
    if (run == null) {
      keepForRedelivery(signal.job(), due, result);
      return;
    }
    String reason = results(due).reason(name, signal.job(), ending.outcome());
    if (ending.abandoned()) {
      if (run.state() == State.WAITING) {
        skip(run, reason, true);
      }
      return;
    }
    PredecessorResult before = store.result(job.number(), due, name);
    Outcome was = before == null ? null : before.outcome();
    boolean hadFailure = run.state() == State.SKIPPED && results(due).hasUpstreamFailure();
    boolean wasUndecided =
        wasSkippedForRestore(run) && UnblockRules.decide(after, tally(run)) == Decision.WAIT;
    results(due).put(signal.job(), result);
    run =
        run.version() == node.version()
            ? run.counted(run.version(), run.tally().with(was, ending.outcome()))
            : counted(run);
    Decision decision = UnblockRules.decide(after, tally(run));
    if (run.state() == State.SKIPPED) {
      if (!(wasUndecided && decision == Decision.SKIP)
          && !reopens(decision, run.tally(), was, ending.outcome())) {
        store.put(run);
        if (!hadFailure && results(due).hasUpstreamFailure()) {
          // The job was skipped before the failure, of which its dependents must still learn.
          signalSkip(run, false);
        }
        return;
      }
      run = reopen(run, signal.graph());
      if (decision == Decision.WAIT
          && !after.recurring()
          && context.has(LogFeature.REVIVED_DEPENDENTS)) {
        // While the job was finished, a predecessor may have left the run without a signal.
        run = run.counted(run.version(), results(due).collectMissing(run.tally()));
        decision = UnblockRules.decide(after, tally(run));
      }
    }
    carryOut(decision, run, ending.origin(), ending.outcome() == Outcome.COMPLETED ? null : reason);
  }

  /// Returns the run that a signal can still decide, or null if the job has run or is running.
  private @Nullable DependentRun undecidedRun(OutcomeSignal signal, Origin origin) {
    Instant due = signal.due();
    DependentRun run = store.run(job.number(), due);
    if (run != null) {
      return switch (run.state()) {
        case WAITING -> run;
        case UNBLOCKED -> null;
        // A user may have redelivered the skipped execution.
        case SKIPPED ->
            outcome(Objects.requireNonNull(run.skippedAt())) == Outcome.SKIPPED ? run : null;
      };
    }
    if (!after.recurring()
        || outcome(due) != null
        || context.entry(job, due) != null
        || (origin.isRedeliveryOrBackfill()
            && EarlyPurgeTransitions.mayHaveRun(job.id(), due, context))) {
      return null;
    }
    // In a run that began before the job's last change, other predecessors may have ended unseen.
    boolean isOld =
        after.predecessors().size() > 1
            && (origin.isRedeliveryOrBackfill() || !due.isAfter(job.updatedAt()));
    return newRun(due, signal.graph(), isOld ? UNCOUNTED : node.version());
  }

  /// Updates a result for a finished execution. The attempts of an open one all get the same.
  private void keepForRedelivery(long predecessor, Instant due, PredecessorResult result) {
    if (after.recurring() ? outcome(due) != null : !context.hasOpen(job.number())) {
      results(due).put(predecessor, result);
    }
  }

  /// Returns whether a skipped execution is decided again. If it stays skipped, that happens only
  /// to name the predecessor that is now the cause.
  private boolean reopens(
      Decision decision, DependentRun.Tally tally, @Nullable Outcome was, Outcome now) {
    boolean changed = was != null && was != now;
    return switch (decision) {
      case RUN -> true;
      case WAIT -> changed;
      case SKIP ->
          changed
              && after.outcome() == AfterOutcome.COMPLETED
              && (now != Outcome.COMPLETED || tally.ended() - tally.completed() == 1);
    };
  }

  private DependentRun reopen(DependentRun run, long graph) {
    Instant skipped = Objects.requireNonNull(run.skippedAt());
    var _ = context.writer().redeliveries().reopen(job.number(), skipped);
    EarlyEvents.waitResumes(job, skipped, context);
    if (!after.recurring() && job.status().isFinal()) {
      update(job.moved(JobStatus.PENDING, null, context.now()).because(null));
    }
    return run.waiting(graph, node.depth());
  }

  /// @param obstacle the reason for a skip if the last signal gave one, or null
  private void carryOut(
      Decision decision, DependentRun run, Origin origin, @Nullable String obstacle) {
    if (decision == Decision.WAIT || (!after.recurring() && job.status() == JobStatus.PAUSED)) {
      store.put(run);
    } else if (decision == Decision.RUN) {
      unblock(run, origin);
    } else if (after.outcome() == AfterOutcome.UPSTREAM_FAILED) {
      skip(run, "no upstream job failed", false);
    } else if (after.outcome() == AfterOutcome.FAILED) {
      List<String> names = after.predecessors();
      skip(
          run,
          names.size() == 1
              ? "predecessor \"" + names.getFirst() + "\" didn't fail"
              : "no predecessor failed",
          false);
    } else {
      skip(run, obstacle != null ? obstacle : results(run.due()).whyNotCompleted(), false);
    }
  }

  private void unblock(DependentRun run, Origin signaled) {
    Origin origin =
        run.skippedAt() != null
            ? Origin.REDELIVERED
            : after.recurring() && signaled.isRedeliveryOrBackfill() ? signaled : Origin.SCHEDULED;
    if (origin.isRedeliveryOrBackfill() && RedeliveryPacing.room(job, context) == 0) {
      skip(run, "the job has too many open redeliveries and backfills", false);
      return;
    }
    if (!origin.isRedeliveryOrBackfill() && OpenExecutionLimit.isReached(job, context)) {
      skip(run, OverlapRules.TOO_MANY_OPEN, false);
      return;
    }
    Instant start =
        (run.due().isAfter(context.now()) ? run.due() : context.now()).plus(after.delay());
    Instant due = execution(run, start);
    endWait(due);
    boolean uncertain =
        (!origin.isRedeliveryOrBackfill() || wasSkippedForRestore(run))
            && mayHaveRunBeforeRestore(due);
    if (after.recurring()) {
      store.put(run.unblocked());
    } else {
      store.remove(run);
      Job unblocked =
          job.replaced(job.spec(), uncertain ? null : due, job.executions() + 1, context.now());
      update(
          uncertain
              ? unblocked.as(JobStatus.FAILED).because(RESTORED)
              : unblocked.as(JobStatus.PENDING));
    }
    boolean paused = job.status() == JobStatus.PAUSED;
    boolean hasExpired = paused && PauseTransitions.hasExpired(job, context);
    Cause cause =
        origin.isRedeliveryOrBackfill()
            ? new Cause(origin, null, lastAttempt(due), null)
            : RunBacklog.unblocked(job, run, signaled, context);
    if (hasExpired && cause.equals(Cause.SCHEDULE) && context.pausesFollowJobs()) {
      // The pause doesn't cover this run, so its policy must not drop it.
      cause = Cause.DEFERRED;
    }
    if (uncertain) {
      context.executions().pass(job.number(), due, Outcome.UNKNOWN, RESTORED);
    } else if (origin.isRedeliveryOrBackfill() && (paused || after.delay().isZero())) {
      context.executions().open(job, due, cause, ExecutionState.Untimed.PARKED);
      RedeliveryPacing.fill(job, context);
    } else if (paused && !hasExpired && !HeldTimes.areKept(job, context)) {
      context
          .executions()
          .pass(job.number(), due, Outcome.MISSED, StoredReason.DUE_DURING_PAUSE.text());
    } else {
      Instant planned = after.recurring() || origin.isRedeliveryOrBackfill() ? start : due;
      context.executions().open(job, due, cause, new Timed(job.spec().startOf(planned)));
      if (paused) {
        PausedExecutions.hold(job, Objects.requireNonNull(context.entry(job, due)), context);
      }
    }
  }

  /// Passes what a one-time job has stored while it waited on to its execution.
  private void endWait(Instant due) {
    EarlyEvents.waitEnds(job, due, context);
    if (!after.recurring()
        && context.notes().note(job.number(), DependentRun.ONCE, ExecutionNote.OVERDUE) != null) {
      context.putNote(job.number(), DependentRun.ONCE, ExecutionNote.OVERDUE, null);
      context.putNote(job.number(), due, ExecutionNote.OVERDUE, true);
    }
  }

  private boolean mayHaveRunBeforeRestore(Instant due) {
    Instant restored =
        job.spec().policies().delivery() == Policies.Guarantee.AT_MOST_ONCE
            ? store.mark(job.number(), DependencyStore.Mark.RESTORED)
            : null;
    return restored != null && !(after.recurring() && due.isAfter(restored));
  }

  private Instant recordSkip(DependentRun run, String reason) {
    Instant due = execution(run, context.now());
    endWait(due);
    store.put(run.skipped(due));
    context.executions().pass(job.number(), due, Outcome.SKIPPED, reason);
    return due;
  }

  private void skip(DependentRun run, String reason, boolean abandoned) {
    var _ = recordSkip(run, reason);
    if (!after.recurring()) {
      if (context.hasOpen(job.number())) {
        return; // The job ends with the execution of its earlier schedule.
      }
      boolean unneeded = context.has(LogFeature.GRAPH_RUNS) && results(run.due()).wasUnneeded();
      update(
          job.moved(unneeded ? JobStatus.COMPLETED : JobStatus.FAILED, null, context.now())
              .because(reason));
    }
    signalSkip(run, abandoned);
  }

  private void signalSkip(DependentRun run, boolean abandoned) {
    Signals.raise(
        job,
        run.due(),
        run,
        new OutcomeSignal.Ending(Outcome.SKIPPED, null, Origin.SCHEDULED, abandoned),
        context);
  }

  /// Returns the scheduled time of the run's execution, which for a one-time job is decided now.
  private Instant execution(DependentRun run, Instant at) {
    Instant earlier = after.recurring() ? run.due() : run.skippedAt();
    boolean reusable =
        earlier != null && (after.recurring() || earlier.equals(context.freeDue(job, earlier)));
    return earlier != null && reusable ? earlier : context.freeDue(job, at);
  }

  private DependentRun newRun(Instant due, long graph, long version) {
    return new DependentRun(
        job.number(),
        due,
        State.WAITING,
        graph,
        node.depth(),
        version,
        null,
        DependentRun.Tally.NONE);
  }

  /// Returns the tally on which to decide. Under `upstream_failed`, any known failure counts.
  private DependentRun.Tally tally(DependentRun run) {
    DependentRun.Tally tally = run.tally();
    return after.outcome() == AfterOutcome.UPSTREAM_FAILED
            && results(run.due()).hasUpstreamFailure()
        ? new DependentRun.Tally(tally.ended(), tally.completed(), tally.failed() + 1)
        : tally;
  }

  private int lastAttempt(Instant due) {
    List<Attempt> attempts = context.writer().lastAttempts(job.number(), due, 1);
    return attempts.isEmpty() ? 0 : attempts.getLast().number();
  }

  private PredecessorResults results(Instant due) {
    return new PredecessorResults(job, due, context);
  }

  private DependentRun counted(DependentRun run) {
    return run.counted(node.version(), results(run.due()).collect());
  }

  private @Nullable Outcome outcome(Instant due) {
    return context.writer().outcome(job.number(), due);
  }

  private void update(Job changed) {
    context.writer().update(job, changed);
    job = changed;
  }
}
