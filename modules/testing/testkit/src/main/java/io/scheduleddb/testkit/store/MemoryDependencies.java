package io.scheduleddb.testkit.store;

import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.dependency.Dependency;
import io.scheduleddb.api.dependency.DependentRun;
import io.scheduleddb.api.dependency.GraphNode;
import io.scheduleddb.api.dependency.OutcomeSignal;
import io.scheduleddb.api.dependency.PredecessorResult;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.store.DependencyStore;
import io.scheduleddb.api.store.Front;
import io.scheduleddb.testkit.store.DependencyTables.Content;
import io.scheduleddb.testkit.store.DependencyTables.Input;
import io.scheduleddb.testkit.store.DependencyTables.SignalKey;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The dependencies of one transaction.
record MemoryDependencies(Tables tables, MemoryWriter writer) implements DependencyStore.Writer {
  private DependencyTables rows() {
    return tables.dependencies;
  }

  /// Removes a job from the graph.
  void removeAll(long job) {
    unlink(job);
    writer.set(rows().positions, job, null);
    writer.set(rows().marks, job, null);
  }

  /// Deletes up to `limit` runs and inputs of the executions from `from` to `to`, inclusive.
  int purge(long job, Instant from, Instant to, int limit) {
    List<DependentRun> runs =
        rows()
            .runs
            .subMap(
                new Tables.ExecutionKey(job, from), true, new Tables.ExecutionKey(job, to), true)
            .values()
            .stream()
            .limit(limit)
            .toList();
    runs.forEach(this::remove);
    List<Input> inputs =
        rows().inputs(job, from, to).keySet().stream().limit(limit - runs.size()).toList();
    inputs.forEach(input -> writer.set(rows().inputs, input, null));
    return runs.size() + inputs.size();
  }

  @Override
  public @Nullable GraphNode node(JobId id) {
    return rows().node(id);
  }

  @Override
  public @Nullable GraphNode node(long job) {
    return rows().node(job);
  }

  @Override
  public List<Dependency> predecessors(long job) {
    return rows().predecessors(job);
  }

  @Override
  public List<Dependency> dependents(long predecessor, long after, int limit) {
    return rows().dependents(predecessor, after, limit);
  }

  @Override
  public @Nullable DependentRun run(long job, Instant due) {
    return rows().run(job, due);
  }

  @Override
  public List<DependentRun> openRuns(long job, int limit) {
    return rows().openRuns(job, limit);
  }

  @Override
  public List<PredecessorResult> results(long job, Instant due) {
    return rows().results(job, due);
  }

  @Override
  public @Nullable OutcomeSignal firstSignal() {
    return rows().firstSignal();
  }

  @Override
  public List<OutcomeSignal> signals(Front front) {
    return rows().signals.values().stream()
        .filter(signal -> front.has(signal.job()))
        .sorted(Comparator.comparingLong(OutcomeSignal::index))
        .limit(front.limit())
        .toList();
  }

  @Override
  public boolean mayBeInUse() {
    return !(rows().positions.isEmpty() && rows().runs.isEmpty() && rows().signals.isEmpty());
  }

  @Override
  public void put(Dependency edge) {
    Stream<Dependency> others =
        predecessors(edge.job()).stream().filter(each -> !each.name().equals(edge.name()));
    writer.set(
        rows().edges,
        edge.job(),
        Stream.concat(others, Stream.of(edge))
            .sorted(Comparator.comparing(Dependency::name))
            .toList());
  }

  @Override
  public void put(DependentRun run) {
    writer.set(rows().runs, new Tables.ExecutionKey(run.job(), run.due()), run);
  }

  @Override
  public void put(long job, Instant due, PredecessorResult result) {
    writer.set(
        rows().inputs,
        Input.of(job, due, result.name()),
        new Content(result.outcome(), result.result()));
  }

  @Override
  public void put(OutcomeSignal signal) {
    writer.set(rows().signals, SignalKey.of(signal), signal);
  }

  @Override
  public void unlink(long job) {
    writer.set(rows().edges, job, null);
  }

  @Override
  public void place(long job, long root, int depth, long version) {
    writer.set(rows().positions, job, new DependencyTables.Position(root, depth, version));
  }

  @Override
  public boolean hasOpenPredecessor(long job) {
    return predecessors(job).stream().anyMatch(edge -> !edge.closed());
  }

  @Override
  public boolean hasDependent(long predecessor, boolean closed) {
    return dependents(predecessor, 0, Integer.MAX_VALUE).stream()
        .anyMatch(edge -> edge.closed() == closed);
  }

  @Override
  public @Nullable Instant mark(long job, DependencyStore.Mark mark) {
    return rows().marks.getOrDefault(job, Map.of()).get(mark);
  }

  @Override
  public void setMark(long job, DependencyStore.Mark mark, @Nullable Instant at) {
    Map<DependencyStore.Mark, Instant> marks =
        new TreeMap<>(rows().marks.getOrDefault(job, Map.of()));
    marks.compute(mark, (_, _) -> at);
    writer.set(rows().marks, job, marks.isEmpty() ? null : marks);
  }

  @Override
  public @Nullable DependentRun firstRun(long graph, Instant due, DependentRun.State state) {
    return rows().firstRun(graph, due, state);
  }

  @Override
  public void remove(DependentRun run) {
    writer.set(rows().runs, new Tables.ExecutionKey(run.job(), run.due()), null);
  }

  @Override
  public void remove(OutcomeSignal signal) {
    writer.set(rows().signals, SignalKey.of(signal), null);
  }

  @Override
  public @Nullable OutcomeSignal current(OutcomeSignal signal) {
    return rows().current(signal);
  }

  @Override
  public boolean hasSignals(long graph, Instant due) {
    return rows().hasSignals(graph, due);
  }

  @Override
  public @Nullable PredecessorResult result(long job, Instant due, String name) {
    Content content = rows().inputs.get(Input.of(job, due, name));
    return content == null ? null : content.named(name);
  }

  @Override
  public void removeResult(long job, Instant due, String name) {
    writer.set(rows().inputs, Input.of(job, due, name), null);
  }

  @Override
  public @Nullable Instant lastEnded(long job) {
    return Tables.of(job, tables.history).descendingMap().entrySet().stream()
        .max(Comparator.comparing(each -> each.getValue().recordedAt()))
        .map(each -> each.getKey().due())
        .orElse(null);
  }

  @Override
  public @Nullable String lastResponse(long job, Instant due) {
    Map.Entry<Tables.Try, Attempt> last = tables.attempts(job, due, due).lastEntry();
    return last == null ? null : last.getValue().result().excerpt();
  }
}
