package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.delivery.ExecutionState;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.LeaseCommand;
import io.scheduleddb.api.log.LogEntry;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.testkit.model.LeaseModel;
import io.scheduleddb.testkit.model.SeenLease.ExecutionKey;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// A poll takes the executions in the order of their due times, where each priority level counts as
/// ten seconds. The check covers the first leases of executions that wait for nothing else, in
/// queues with the default order.
final class LeasesGoInOrder extends LeasePromise {
  /// The executions that were queued for a later time than their due time, as in a backlog.
  private final Set<ExecutionKey> postponed = new HashSet<>();

  LeasesGoInOrder(LeaseModel model) {
    super(model);
  }

  @Override
  void afterEntry(LogEntry entry, List<Reply> replies, JobStore.Reader store) {
    for (Command command : entry.commands()) {
      if (command instanceof QueueCommand.Enqueue(SlotEntry queued, _, _)
          && !queued.at().equals(queued.due())) {
        postponed.add(new ExecutionKey(queued.job(), queued.due()));
      }
    }
    if (replies.size() != 1
        || !(replies.getFirst() instanceof Reply.LeasesTaken(var taken))
        || !(entry.commands().getFirst().unwrapped() instanceof LeaseCommand.TakeLeases take)
        || model.queue(take.request().queue()).reorders()) {
      return;
    }
    Set<ExecutionKey> leased =
        taken.stream()
            .filter(each -> each.lease().fence() == entry.position().index())
            .map(each -> ExecutionKey.of(each.lease().id()))
            .collect(Collectors.toSet());
    long lastTaken = Long.MIN_VALUE;
    long firstLeft = Long.MAX_VALUE;
    for (Job job : model.jobs.values()) {
      for (SlotEntry open : candidates(job, take.request(), store)) {
        // A time in the past must not let a new job overtake the queue.
        long since = Math.max(open.due().toEpochMilli(), job.createdAt().toEpochMilli());
        long rank = since - 10_000L * job.spec().placement().priority();
        if (leased.contains(new ExecutionKey(open.job(), open.due()))) {
          lastTaken = Math.max(lastTaken, rank);
        } else if (open.state() == ExecutionState.Untimed.QUEUED) {
          firstLeft = Math.min(firstLeft, rank);
        }
      }
    }
    check(lastTaken <= firstLeft, "a poll passed over an execution", take, leased);
  }

  private List<SlotEntry> candidates(Job job, LeaseRequest request, JobStore.Reader store) {
    if (!isWanted(job.spec(), request) || model.everPaused.contains(job.number())) {
      return List.of();
    }
    return store.entries(job.number()).stream()
        .filter(open -> open.attempt() == 1 && open.cause().origin() == SlotEntry.Origin.SCHEDULED)
        .filter(open -> !postponed.contains(new ExecutionKey(open.job(), open.due())))
        .toList();
  }

  private static boolean isWanted(JobSpec spec, LeaseRequest request) {
    Policies.Overlap overlap = spec.policies().overlap();
    return spec.placement().key() == null
        && (overlap == Policies.Overlap.ALLOW || overlap == Policies.Overlap.SKIP)
        && spec.placement().name().equals(request.queue())
        && spec.target() instanceof Target.Worker worker
        && request.handlers().contains(worker.handler());
  }
}
