package io.scheduleddb.testkit.store;

import io.scheduleddb.api.dependency.Dependency;
import io.scheduleddb.api.dependency.DependentRun;
import io.scheduleddb.api.dependency.GraphNode;
import io.scheduleddb.api.dependency.OutcomeSignal;
import io.scheduleddb.api.dependency.PredecessorResult;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.store.DependencyStore;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Reads the committed dependencies.
record MemoryDependencyReader(MemoryJobStore store) implements DependencyStore.Reader {
  @Override
  public @Nullable GraphNode node(JobId id) {
    return store.<@Nullable GraphNode>committed(tables -> tables.dependencies.node(id));
  }

  @Override
  public @Nullable GraphNode node(long job) {
    return store.<@Nullable GraphNode>committed(tables -> tables.dependencies.node(job));
  }

  @Override
  public List<Dependency> predecessors(long job) {
    return store.committed(tables -> tables.dependencies.predecessors(job));
  }

  @Override
  public List<Dependency> dependents(long predecessor, long after, int limit) {
    return store.committed(tables -> tables.dependencies.dependents(predecessor, after, limit));
  }

  @Override
  public @Nullable DependentRun run(long job, Instant due) {
    return store.<@Nullable DependentRun>committed(tables -> tables.dependencies.run(job, due));
  }

  @Override
  public List<DependentRun> openRuns(long job, int limit) {
    return store.committed(tables -> tables.dependencies.openRuns(job, limit));
  }

  @Override
  public @Nullable DependentRun firstRun(long graph, Instant due, DependentRun.State state) {
    return store.<@Nullable DependentRun>committed(
        tables -> tables.dependencies.firstRun(graph, due, state));
  }

  @Override
  public List<PredecessorResult> results(long job, Instant due) {
    return store.committed(tables -> tables.dependencies.results(job, due));
  }

  @Override
  public @Nullable OutcomeSignal firstSignal() {
    return store.<@Nullable OutcomeSignal>committed(tables -> tables.dependencies.firstSignal());
  }

  @Override
  public @Nullable OutcomeSignal current(OutcomeSignal signal) {
    return store.<@Nullable OutcomeSignal>committed(tables -> tables.dependencies.current(signal));
  }

  @Override
  public boolean hasSignals(long graph, Instant due) {
    return store.committed(tables -> tables.dependencies.hasSignals(graph, due));
  }
}
