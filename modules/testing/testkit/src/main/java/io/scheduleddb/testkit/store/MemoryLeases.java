package io.scheduleddb.testkit.store;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.DeliveryState;
import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.delivery.QueueTicket.Stage;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.lease.LeaseLimits;
import io.scheduleddb.api.lease.LeaseStatus;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.namespace.Quota;
import io.scheduleddb.api.step.WaitDeadline;
import io.scheduleddb.api.store.Front;
import io.scheduleddb.api.store.LeaseStore;
import io.scheduleddb.testkit.store.Tables.ExecutionKey;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The leases in a store's tables.
///
/// @param writer null if the tables are only read
record MemoryLeases(Tables tables, @Nullable MemoryWriter writer)
    implements LeaseStore.Writer, LeaseStore.Reader {
  private Stream<StoredLease> open() {
    return tables.leases.values().stream().filter(lease -> lease.phase().isOpen());
  }

  private Stream<StoredLease> open(String queue) {
    return open().filter(lease -> lease.holder().queue().equals(queue));
  }

  private Stream<QueueTicket> ready(String queue) {
    return tables.tickets.values().stream()
        .filter(MemoryQueues.in(queue, Stage.READY))
        .sorted(QueueTicket.ORDER);
  }

  private <K, V> void set(Map<K, V> table, K key, @Nullable V value) {
    Objects.requireNonNull(writer).set(table, key, value);
  }

  @Override
  public @Nullable StoredLease lease(long job, Instant due) {
    return tables.leases.get(new ExecutionKey(job, due));
  }

  @Override
  public List<StoredLease> requested(String queue, String requestId) {
    return open(queue).filter(lease -> requestId.equals(lease.holder().requestId())).toList();
  }

  @Override
  public List<QueueTicket> ready(String queue, List<String> handlers, int limit) {
    return ready(queue)
        .filter(ticket -> ticket.work() != null && handlers.contains(ticket.work().handler()))
        .limit(limit)
        .toList();
  }

  @Override
  public @Nullable QueueTicket firstReady(String queue) {
    return ready(queue).findFirst().orElse(null);
  }

  @Override
  public LeaseLimits limits(String name, Quota quota) {
    Queue queue = tables.queues.getOrDefault(name, Queue.unlimited(name));
    NamespaceName namespace = NamespaceName.of(name);
    long inNamespace =
        open()
            .filter(lease ->
                lease.isOfWorker() && NamespaceName.of(lease.holder().queue()).equals(namespace))
            .count();
    int inQueue = running(name, Integer.MAX_VALUE);
    long namespaceStart = tables.leaseStarts.getOrDefault(namespace.value(), 0L);
    return new LeaseLimits(
        queue.paused() || tables.deliveryState() instanceof DeliveryState.Paused,
        room(queue.concurrency(), inQueue),
        tables.holds.get(name),
        queue.rate() == null
            ? null
            : new LeaseLimits.Pace(queue.rate(), tables.starts.getOrDefault(name, 0L)),
        new LeaseLimits.Share(
            name,
            room(quota.concurrency(), inNamespace),
            quota.callRate() == null
                ? null
                : new LeaseLimits.Pace(quota.callRate(), namespaceStart),
            new MemoryTurns(tables, null).line(namespace)));
  }

  @Override
  public List<StoredLease> retries(NamespaceName namespace, int limit) {
    return open()
        .filter(lease -> lease.isOfWorker() && lease.attempt() > 1)
        .filter(lease -> NamespaceName.of(lease.holder().queue()).equals(namespace))
        .limit(limit)
        .toList();
  }

  private static int room(int limit, long used) {
    return limit == 0 ? Integer.MAX_VALUE : (int) Math.max(0, limit - used);
  }

  @Override
  public List<QueueTicket> ticketDeadlines(Front front) {
    return tables.tickets.values().stream()
        .filter(ticket -> ticket.deadline() != null && front.has(ticket.job(), ticket.deadline()))
        .sorted(Comparator.comparing(ticket -> Objects.requireNonNull(ticket.deadline())))
        .limit(front.limit())
        .toList();
  }

  @Override
  public List<WaitDeadline> waitDeadlines(Front front) {
    return tables.waitDeadlines.values().stream()
        .filter(deadline -> front.has(deadline.job(), deadline.at()))
        .sorted(Comparator.comparing(WaitDeadline::at))
        .limit(front.limit())
        .toList();
  }

  @Override
  public void waitDeadline(long job, Instant due, @Nullable Instant at) {
    set(
        tables.waitDeadlines,
        new ExecutionKey(job, due),
        at == null ? null : new WaitDeadline(job, due, at));
  }

  @Override
  public @Nullable String tokenKey() {
    return tables.leaseKey.get(Tables.ONLY);
  }

  @Override
  public void tokenKey(String key) {
    set(tables.leaseKey, Tables.ONLY, key);
  }

  @Override
  public void put(StoredLease lease) {
    set(tables.leases, new ExecutionKey(lease.job(), lease.due()), lease);
  }

  @Override
  public List<StoredLease> ofJob(long job) {
    return List.copyOf(Tables.of(job, tables.leases).values());
  }

  @Override
  public void remove(long job, Instant due) {
    if (lease(job, due) != null) {
      set(tables.leases, new ExecutionKey(job, due), null);
    }
  }

  @Override
  public List<String> readyQueues(NamespaceName namespace) {
    return tables.tickets.values().stream()
        .filter(ticket -> ticket.stage() == Stage.READY)
        .map(ticket -> ticket.placement().name())
        .filter(name -> NamespaceName.of(name).equals(namespace))
        .distinct()
        .sorted()
        .limit(MAX_READY_QUEUES)
        .toList();
  }

  @Override
  public void nextStart(NamespaceName namespace, long micros) {
    set(tables.leaseStarts, namespace.value(), micros == 0 ? null : micros);
  }

  @Override
  public long countAll() {
    return open().count();
  }

  @Override
  public List<StoredLease> expiring(Front front) {
    return open()
        .filter(lease -> front.has(lease.job(), lease.timing().expiresAt()))
        .sorted(Comparator.comparing(lease -> lease.timing().expiresAt()))
        .limit(front.limit())
        .toList();
  }

  @Override
  public List<StoredLease> open(
      @Nullable NamespaceName namespace, LeaseStatus.Position after, long lastJob, int limit) {
    return tables
        .leases
        .tailMap(new ExecutionKey(after.job(), after.due()), false)
        .values()
        .stream()
        .filter(lease -> lease.phase().isOpen() && lease.job() <= lastJob)
        .filter(lease ->
            namespace == null
                || Objects.requireNonNull(tables.jobs.get(lease.job()))
                    .id()
                    .namespace()
                    .equals(namespace))
        .limit(limit)
        .toList();
  }

  @Override
  public List<StoredLease> open(String queue, int limit) {
    return open(queue).limit(limit).toList();
  }

  @Override
  public int count(String queue, int limit) {
    return (int) open(queue).limit(limit).count();
  }

  /// Counts the admitted and leased executions of a queue, up to `limit`.
  int running(String queue, int limit) {
    int admitted = MemoryQueues.count(tables, MemoryQueues.in(queue, Stage.ADMITTED), limit);
    return admitted + count(queue, limit - admitted);
  }
}
