package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.dependency.Dependency;
import io.scheduleddb.api.dependency.DependentRun;
import io.scheduleddb.api.dependency.GraphNode;
import io.scheduleddb.api.dependency.OutcomeSignal;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.step.StepOperation;
import io.scheduleddb.api.store.DependencyStore;
import io.scheduleddb.api.store.Front;
import io.scheduleddb.scheduler.coordination.Inbox;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import java.time.Instant;
import java.util.Deque;
import java.util.List;
import java.util.Objects;

/// Passes [OutcomeSignal]s to dependent jobs, a bounded number in each log entry.
///
/// A signal is stored in the transaction of its outcome, and its cursor advances in the
/// transactions that unblock its dependents. So every dependent receives it exactly once, whichever
/// node leads. A command passes on its own signals as far as the limit allows, and the leader sends
/// [DependencyCommand.UnblockDependents] for the rest. [StepOperation]s share that order and limit.
final class SignalTransitions {
  /// The work that the commands of one log entry share. A unit is about one dependent job or child.
  static final int UNITS_PER_ENTRY = 128;

  /// The work that any command may do, so that a simple chain never needs another command.
  private static final int MIN_UNITS_PER_COMMAND = 4;

  private SignalTransitions() {}

  /// Called before each command.
  static void begin(ApplyContext context) {
    context.events().workUnits = Math.max(context.events().workUnits, MIN_UNITS_PER_COMMAND);
  }

  /// Passes on the signals that the current command has raised.
  static void passRaised(ApplyContext context) {
    Deque<OutcomeSignal> raised = context.events().signals;
    while (!raised.isEmpty() && context.events().workUnits > 0) {
      OutcomeSignal signal = context.dependencies().current(raised.element());
      if (signal == null || advance(signal, context)) {
        raised.remove();
      }
    }
    if (!raised.isEmpty()) {
      raised.clear();
      context.effects().add(new Inbox.Message.SignalsWait());
    }
  }

  /// Passes on the oldest signals.
  static Reply unblock(ApplyContext context) {
    if (context.has(LogFeature.BACKLOGS_TAKE_TURNS)) {
      takeTurns(context);
    }
    OutcomeSignal signal = context.dependencies().firstSignal();
    while (signal != null && context.events().workUnits > 0) {
      var _ = advance(signal, context);
      signal = context.dependencies().firstSignal();
    }
    return new Reply.Done();
  }

  /// Gives the oldest signal of each namespace an equal part of the work, if several have one.
  private static void takeTurns(ApplyContext context) {
    List<OutcomeSignal> oldest =
        Front.of(1).readInTurn(context.dependencies()::signals, OutcomeSignal::job);
    if (oldest.size() < 2) {
      return;
    }
    int part = context.events().workUnits / oldest.size();
    int left = context.events().workUnits;
    for (OutcomeSignal signal : oldest) {
      context.events().workUnits = part;
      var _ = part > 0 && advance(signal, context);
      left -= part - context.events().workUnits;
    }
    context.events().workUnits = left;
  }

  /// Passes a signal to further dependents, and returns whether it has reached all of them.
  private static boolean advance(OutcomeSignal signal, ApplyContext context) {
    StepOperation operation = StepOperation.of(signal);
    if (operation != null) {
      return StepOperationTransitions.advance(operation, context);
    }
    DependencyStore.Writer store = context.dependencies();
    GraphNode sender = store.node(signal.job());
    long cursor = signal.cursor();
    for (Dependency edge : store.dependents(signal.job(), cursor, context.events().workUnits + 1)) {
      if (context.events().workUnits <= 0) {
        store.put(signal.after(cursor));
        return false;
      }
      context.events().workUnits--;
      receive(edge, signal, sender == null || sender.status().isFinal(), context);
      context.events().publish(context);
      cursor = edge.job();
    }
    context.events().workUnits--;
    store.remove(signal);
    if (!signal.due().equals(DependentRun.ONCE)) {
      settle(signal.graph(), signal.due(), context);
    }
    return true;
  }

  private static void receive(
      Dependency edge, OutcomeSignal signal, boolean closed, ApplyContext context) {
    Job job = job(edge.job(), context);
    boolean recurring = job.spec().schedule().recurring();
    // A finished job can have another type than its predecessor, which was replaced since.
    boolean sameType = recurring != signal.due().equals(DependentRun.ONCE);
    if (signal.ending() != null && sameType && job.status() != JobStatus.CANCELLED) {
      new DependentRunTransitions(job, context).receive(edge.name(), signal, signal.ending());
    }
    if (recurring) {
      if (closed != edge.closed()) {
        context
            .dependencies()
            .put(new Dependency(edge.job(), edge.name(), edge.predecessor(), closed));
      }
      var _ = DependencyTransitions.refreshStatus(job, context);
    }
  }

  /// Ensures that no job waits for a run in which nothing else can happen. That is the case if a
  /// predecessor was deleted earlier, or if the run began with a trigger in another branch. The
  /// least deep job can't be waiting for another waiting job, so it is decided with the outcomes
  /// that exist. Its own outcome leads to the next check.
  private static void settle(long graph, Instant due, ApplyContext context) {
    DependencyStore.Writer store = context.dependencies();
    DependentRun waiting = store.firstRun(graph, due, DependentRun.State.WAITING);
    if (waiting != null
        && !store.hasSignals(graph, due)
        && !isRootRepeating(graph, due, context)
        && store.firstRun(graph, due, DependentRun.State.UNBLOCKED) == null) {
      Job job = job(waiting.job(), context);
      new DependentRunTransitions(job, context).settle(waiting);
      var _ = DependencyTransitions.refreshStatus(job, context);
      context.events().publish(context);
    }
  }

  private static boolean isRootRepeating(long graph, Instant due, ApplyContext context) {
    return context.notes().note(graph, due, ExecutionNote.REPEATS_RUN) != null
        && context.writer().entry(graph, due) != null;
  }

  private static Job job(long number, ApplyContext context) {
    return Objects.requireNonNull(context.writer().job(number));
  }
}
