package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.job.Policies.Guarantee;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.lease.LeaseId;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.testkit.model.LeaseModel;
import io.scheduleddb.testkit.model.SeenLease;
import io.scheduleddb.testkit.model.SeenLease.ExecutionKey;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// A lease beyond the `max` of its poll follows no expired lease, and counts toward no limit. Its
/// response has no lease that is at-most-once or a last attempt.
final class OnlySafeJobsAreLeasedAhead extends LeasePromise {

  private final Set<LeaseId> ahead = new HashSet<>();
  private List<LeaseId> responded = List.of();

  OnlySafeJobsAreLeasedAhead(LeaseModel model) {
    super(model);
  }

  @Override
  void polled(LeaseRequest request, List<StoredLease> response, long index) {
    responded = response.stream().map(StoredLease::id).toList();
    ahead.clear();
    response.stream().skip(request.max()).map(StoredLease::id).forEach(ahead::add);
  }

  @Override
  void leased(SeenLease lease, @Nullable SeenLease previous) {
    if (!ahead.isEmpty() && responded.contains(lease.id)) {
      checkCanSpareAttempt(lease, previous);
    }
    if (!ahead.contains(lease.id)) {
      return;
    }
    Queue queue = model.queue(lease.spec.placement().name());
    String key = lease.spec.placement().key();
    boolean isKeyLimited =
        key != null && (queue.concurrencyOf(key) > 0 || queue.rateOf(key) != null);
    check(
        queue.concurrency() == 0
            && queue.rate() == null
            && !isKeyLimited
            && !model.quota.limitsCalls(),
        "a limited job was leased ahead",
        lease);
    check(
        previous == null || !(previous.state == SeenLease.State.EXPIRED || previous.expiredAhead),
        "the retry of an expired lease was leased ahead",
        lease);
  }

  private void checkCanSpareAttempt(SeenLease lease, @Nullable SeenLease previous) {
    check(
        lease.spec.policies().delivery() != Guarantee.AT_MOST_ONCE,
        "at-most-once work is in a response that leases ahead",
        lease);
    check(
        model.redelivered.contains(ExecutionKey.of(lease.id))
            || lease.id.attempt() - (previous == null ? 0 : previous.shutdowns)
                < lease.spec.retry().maxAttempts(),
        "a last attempt is in a response that leases ahead",
        lease);
  }
}
