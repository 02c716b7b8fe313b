package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.delivery.CallSender;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.log.LogEntry;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.testkit.model.LeaseModel;
import io.scheduleddb.testkit.model.SeenLease;
import io.scheduleddb.testkit.model.SeenLease.ExecutionKey;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// A worker gets no lease while its queue or all deliveries are paused, or beyond the concurrency
/// or rate of its queue, key or namespace. Without faults, the calls in flight count too, and a
/// call doesn't exceed the concurrency of a queue or key either. A namespace's quotas count its
/// workers separately from its calls. The limits never change during a history.
final class LeaseLimitsHold extends LeasePromise {
  private final boolean calm;
  private final List<SeenLease> taken = new ArrayList<>();
  private final Map<ExecutionKey, Call> calls = new HashMap<>();

  private record Call(QueuePlacement placement, Instant endsAt) {}

  LeaseLimitsHold(LeaseModel model, boolean calm) {
    super(model);
    this.calm = calm;
  }

  @Override
  void leased(SeenLease lease, @Nullable SeenLease previous) {
    calls.remove(ExecutionKey.of(lease.id));
    if (lease.request == null) {
      return;
    }
    Queue queue = model.queue(lease.spec.placement().name());
    check(!queue.paused(), "a lease began while its queue was paused", lease);
    check(!model.deliveriesPaused, "a lease began while deliveries were paused", lease);
    checkRoom(ExecutionKey.of(lease.id), lease.spec.placement(), model.now);
    List<SeenLease> ofWorkers = model.open().filter(other -> other.id.isOfWorker()).toList();
    checkBelow(
        ofWorkers.size(),
        model.quota.concurrency(),
        "namespace",
        ExecutionKey.of(lease.id),
        ofWorkers);
    taken.add(lease);
    checkRate(queue.rate(), other -> other.spec.placement().name().equals(queue.name()));
    checkRate(model.quota.callRate(), _ -> true);
  }

  @Override
  void called(ExecutionKey execution, CallSender.Delivery call, Instant now, Duration takes) {
    JobSpec spec = model.job(execution.job()).spec();
    // The policy `replace` aborts calls.
    if (calm && spec.policies().overlap() != Policies.Overlap.REPLACE) {
      checkRoom(execution, spec.placement(), now);
      calls.put(execution, new Call(spec.placement(), now.plus(takes)));
    }
  }

  @Override
  void afterEntry(LogEntry entry, List<Reply> replies, JobStore.Reader store) {
    // A later redelivery removes the execution from `model.cancelled`, but doesn't resume its call.
    forgetAbortedCalls();
  }

  private void forgetAbortedCalls() {
    calls
        .keySet()
        .removeIf(key -> !model.jobs.containsKey(key.job()) || model.cancelled.contains(key));
  }

  private void checkRoom(ExecutionKey starting, QueuePlacement placement, Instant now) {
    forgetAbortedCalls();
    calls.values().removeIf(call -> !call.endsAt().isAfter(now));
    Map<ExecutionKey, QueuePlacement> running = new HashMap<>();
    calls.forEach((key, call) -> running.put(key, call.placement()));
    model.open().forEach(lease -> running.put(ExecutionKey.of(lease.id), lease.spec.placement()));
    running.remove(starting);
    Queue queue = model.queue(placement.name());
    List<QueuePlacement> inQueue =
        running.values().stream().filter(other -> other.name().equals(queue.name())).toList();
    checkBelow(inQueue.size(), queue.concurrency(), "queue", starting, running);
    String key = placement.key();
    if (key != null) {
      long holders = inQueue.stream().filter(other -> key.equals(other.key())).count();
      checkBelow(holders, queue.concurrencyOf(key), "key", starting, running);
    }
  }

  private void checkBelow(long count, int limit, String of, ExecutionKey starting, Object running) {
    check(limit == 0 || count < limit, "a concurrency limit is exceeded", of, starting, running);
  }

  private void checkRate(Queue.@Nullable Rate rate, Predicate<SeenLease> counts) {
    if (rate != null) {
      Instant from = model.now.minus(rate.period());
      long starts = taken.stream().filter(counts).filter(it -> it.startedAt.isAfter(from)).count();
      check(
          starts <= rate.starts() + Math.max(0, rate.burst() - 1),
          "a rate limit is exceeded",
          rate,
          taken.getLast());
    }
  }
}
