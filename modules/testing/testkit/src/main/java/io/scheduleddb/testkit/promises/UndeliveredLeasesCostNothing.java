package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.lease.GrantedLease;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/// While no node or worker fails, each job reaches a worker exactly once, in its first attempt,
/// however many polls time out.
public final class UndeliveredLeasesCostNothing extends Promise {
  private final Map<JobId, Set<Long>> fences = new HashMap<>();
  private final List<GrantedLease> retries = new ArrayList<>();

  public UndeliveredLeasesCostNothing() {}

  public void received(GrantedLease lease) {
    fences.computeIfAbsent(lease.job(), _ -> new TreeSet<>()).add(lease.fence());
    if (lease.attempt() > 1) {
      retries.add(lease);
    }
  }

  /// Checks the history once the workers are idle.
  public void checkAll(List<JobId> jobs) {
    check(retries.isEmpty(), "an undelivered lease cost an attempt", retries);
    for (JobId job : jobs) {
      Set<Long> leases = fences.getOrDefault(job, Set.of());
      check(!leases.isEmpty(), "a job was leased to nobody", job);
      check(leases.size() == 1, "a delivered lease was taken back", job, leases);
    }
  }
}
