package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.testkit.model.JobHistory;
import io.scheduleddb.testkit.simulation.SimulatedNode;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A linearizable read reflects every earlier acknowledged write and everything that an earlier
/// linearizable read returned. A local read reflects at least what the same node returned before.
final class ReadsSeeWhatWasAcknowledged extends Promise {
  private final Map<String, Map<String, Long>> shown = new HashMap<>();

  @Override
  void read(SimulatedNode node, Consistency consistency, @Nullable Job job, JobHistory history) {
    if (history.requests().mayBeDeleted()) {
      return;
    }
    long revision = job == null ? 0 : job.revision();
    if (consistency == Consistency.LINEARIZABLE) {
      boolean fresh =
          job != null
              ? revision >= history.requests().revision()
              : !history.requests().acknowledged();
      check(fresh, "a stale read", node, revision, history);
    }
    Map<String, Long> here = shown.computeIfAbsent(node.id(), _ -> new HashMap<>());
    long before = here.getOrDefault(history.id().value(), 0L);
    check(
        revision >= before,
        "a read returned an older revision than an earlier read",
        node,
        revision,
        before,
        history);
    here.put(history.id().value(), revision);
  }

  @Override
  void onStateReset(SimulatedNode node) {
    shown.remove(node.id());
  }
}
