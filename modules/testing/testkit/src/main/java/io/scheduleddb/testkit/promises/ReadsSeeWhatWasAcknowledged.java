package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.testkit.model.JobHistory;
import io.scheduleddb.testkit.model.RequestHistory;
import io.scheduleddb.testkit.simulation.SimulatedNode;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A linearizable read reflects every earlier acknowledged write and everything that an earlier
/// linearizable read returned. A local read reflects at least what the same node returned before.
final class ReadsSeeWhatWasAcknowledged extends Promise {
  private static final Comparator<Job> BY_AGE =
      Comparator.comparingLong(Job::number).thenComparingLong(Job::revision);

  private final Map<String, Map<JobId, Job>> shown = new HashMap<>();

  @Override
  void read(SimulatedNode node, Consistency consistency, @Nullable Job job, JobHistory history) {
    if (consistency == Consistency.LINEARIZABLE) {
      RequestHistory requests = history.requests();
      boolean fresh =
          job != null && job.number() == history.created().number()
              ? job.revision() >= requests.revision()
              : !requests.acknowledged() || (job == null && history.lifecycle().isDeleted());
      check(fresh, "a stale read", node, job, history);
    }
    Map<JobId, Job> here = shown.computeIfAbsent(node.id(), _ -> new HashMap<>());
    Job before = job == null ? here.get(history.id()) : here.put(history.id(), job);
    check(
        before == null
            || (job == null ? isDeleted(before, history) : BY_AGE.compare(job, before) >= 0),
        "a read returned an older revision than an earlier read",
        node,
        job,
        before,
        history);
  }

  private static boolean isDeleted(Job job, JobHistory newest) {
    return job.number() != newest.created().number() || newest.lifecycle().isDeleted();
  }

  @Override
  void onStateReset(SimulatedNode node) {
    shown.remove(node.id());
  }
}
