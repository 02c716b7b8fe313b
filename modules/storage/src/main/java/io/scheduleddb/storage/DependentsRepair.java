package io.scheduleddb.storage;

import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.dependency.Dependency;
import io.scheduleddb.api.dependency.DependentRun;
import io.scheduleddb.api.dependency.OutcomeSignal;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.storage.sqlite.Session;
import io.scheduleddb.storage.table.DependencyTable;
import io.scheduleddb.storage.table.DependentRunTable;
import io.scheduleddb.storage.table.ExecutionInputTable;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Stores the signals that keep other jobs from waiting forever for a job that [StoreRepair] has
/// deleted. The next leader passes them on, as it does after an ordinary deletion.
record DependentsRepair(Session session) {
  private static final String OPEN_RECURRING_RUNS =
      "SELECT DISTINCT graph, due FROM dependent_run WHERE state < 2 AND due <> 0";
  private static final OutcomeSignal.Ending CANCELLED =
      new OutcomeSignal.Ending(Outcome.CANCELLED, null, SlotEntry.Origin.SCHEDULED, false);

  private record Run(long graph, Instant due) {}

  /// Signals the deletion of the jobs with these numbers.
  void signal(Iterable<Long> deleted) {
    Long predecessor = null;
    for (long job : deleted) {
      List<Dependency> edges = new DependencyTable(session).dependents(job, 0, Integer.MAX_VALUE);
      if (!edges.isEmpty()) {
        predecessor = job;
        raise(job, DependentRun.ONCE, job, edges.stream().anyMatch(this::waits) ? CANCELLED : null);
      }
    }
    if (predecessor != null) {
      // It is unknown in which runs the jobs took part, and checking another run changes nothing.
      for (Run run :
          session.sql(OPEN_RECURRING_RUNS).all(row -> new Run(row.number(), row.instant()))) {
        raise(run.graph, run.due, predecessor, null);
      }
    }
  }

  /// Returns whether a one-time job still needs the outcome of this predecessor.
  private boolean waits(Dependency edge) {
    DependentRun run = new DependentRunTable(session).run(edge.job(), DependentRun.ONCE);
    return run != null
        && run.state() == DependentRun.State.WAITING
        && ExecutionInputTable.results(session, edge.job(), DependentRun.ONCE).stream()
            .noneMatch(result -> result.name().equals(edge.name()));
  }

  /// Stores a signal, unless the job's real outcome is already on its way.
  private void raise(long graph, Instant due, long job, OutcomeSignal.@Nullable Ending ending) {
    DependentRunTable runs = new DependentRunTable(session);
    OutcomeSignal signal = new OutcomeSignal(graph, due, job, 0, 0, ending);
    OutcomeSignal stored = runs.current(signal);
    if (stored == null || stored.ending() == null) {
      runs.put(signal);
    }
  }
}
