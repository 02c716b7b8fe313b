package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.delivery.AttemptOutput;
import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.dependency.Dependency;
import io.scheduleddb.api.dependency.DependentRun;
import io.scheduleddb.api.dependency.GraphNode;
import io.scheduleddb.api.dependency.PredecessorResult;
import io.scheduleddb.api.dependency.UpstreamFailure;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.store.DependencyStore;
import io.scheduleddb.scheduler.coordination.ExecutionInputs;
import io.scheduleddb.scheduler.policy.Overdraft;
import io.scheduleddb.scheduler.policy.UnblockRules;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Collects and describes what one dependent job knows about its predecessors in one run.
///
/// @param due as in [DependentRun]
record PredecessorResults(Job job, Instant due, ApplyContext context) {
  /// How many predecessors count as one unit of [SignalTransitions].
  private static final int PREDECESSORS_PER_UNIT = 4;

  private static final int COPIED_BYTES_PER_UNIT = 8 << 10;

  /// Copies the outcomes that the predecessors have now, and counts them. This is for outcomes that
  /// sent the job no signal, because they are older than the dependency.
  DependentRun.Tally collect() {
    DependencyStore.Writer store = context.dependencies();
    DependentRun.Tally tally = DependentRun.Tally.NONE;
    for (Dependency edge : edges()) {
      PredecessorResult known = store.result(job.number(), due, edge.name());
      PredecessorResult current = current(edge, known);
      if (current != null && !current.equals(known)) {
        put(edge.predecessor(), current);
      } else if (current == null && known != null) {
        store.removeResult(job.number(), due, edge.name());
        context.putNote(job.number(), due, ExecutionNote.failureVia(edge.name()), null);
      }
      tally = current == null ? tally : tally.with(null, current.outcome());
    }
    return tally;
  }

  /// Like [#collect], but keeps the results that the job has, and adds the others to `tally`.
  DependentRun.Tally collectMissing(DependentRun.Tally tally) {
    DependentRun.Tally sum = tally;
    for (Dependency edge : edges()) {
      boolean isMissing = context.dependencies().result(job.number(), due, edge.name()) == null;
      PredecessorResult current = isMissing ? current(edge, null) : null;
      if (current != null) {
        put(edge.predecessor(), current);
        sum = sum.with(null, current.outcome());
      }
    }
    return sum;
  }

  /// Stores the result of a predecessor, with its failure or one that it has received itself.
  void put(long predecessor, PredecessorResult result) {
    context.dependencies().put(job.number(), due, fitted(result));
    String failure =
        DependentRun.Tally.isFailure(result.outcome())
            ? new UpstreamFailure(result.name(), error(predecessor, result.outcome())).text()
            : upstreamFailure(predecessor);
    context.putNote(job.number(), due, ExecutionNote.failureVia(result.name()), failure);
  }

  /// Omits a large result for which the job or its namespace has no room.
  private PredecessorResult fitted(PredecessorResult result) {
    int bytes = ExecutionInputs.largeBytes(result.result());
    if (bytes == 0) {
      return result;
    }
    int total =
        bytes
            + context.dependencies().results(job.number(), due).stream()
                .filter(other -> !other.name().equals(result.name()))
                .mapToInt(other -> ExecutionInputs.largeBytes(other.result()))
                .sum();
    context.events().workUnits -= total / COPIED_BYTES_PER_UNIT;
    if (total > ExecutionInputs.MAX_LARGE_RESULT_BYTES
        || !context.hasRoom(job.id().namespace(), bytes, Overdraft.RESULTS)) {
      return new PredecessorResult(result.name(), result.outcome(), AttemptOutput.OMITTED);
    }
    context.putNote(job.number(), due, ExecutionNote.LARGE_INPUTS, total);
    return result;
  }

  boolean hasUpstreamFailure() {
    return upstreamFailure(job.number()) != null;
  }

  private @Nullable String upstreamFailure(long of) {
    String prefix = ExecutionNote.failureVia("").key();
    return context.notes().range(of, due, prefix, prefix + "\u007f", 1).values().stream()
        .findFirst()
        .orElse(null);
  }

