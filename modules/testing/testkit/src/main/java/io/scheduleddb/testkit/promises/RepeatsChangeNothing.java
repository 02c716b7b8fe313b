package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.lease.LeaseId;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.testkit.model.LeaseModel;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// A repeated poll gets the open leases of the first one, and no others. A node that has just
/// started drops its `prefetch`.
final class RepeatsChangeNothing extends LeasePromise {
  RepeatsChangeNothing(LeaseModel model) {
    super(model);
  }

  @Override
  void polled(LeaseRequest request, List<StoredLease> response, long index) {
    Set<LeaseId> held =
        model
            .open()
            .filter(lease ->
                request.requestId() != null
                    && lease.request != null
                    && request.withPrefetch(lease.request.prefetch()).equals(lease.request))
            .map(lease -> lease.id)
            .collect(Collectors.toSet());
    Set<LeaseId> given = response.stream().map(StoredLease::id).collect(Collectors.toSet());
    if (held.isEmpty()) {
      check(given.size() <= request.total(), "a poll got more than its maximum", request, given);
      check(
          given.stream().allMatch(id -> id.fence() == index),
          "a poll got the lease of another request",
          request,
          given);
    } else {
      check(given.equals(held), "a repeated poll got other leases", request, held, given);
    }
  }
}
