package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.CallSender;
import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.store.PastSpecStore;
import io.scheduleddb.testkit.model.JobHistory;
import io.scheduleddb.testkit.model.SeenCall;
import io.scheduleddb.testkit.simulation.SimulatedNode;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The spec that the store attributes to a recorded attempt has the request that was sent, however
/// often the job has been replaced.
final class AttemptsKeepTheirRequest extends Promise {
  private record Call(JobId job, Instant due, int attempt, long fence) {}

  private final Map<Call, Target.Http> sent = new HashMap<>();

  @Override
  void started(SeenCall call, JobHistory history) {
    CallSender.Delivery delivery = call.delivery();
    // A confidential call has its secrets filled in, so it differs from the spec.
    if (!delivery.confidential()) {
      sent.put(
          new Call(delivery.job(), delivery.due(), delivery.attempt(), delivery.fence()),
          delivery.target());
    }
  }

  @Override
  void recovered(SimulatedNode node, List<JobHistory> histories) {
    histories.forEach(history -> checkJob(node, history));
  }

  @Override
  void read(SimulatedNode node, Consistency consistency, @Nullable Job job, JobHistory history) {
    checkJob(node, history);
  }

  private void checkJob(SimulatedNode node, JobHistory history) {
    Job job = node.isRunning() ? node.reader().job(history.id()) : null;
    if (job == null) {
      return;
    }
    for (Execution execution : node.reader().executions(job.number(), null, 20)) {
      for (Attempt attempt : execution.attempts()) {
        Target.Http target =
            sent.get(new Call(job.id(), execution.due(), attempt.number(), attempt.fence()));
        PastSpecStore.Used used = node.reader().pastSpecs().usedBy(job.number(), attempt.fence());
        if (target != null && used != null && used.certain()) {
          check(
              target.equals(used.spec().target()),
              "the history shows another request",
              attempt,
              target,
              used);
        }
      }
    }
  }
}
