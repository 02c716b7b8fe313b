package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobFilter;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.log.LogEntry;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.testkit.simulation.SimulatedCluster;
import io.scheduleddb.testkit.simulation.SimulationTrace;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// No purge loses an open execution or lets a completed one run again. An execution stays open
/// until it has an outcome, and one that has completed is never opened again. In the histories that
/// this promise checks, users don't change jobs, and never ask for a success to be repeated.
public final class PurgesLoseNoWork extends Promise {
  private final ReferenceReplica replica;
  private final SimulationTrace trace;
  private final Set<Key> completed = new HashSet<>();
  private Set<Key> open = Set.of();

  private record Key(long job, Instant due) {}

  public PurgesLoseNoWork(SimulatedCluster cluster, SimulationTrace trace) {
    this.replica = new ReferenceReplica(cluster);
    this.trace = trace;
  }

  /// Checks the whole log, once all executions have ended and their retention has passed.
  public void checkAllPurged() {
    replica.catchUp(this::applied);
    for (Job job : jobs()) {
      check(job.isDeclarationMarker(), "a job outlasted its retention", job);
    }
  }

  private void applied(LogEntry entry, List<Reply> replies) {
    trace.note(entry.time(), "log", entry.position(), entry.commands(), "->", replies);
    JobStore.Reader store = replica.reader();
    Set<Key> before = open;
    open = new LinkedHashSet<>();
    for (Job job : jobs()) {
      store.entries(job.number()).forEach(each -> open.add(new Key(each.job(), each.due())));
    }
    for (Key key : open) {
      check(!completed.contains(key), "a completed execution was opened again", key);
    }
    for (Key key : before) {
      Outcome outcome = store.outcome(key.job, key.due);
      check(outcome != null || open.contains(key), "an open execution was lost", key);
      if (outcome == Outcome.COMPLETED) {
        completed.add(key);
      }
    }
  }

  private List<Job> jobs() {
    return replica.reader().jobs(JobFilter.ALL, 0, Integer.MAX_VALUE);
  }
}
