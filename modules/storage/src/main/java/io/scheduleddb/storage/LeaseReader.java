package io.scheduleddb.storage;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.lease.LeaseLimits;
import io.scheduleddb.api.lease.LeaseStatus;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.namespace.Quota;
import io.scheduleddb.api.step.WaitDeadline;
import io.scheduleddb.api.store.Front;
import io.scheduleddb.api.store.LeaseStore;
import io.scheduleddb.storage.table.LeaseTable;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Reads leases. Each call is one read transaction.
record LeaseReader(SqliteJobStore store) implements LeaseStore.Reader {
  private <T extends @Nullable Object> T read(Function<LeaseTable, T> query) {
    return store.query(session -> query.apply(new LeaseTable(session)));
  }

  @Override
  public @Nullable StoredLease lease(long job, Instant due) {
    return this.<@Nullable StoredLease>read(table -> table.lease(job, due));
  }

  @Override
  public List<StoredLease> requested(String queue, String requestId) {
    return read(table -> table.requested(queue, requestId));
  }

  @Override
  public List<QueueTicket> ready(String queue, List<String> handlers, int limit) {
    return read(table -> table.ready(queue, handlers, limit));
  }

  @Override
  public @Nullable QueueTicket firstReady(String queue) {
    return this.<@Nullable QueueTicket>read(table -> table.firstReady(queue));
  }

  @Override
  public LeaseLimits limits(String queue, Quota quota) {
    return read(table -> table.limits(queue, quota));
  }

  @Override
  public List<QueueTicket> ticketDeadlines(Front front) {
    return read(table -> table.ticketDeadlines(front));
  }

  @Override
  public List<WaitDeadline> waitDeadlines(Front front) {
    return read(table -> table.waitDeadlines(front));
  }

  @Override
  public @Nullable String tokenKey() {
    return this.<@Nullable String>read(table -> table.tokenKey());
  }

  @Override
  public long countAll() {
    return read(table -> table.countAll());
  }

  @Override
  public List<StoredLease> expiring(Front front) {
    return read(table -> table.expiring(front));
  }

  @Override
  public List<StoredLease> open(
      @Nullable NamespaceName namespace, LeaseStatus.Position after, long lastJob, int limit) {
    return read(table -> table.open(namespace, after, lastJob, limit));
  }

  @Override
  public List<StoredLease> open(String queue, int limit) {
    return read(table -> table.open(queue, limit));
  }

  @Override
  public int count(String queue, int limit) {
    return read(table -> table.count(queue, limit));
  }
}
