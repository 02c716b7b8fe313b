package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.delivery.CallSender;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.LogEntry;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.testkit.model.LeaseModel;
import io.scheduleddb.testkit.model.SeenLease;
import io.scheduleddb.testkit.model.SeenLease.ExecutionKey;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// An execution that outlasts the cancel of its job makes no further attempt, even if the job is
/// replaced.
final class CancelIsFinal extends LeasePromise {
  /// The attempt that each cancelled execution was making.
  private final Map<ExecutionKey, Integer> lastAttempts = new HashMap<>();

  CancelIsFinal(LeaseModel model) {
    super(model);
  }

  @Override
  void changed(Command command, Reply reply) {
    if (reply instanceof Reply.Placed(Job job, Instant due, _)) {
      lastAttempts.remove(new ExecutionKey(job.number(), due));
    }
  }

  @Override
  void afterEntry(LogEntry entry, List<Reply> replies, JobStore.Reader store) {
    if (!replies.isEmpty() && replies.getLast() instanceof Reply.Cancelled(Job job, _)) {
      store
          .entries(job.number())
          .forEach(
              open -> lastAttempts.put(new ExecutionKey(open.job(), open.due()), open.attempt()));
    }
  }

  @Override
  void leased(SeenLease lease, @Nullable SeenLease previous) {
    check(
        !lease.id.isOfWorker() || !lastAttempts.containsKey(ExecutionKey.of(lease.id)),
        "a cancelled execution was leased",
        lease);
  }

  @Override
  void called(ExecutionKey execution, CallSender.Delivery call, Instant now, Duration takes) {
    check(
        call.attempt() <= lastAttempts.getOrDefault(execution, Integer.MAX_VALUE),
        "a cancelled execution was retried",
        execution);
  }
}
