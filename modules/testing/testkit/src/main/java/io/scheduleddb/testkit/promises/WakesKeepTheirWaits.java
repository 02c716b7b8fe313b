package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.lease.GrantedLease;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// An acknowledged suspension with a delay of zero leads to another lease, even if its lease had
/// already suspended the execution. It ends none of the waits.
public final class WakesKeepTheirWaits extends Promise {
  private final Map<JobId, Long> latestFences = new HashMap<>();
  private final List<GrantedLease> woken = new ArrayList<>();
  private final List<JobId> withEndedWaits = new ArrayList<>();

  public WakesKeepTheirWaits() {}

  /// Notes a lease that a worker has received.
  public void received(GrantedLease lease, boolean hasWaitEnded) {
    latestFences.merge(lease.job(), lease.fence(), Math::max);
    if (hasWaitEnded) {
      withEndedWaits.add(lease.job());
    }
  }

  /// Notes that a lease's request for another pass was acknowledged.
  public void woken(GrantedLease lease) {
    woken.add(lease);
  }

  /// Checks the history once the workers are idle, and before any wait has reached its deadline.
  public void checkBeforeDeadline() {
    check(withEndedWaits.isEmpty(), "a wait ended early", withEndedWaits);
    for (GrantedLease lease : woken) {
      check(
          latestFences.getOrDefault(lease.job(), 0L) > lease.fence(), "a wake-up was lost", lease);
    }
  }
}
