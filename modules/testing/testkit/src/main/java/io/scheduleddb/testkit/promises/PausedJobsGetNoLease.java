package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.LogEntry;
import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.api.log.PauseCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.testkit.model.LeaseModel;
import io.scheduleddb.testkit.model.SeenLease;
import io.scheduleddb.testkit.model.SeenLease.ExecutionKey;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// While a job is paused, a worker gets only its retries and what was triggered during the pause.
final class PausedJobsGetNoLease extends LeasePromise {
  private final boolean calm;
  private final Set<ExecutionKey> triggeredInPause = new HashSet<>();

  /// The executions that may have started as a call before their job got a handler.
  private final Set<ExecutionKey> called = new HashSet<>();

  /// The leases of paused jobs in the current entry, which must be retries.
  private final List<SeenLease> suspects = new ArrayList<>();

  PausedJobsGetNoLease(LeaseModel model, boolean calm) {
    super(model);
    this.calm = calm;
  }

  @Override
  void changed(Command command, Reply reply) {
    switch (reply) {
      case Reply.Placed(Job job, Instant due, _)
          when command instanceof ManualRunCommand.TriggerJob && job.status() == JobStatus.PAUSED ->
          triggeredInPause.add(new ExecutionKey(job.number(), due));
      case Reply.Changed(Job job) when command instanceof PauseCommand ->
          triggeredInPause.removeIf(key -> key.job() == job.number());
      case Reply.Stored(Job job, _, _) when command instanceof JobCommand.ReplaceJob replace ->
          replace.inFlight().forEach(due -> called.add(new ExecutionKey(job.number(), due)));
      default -> {}
    }
  }

  @Override
  void leased(SeenLease lease, @Nullable SeenLease previous) {
    ExecutionKey key = ExecutionKey.of(lease.id);
    boolean mayHaveBeenCalled =
        called.contains(key) || (!calm && model.everHttp.contains(key.job()));
    if (lease.id.isOfWorker()
        && model.job(key.job()).status() == JobStatus.PAUSED
        && !triggeredInPause.contains(key)
        && !mayHaveBeenCalled) {
      check(
          previous == null
              || previous.state != SeenLease.State.RELEASED
              || previous.id.attempt() < lease.id.attempt(),
          "a released execution was leased during a pause",
          lease);
      suspects.add(lease);
    }
  }

  @Override
  void afterEntry(LogEntry entry, List<Reply> replies, JobStore.Reader store) {
    for (SeenLease lease : suspects) {
      SlotEntry open = store.openExecutions().entry(lease.id.job(), lease.id.due());
      check(open == null || !open.isFirst(), "a paused job was leased", lease);
    }
    suspects.clear();
  }
}
