package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobFilter;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.log.LogEntry;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.testkit.simulation.SimulatedCluster;
import io.scheduleddb.testkit.simulation.SimulationTrace;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// A declaration that has ended keeps its status, however often it is repeated and purged. After a
/// purge, nothing else is left, and nothing counts as a job.
public final class EndedDeclarationsStay extends Promise {
  private final ReferenceReplica replica;
  private final List<JobId> declared;
  private final SimulationTrace trace;
  private final Map<JobId, JobStatus> ended = new HashMap<>();

  public EndedDeclarationsStay(
      SimulatedCluster cluster, List<JobId> declared, SimulationTrace trace) {
    this.replica = new ReferenceReplica(cluster);
    this.declared = declared;
    this.trace = trace;
  }

  /// Checks the whole log, once every job has ended and has been purged.
  public void checkAllPurged() {
    replica.catchUp(this::applied);
    List<JobId> left =
        replica.reader().jobs(JobFilter.ALL, 0, declared.size() + 1).stream().map(Job::id).toList();
    check(
        Set.copyOf(left).equals(Set.copyOf(declared)),
        "the markers aren't those of the declarations",
        left);
    Map<JobStatus, Long> counts = replica.reader().counts();
    check(
        counts.values().stream().allMatch(count -> count == 0), "a marker counts as a job", counts);
  }

  private void applied(LogEntry entry, List<Reply> replies) {
    trace.note(entry.time(), "log", entry.position(), entry.commands(), "->", replies);
    for (JobId id : declared) {
      Job job = replica.reader().job(id);
      JobStatus before = ended.get(id);
      check(
          before == null || (job != null && job.status() == before),
          "an ended declaration was removed or revived",
          id);
      if (job != null && job.status().isFinal()) {
        ended.put(id, job.status());
      }
    }
  }
}
