package io.scheduleddb.scheduler.coordination;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.lease.LeaseId;
import io.scheduleddb.api.lease.LeaseRequest;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The leases whose handlers may be about to start. Thread-safe.
///
/// A pause can't reach a lease that is on its way to a worker, or waits in one. The response to the
/// pause therefore waits until each such lease has been reported, or its
/// [LeaseRequest#START_WINDOW] has passed. The worker counts that window from sending its poll, and
/// this node from applying it, which is later. So neither clock offsets nor delays matter.
///
/// Every node applies the log, so any node can answer the pause. The window bounds the memory.
public final class StartingLeases {
  private static final long WINDOW_NANOS = LeaseRequest.START_WINDOW.toNanos();

  private LongSupplier nanoTime = System::nanoTime;

  /// In the order of their grants.
  private final Map<LeaseId, Grant> grants = new LinkedHashMap<>();

  private final Map<LeaseId, Stop> stops = new HashMap<>();

  /// @param queue the qualified name of the lease's queue
  /// @param jobs the jobs whose pause, cancellation or deletion waits for the lease
  private record Grant(long atNanos, String queue, List<Long> jobs) {}

  /// @param namespace the namespace whose requests wait; null for all
  private record Stop(@Nullable NamespaceName namespace) {}

  /// Replaces the monotonic clock, for a simulation.
  public synchronized void measureWith(LongSupplier nanos) {
    nanoTime = nanos;
  }

  /// Adds a lease that has just been granted.
  ///
  /// @param jobs the numbers of the jobs whose pause, cancellation or deletion waits for it
  public synchronized void granted(LeaseId lease, String queue, List<Long> jobs) {
    grants.putIfAbsent(lease, new Grant(forgetOld(), queue, jobs));
  }

  /// Removes a lease whose worker has started or released it.
  public synchronized void reported(LeaseId lease) {
    grants.remove(lease);
    stops.remove(lease);
  }

  public synchronized boolean isEmpty() {
    forgetOld();
    return grants.isEmpty();
  }

  public void stopJob(NamespaceName namespace, long job) {
    stop(grant -> grant.jobs.contains(job), new Stop(namespace));
  }

  public void stopQueue(String queue) {
    stop(grant -> grant.queue.equals(queue), new Stop(NamespaceName.of(queue)));
  }

  /// Stops the leases of a namespace, or all if it is null. The request can come from any
  /// namespace.
  public void stopAll(@Nullable NamespaceName namespace) {
    stop(
        grant -> namespace == null || NamespaceName.of(grant.queue).equals(namespace),
        new Stop(null));
  }

  /// Returns whether a request in `namespace`, or in all if it is null, has to wait for a stopped
  /// lease.
  public synchronized boolean hasStopped(@Nullable NamespaceName namespace) {
    forgetOld();
    return stops.values().stream()
        .anyMatch(stop ->
            namespace == null || stop.namespace == null || namespace.equals(stop.namespace));
  }

  private synchronized void stop(Predicate<Grant> isStopped, Stop stop) {
    grants.forEach((lease, grant) -> {
      if (isStopped.test(grant)) {
        stops.merge(lease, stop, (first, _) -> first.namespace == null ? first : stop);
      }
    });
  }

  /// Removes the leases whose window has passed, and returns the current time.
  private long forgetOld() {
    long now = nanoTime.getAsLong();
    Iterator<Map.Entry<LeaseId, Grant>> oldest = grants.entrySet().iterator();
    while (oldest.hasNext()) {
      Map.Entry<LeaseId, Grant> grant = oldest.next();
      if (now - grant.getValue().atNanos < WINDOW_NANOS) {
        break;
      }
      stops.remove(grant.getKey());
      oldest.remove();
    }
    return now;
  }
}