  private String error(long predecessor, Outcome outcome) {
    Instant execution =
        due.equals(DependentRun.ONCE) ? context.dependencies().lastEnded(predecessor) : due;
    String error =
        execution == null ? null : AttemptOutputs.lastError(predecessor, execution, context);
    return Objects.requireNonNullElse(error, outcome.text());
  }

  /// Returns whether a skipped one-time job wasn't needed: it is a failure job, or follows only
  /// jobs that have completed or weren't needed either.
  boolean wasUnneeded() {
    if (job.spec().schedule() instanceof Schedule.After after && after.outcome().isFailure()) {
      return true;
    }
    return context.dependencies().predecessors(job.number()).stream()
        .allMatch(edge -> {
          PredecessorResult result = context.dependencies().result(job.number(), due, edge.name());
          GraphNode node = context.dependencies().node(edge.predecessor());
          return result == null
              || result.outcome() == Outcome.COMPLETED
              || (node != null && node.status() == JobStatus.COMPLETED);
        });
  }

  private @Nullable PredecessorResult current(Dependency edge, @Nullable PredecessorResult known) {
    GraphNode node = context.dependencies().node(edge.predecessor());
    PredecessorResult cancelled = new PredecessorResult(edge.name(), Outcome.CANCELLED, null);
    if (node == null || hasBecomeRecurring(node)) {
      return known != null ? known : cancelled;
    }
    if (job.spec().schedule().recurring()) {
      PredecessorResult recorded = recorded(edge, due);
      boolean neverRuns =
          node.status() == JobStatus.CANCELLED && context.writer().entry(node.job(), due) == null;
      return recorded != null ? recorded : known == null && neverRuns ? cancelled : known;
    }
    if (!node.status().isFinal() || context.hasOpen(node.job())) {
      return null;
    }
    Instant last = context.dependencies().lastEnded(node.job());
    // Without a history, the status still shows how the job ended.
    Outcome status = Objects.requireNonNullElse(node.status().outcome(), Outcome.CANCELLED);
    return last != null ? recorded(edge, last) : new PredecessorResult(edge.name(), status, null);
  }

  /// Returns whether a predecessor of a one-time job sends it no more signals, like a deleted one.
  /// It can change its type while the job is finished.
  private boolean hasBecomeRecurring(GraphNode predecessor) {
    return predecessor.recurring()
        && !job.spec().schedule().recurring()
        && context.has(LogFeature.REVIVED_DEPENDENTS);
  }

  private @Nullable PredecessorResult recorded(Dependency edge, Instant execution) {
    Outcome outcome = context.writer().outcome(edge.predecessor(), execution);
    return outcome == null
        ? null
        : new PredecessorResult(
            edge.name(),
            outcome,
            AttemptOutputs.lastResult(edge.predecessor(), execution, context));
  }

  /// Returns why the job is skipped, naming a predecessor that didn't complete.
  String whyNotCompleted() {
    Map<String, Outcome> outcomes = new HashMap<>();
    context
        .dependencies()
        .results(job.number(), due)
        .forEach(each -> outcomes.put(each.name(), each.outcome()));
    Dependency edge =
        edges().stream()
            .filter(each -> outcomes.get(each.name()) != Outcome.COMPLETED)
            .min(Comparator.comparing(each -> !outcomes.containsKey(each.name())))
            .orElseThrow();
    return reason(edge.name(), edge.predecessor(), outcomes.get(edge.name()));
  }

  String reason(String name, long predecessor, @Nullable Outcome outcome) {
    GraphNode node = context.dependencies().node(predecessor);
    return outcome == Outcome.CANCELLED && node != null && hasBecomeRecurring(node)
        ? "predecessor \"" + name + "\" has become recurring"
        : UnblockRules.reason(name, outcome, node == null);
  }

  private List<Dependency> edges() {
    List<Dependency> edges = context.dependencies().predecessors(job.number());
    context.events().workUnits -= edges.size() / PREDECESSORS_PER_UNIT;
    return edges;
  }
}
