package io.scheduleddb.storage;

import io.scheduleddb.api.dependency.Dependency;
import io.scheduleddb.api.dependency.DependentRun;
import io.scheduleddb.api.dependency.GraphNode;
import io.scheduleddb.api.dependency.OutcomeSignal;
import io.scheduleddb.api.dependency.PredecessorResult;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.store.DependencyStore;
import io.scheduleddb.storage.table.DependencyTable;
import io.scheduleddb.storage.table.DependentRunTable;
import io.scheduleddb.storage.table.ExecutionInputTable;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Reads dependencies through the reader pool. Each call is one statement.
record DependencyReader(SqliteJobStore store) implements DependencyStore.Reader {
  @Override
  public @Nullable GraphNode node(JobId id) {
    return store.<@Nullable GraphNode>ask(session -> new DependencyTable(session).node(id));
  }

  @Override
  public @Nullable GraphNode node(long job) {
    return store.<@Nullable GraphNode>ask(session -> new DependencyTable(session).node(job));
  }

  @Override
  public List<Dependency> predecessors(long job) {
    return store.ask(session -> new DependencyTable(session).predecessors(job));
  }

  @Override
  public List<Dependency> dependents(long predecessor, long after, int limit) {
    return store.ask(session -> new DependencyTable(session).dependents(predecessor, after, limit));
  }

  @Override
  public @Nullable DependentRun run(long job, Instant due) {
    return store.<@Nullable DependentRun>ask(
        session -> new DependentRunTable(session).run(job, due));
  }

  @Override
  public List<DependentRun> openRuns(long job, int limit) {
    return store.ask(session -> new DependentRunTable(session).openRuns(job, limit));
  }

  @Override
  public @Nullable DependentRun firstRun(long graph, Instant due, DependentRun.State state) {
    return store.<@Nullable DependentRun>ask(
        session -> new DependentRunTable(session).firstRun(graph, due, state));
  }

  @Override
  public List<PredecessorResult> results(long job, Instant due) {
    return store.ask(session -> ExecutionInputTable.results(session, job, due));
  }

  @Override
  public @Nullable OutcomeSignal firstSignal() {
    return store.<@Nullable OutcomeSignal>ask(
        session -> new DependentRunTable(session).firstSignal());
  }

  @Override
  public @Nullable OutcomeSignal current(OutcomeSignal signal) {
    return store.<@Nullable OutcomeSignal>ask(
        session -> new DependentRunTable(session).current(signal));
  }

  @Override
  public boolean hasSignals(long graph, Instant due) {
    return store.ask(session -> new DependentRunTable(session).hasSignals(graph, due));
  }
}
