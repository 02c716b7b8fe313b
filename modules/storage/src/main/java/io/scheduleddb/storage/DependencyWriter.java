package io.scheduleddb.storage;

import io.scheduleddb.api.dependency.Dependency;
import io.scheduleddb.api.dependency.DependentRun;
import io.scheduleddb.api.dependency.GraphNode;
import io.scheduleddb.api.dependency.OutcomeSignal;
import io.scheduleddb.api.dependency.PredecessorResult;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.store.DependencyStore;
import io.scheduleddb.api.store.Front;
import io.scheduleddb.storage.sqlite.Row;
import io.scheduleddb.storage.sqlite.Session;
import io.scheduleddb.storage.table.DependencyTable;
import io.scheduleddb.storage.table.DependentRunTable;
import io.scheduleddb.storage.table.ExecutionInputTable;
import io.scheduleddb.storage.table.HistoryTable;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The writing side of dependencies. Usable only by the thread that has entered the writer's
/// session.
final class DependencyWriter implements DependencyStore.Writer {
  private static final String ANY =
      """
      SELECT EXISTS (SELECT 1 FROM graph_node) OR EXISTS (SELECT 1 FROM graph_mark)
        OR EXISTS (SELECT 1 FROM dependent_run) OR EXISTS (SELECT 1 FROM outcome_signal)\
      """;

  private final Session session;
  private final DependencyTable graph;
  private final DependentRunTable runs;
  private final ExecutionInputTable inputs;
  private final HistoryTable history;
  private boolean mayBeInUse;

  DependencyWriter(Session session, ExecutionInputTable inputs) {
    this.session = session;
    this.graph = new DependencyTable(session);
    this.runs = new DependentRunTable(session);
    this.inputs = inputs;
    this.history = new HistoryTable(session);
    mayBeInUse = Boolean.TRUE.equals(session.sql(ANY).first(Row::flag));
  }

  /// Removes a job from the graph. Its runs and inputs are purged with its history.
  void removeAll(long job) {
    if (mayBeInUse) {
      graph.removeAll(job);
    }
  }

  @Override
  public boolean mayBeInUse() {
    return mayBeInUse;
  }

  @Override
  public @Nullable GraphNode node(JobId id) {
    return graph.node(id);
  }

  @Override
  public @Nullable GraphNode node(long job) {
    return graph.node(job);
  }

  @Override
  public List<Dependency> predecessors(long job) {
    return graph.predecessors(job);
  }

  @Override
  public List<Dependency> dependents(long predecessor, long after, int limit) {
    return graph.dependents(predecessor, after, limit);
  }

  @Override
  public void put(Dependency edge) {
    mayBeInUse = true;
    graph.put(edge);
  }

  @Override
  public void put(DependentRun run) {
    mayBeInUse = true;
    inputs.runStored();
    runs.put(run);
  }

  @Override
  public void put(long job, Instant due, PredecessorResult result) {
    inputs.put(job, due, result);
  }

  @Override
  public void put(OutcomeSignal signal) {
    mayBeInUse = true;
    runs.put(signal);
  }

  @Override
  public void unlink(long job) {
    graph.unlink(job);
  }

  @Override
  public void place(long job, long root, int depth, long version) {
    mayBeInUse = true;
    graph.place(job, root, depth, version);
  }

  @Override
  public boolean hasOpenPredecessor(long job) {
    return graph.hasOpenPredecessor(job);
  }

  @Override
  public boolean hasDependent(long predecessor, boolean closed) {
    return graph.hasDependent(predecessor, closed);
  }

  @Override
  public @Nullable Instant mark(long job, DependencyStore.Mark mark) {
    return graph.mark(job, mark);
  }

  @Override
  public void setMark(long job, DependencyStore.Mark mark, @Nullable Instant at) {
    mayBeInUse = true;
    graph.setMark(job, mark, at);
  }

  @Override
  public @Nullable DependentRun run(long job, Instant due) {
    return runs.run(job, due);
  }

  @Override
  public List<DependentRun> openRuns(long job, int limit) {
    return runs.openRuns(job, limit);
  }

  @Override
  public @Nullable DependentRun firstRun(long root, Instant due, DependentRun.State state) {
    return runs.firstRun(root, due, state);
  }

  @Override
  public void remove(DependentRun run) {
    runs.remove(run);
  }

  @Override
  public void remove(OutcomeSignal signal) {
    runs.remove(signal);
  }

  @Override
  public @Nullable OutcomeSignal firstSignal() {
    return runs.firstSignal();
  }

  @Override
  public List<OutcomeSignal> signals(Front front) {
    return runs.signals(front);
  }

  @Override
  public @Nullable OutcomeSignal current(OutcomeSignal signal) {
    return runs.current(signal);
  }

  @Override
  public boolean hasSignals(long root, Instant due) {
    return runs.hasSignals(root, due);
  }

  @Override
  public List<PredecessorResult> results(long job, Instant due) {
    return ExecutionInputTable.results(session, job, due);
  }

  @Override
  public @Nullable PredecessorResult result(long job, Instant due, String name) {
    return inputs.result(job, due, name);
  }

  @Override
  public void removeResult(long job, Instant due, String name) {
    inputs.remove(job, due, name);
  }

  @Override
  public @Nullable Instant lastEnded(long job) {
    return history.lastEnded(job);
  }

  @Override
  public @Nullable String lastResponse(long job, Instant due) {
    return history.lastResponse(job, due);
  }
}
