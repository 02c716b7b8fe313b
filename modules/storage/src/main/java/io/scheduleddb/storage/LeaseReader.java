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
import io.scheduleddb.storage.sqlite.Session;
import io.scheduleddb.storage.table.LeaseTable;
import io.scheduleddb.storage.table.QueueTicketTable;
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
    return store.<@Nullable StoredLease>ask(session -> new LeaseTable(session).lease(job, due));
  }

  @Override
  public List<StoredLease> requested(String queue, String requestId) {
    return store.ask(session -> new LeaseTable(session).requested(queue, requestId));
  }

  @Override
  public List<QueueTicket> ready(String queue, List<String> handlers, int limit) {
    return read(table -> table.ready(queue, handlers, limit));
  }

  @Override
  public boolean hasReady(String queue, List<String> handlers) {
    return store.ask(session -> !QueueTicketTable.withReady(session, queue, handlers, 1).isEmpty());
  }

  @Override
  public @Nullable QueueTicket firstReady(String queue) {
    return this.<@Nullable QueueTicket>read(table -> table.firstReady(queue));
  }

  @Override
  public LeaseLimits limits(String queue, Quota quota) {
    LeaseLimits fixed =
        quota.limitsCalls()
            ? null
            : store.setting(LeaseLimits.class, queue, session -> fixedLimits(queue, session));
    return fixed != null ? fixed : read(table -> table.limits(queue, quota));
  }

  /// Returns the limits of a queue if they depend only on settings, and otherwise null.
  private static @Nullable LeaseLimits fixedLimits(String queue, Session session) {
    LeaseLimits limits = new LeaseTable(session).limits(queue, Quota.NONE);
    return limits.room() == Integer.MAX_VALUE && limits.queueRate() == null ? limits : null;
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
