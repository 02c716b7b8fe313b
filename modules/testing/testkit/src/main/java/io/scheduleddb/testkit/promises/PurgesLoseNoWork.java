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
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/// No purge loses an open execution or lets a completed one run again. An execution stays open
/// until it has an outcome, and one that has completed is never opened again. A job's latest run
/// stays as long as the job, if it has failed. In the histories that this promise checks, users
/// don't replace jobs, and never ask for a success to be repeated.
public final class PurgesLoseNoWork extends Promise {
  private final ReferenceReplica replica;
  private final SimulationTrace trace;
  private final Set<Key> completed = new HashSet<>();
  private final Map<Long, NavigableMap<Instant, Outcome>> runs = new HashMap<>();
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
    runs.forEach(this::forgetExpiredFailures);
    Set<Key> before = open;
    open = new LinkedHashSet<>();
    for (Job job : jobs()) {
      store.entries(job.number()).forEach(each -> open.add(new Key(each.job(), each.due())));
    }
    for (Key key : open) {
      check(!completed.contains(key), "a completed execution was opened again", key);
      runs(key.job).remove(key.due);
    }
    for (Key key : before) {
      Outcome outcome = store.outcome(key.job, key.due);
      check(outcome != null || open.contains(key), "an open execution was lost", key);
      if (outcome == Outcome.COMPLETED) {
        completed.add(key);
      }
      if (outcome != null && outcome.isRun()) {
        runs(key.job).put(key.due, outcome);
      }
    }
    jobs().forEach(this::checkLatestFailure);
  }

  /// A run that has a later one may expire, and stays gone when that one is reopened.
  private void forgetExpiredFailures(long job, NavigableMap<Instant, Outcome> known) {
    if (!known.isEmpty()) {
      known
          .headMap(known.lastKey())
          .entrySet()
          .removeIf(run ->
              run.getValue() != Outcome.COMPLETED
                  && replica.reader().outcome(job, run.getKey()) == null);
    }
  }

  private void checkLatestFailure(Job job) {
    NavigableMap<Instant, Outcome> known = runs(job.number());
    if (job.isDeclarationMarker()) {
      known.clear();
    }
    // One log entry can reopen a run and cancel it.
    JobStore.Reader store = replica.reader();
    known.keySet().removeIf(due -> store.outcome(job.number(), due) == Outcome.CANCELLED);
    if (!known.isEmpty()) {
      check(
          known.lastEntry().getValue() == Outcome.COMPLETED
              || store.outcome(job.number(), known.lastKey()) != null,
          "the latest failure was purged",
          job.id());
    }
  }

  private NavigableMap<Instant, Outcome> runs(long job) {
    return runs.computeIfAbsent(job, _ -> new TreeMap<>());
  }

  private List<Job> jobs() {
    return replica.reader().jobs(JobFilter.ALL, 0, Integer.MAX_VALUE);
  }
}
