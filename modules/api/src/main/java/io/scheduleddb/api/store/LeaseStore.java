package io.scheduleddb.api.store;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.lease.LeaseLimits;
import io.scheduleddb.api.lease.LeaseStatus;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.namespace.Quota;
import io.scheduleddb.api.step.WaitDeadline;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The part of a [JobStore] that stores leases, and finds the executions that wait for a worker.
public interface LeaseStore {
  /// The queries that both the state machine and the services use.
  interface View {
    /// Returns up to `limit` open leases of a queue.
    List<StoredLease> open(String queue, int limit);

    /// Returns the latest lease of an open execution, which may have ended, or null.
    @Nullable StoredLease lease(long job, Instant due);

    /// Returns whether an execution is suspended, or waits for a worker to resume it.
    default boolean isSuspended(SlotEntry entry) {
      StoredLease lease = lease(entry.job(), entry.due());
      return lease != null && lease.isSuspended();
    }

    /// Returns the open leases of a queue that were taken with a request ID, in key order.
    List<StoredLease> requested(String queue, String requestId);

    /// Counts the open leases of a queue, up to `limit`.
    int count(String queue, int limit);

    /// Returns the first `limit` tickets that wait for one of the handlers, ordered by
    /// [QueueTicket#rank].
    List<QueueTicket> ready(String queue, List<String> handlers, int limit);

    /// Returns the first ticket that waits for any worker of the queue, or null.
    @Nullable QueueTicket firstReady(String queue);

    /// Returns the current limits of a queue whose namespace has `quota`.
    LeaseLimits limits(String queue, Quota quota);

    /// Returns the first tickets that have a deadline, ordered by it.
    List<QueueTicket> ticketDeadlines(Front front);

    default List<QueueTicket> ticketDeadlines(int limit) {
      return ticketDeadlines(Front.of(limit));
    }

    /// Returns the first deadlines of waits, ordered by time, job and scheduled time.
    List<WaitDeadline> waitDeadlines(Front front);

    default List<WaitDeadline> waitDeadlines(int limit) {
      return waitDeadlines(Front.of(limit));
    }

    /// Returns the key that authenticates tokens, or null if the log hasn't set one yet.
    @Nullable String tokenKey();
  }

  /// Write operations, valid only inside [JobStore#write].
  interface Writer extends View {
    /// Inserts or replaces the lease of an execution.
    void put(StoredLease lease);

    /// Returns the latest leases of a job's executions, in order of scheduled time.
    List<StoredLease> ofJob(long job);

    /// Returns the first open leases of a namespace's workers that aren't first attempts, in key
    /// order.
    List<StoredLease> retries(NamespaceName namespace, int limit);

    /// Removes the lease of an execution, if it has one.
    void remove(long job, Instant due);

    /// The most queues that [#readyQueues] returns. It runs while the log is applied, and a
    /// namespace can have a queue for every job.
    int MAX_READY_QUEUES = 32;

    /// Returns the first queues of a namespace that have executions waiting for a worker, by name.
    List<String> readyQueues(NamespaceName namespace);

    /// Stores the state of a namespace's rate limit (see [LeaseLimits.Pace]); 0 removes it.
    void nextStart(NamespaceName namespace, long micros);

    /// Stores the [WaitDeadline] of an execution, or removes it if `at` is null.
    void waitDeadline(long job, Instant due, @Nullable Instant at);

    void tokenKey(String key);
  }

  /// Read operations. Thread-safe.
  interface Reader extends View {
    /// Returns the first open leases, ordered by the time at which they expire.
    List<StoredLease> expiring(Front front);

    default List<StoredLease> expiring(int limit) {
      return expiring(Front.of(limit));
    }

    /// Returns whether a ticket waits for one of the handlers.
    default boolean hasReady(String queue, List<String> handlers) {
      return !ready(queue, handlers, 1).isEmpty();
    }

    /// Counts the open leases of all queues.
    long countAll();

    /// Returns the open leases after `after` in key order, up to and including job `lastJob`.
    ///
    /// @param namespace null for all namespaces
    List<StoredLease> open(
        @Nullable NamespaceName namespace, LeaseStatus.Position after, long lastJob, int limit);

    /// Counts the open leases of a queue.
    default long count(String queue) {
      return count(queue, Integer.MAX_VALUE);
    }
  }
}
