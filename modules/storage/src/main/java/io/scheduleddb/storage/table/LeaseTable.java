package io.scheduleddb.storage.table;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.DeliveryState;
import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.delivery.QueueTicket.Stage;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.lease.LeaseLimits;
import io.scheduleddb.api.lease.LeaseStatus;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.namespace.Quota;
import io.scheduleddb.api.store.LeaseStore;
import io.scheduleddb.storage.sqlite.Row;
import io.scheduleddb.storage.sqlite.Session;
import io.scheduleddb.storage.sqlite.SqlStatement;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Leases, the key of their tokens, and the rate limits of namespaces for workers. A lease is open
/// if its `expires_at` isn't null.
public final class LeaseTable implements LeaseStore.Writer, LeaseStore.Reader {
  private static final String SELECT = CheckedTables.LEASE.select();
  private static final String BY_EXECUTION = SELECT + "WHERE job = ? AND due = ?";
  private static final String BY_JOB = SELECT + "WHERE job = ? ORDER BY due";
  private static final String INSERT = "INSERT OR IGNORE " + CheckedTables.LEASE.into();
  private static final String REPLACE = "REPLACE " + CheckedTables.LEASE.into();
  private static final String REMOVE = "DELETE FROM lease WHERE job = ? AND due = ?";
  private static final String REMOVE_JOB = "DELETE FROM lease WHERE job = ?";
  private static final String ANY = "SELECT 1 FROM lease LIMIT 1";

  private static final String IN_QUEUE =
      "INDEXED BY lease_by_queue WHERE expires_at IS NOT NULL AND queue = ?";
  private static final String REQUESTED =
      SELECT + IN_QUEUE + " AND request_id = ? ORDER BY job, due";
  private static final String OPEN_IN_QUEUE = SELECT + IN_QUEUE + " LIMIT ?";
  private static final String COUNT_IN_QUEUE =
      "SELECT count(*) FROM (SELECT 1 FROM lease " + IN_QUEUE + " LIMIT ?)";

  private static final String NEXT_QUEUE =
      "SELECT min(queue) FROM lease INDEXED BY lease_by_queue WHERE expires_at IS NOT NULL AND queue > ?";

  private static final String EXPIRING =
      SELECT + "WHERE expires_at IS NOT NULL ORDER BY expires_at, job, due LIMIT ?";

  private static final String OPEN =
      SELECT
          + "WHERE (job, due) > (?, ?) AND job <= ? AND +expires_at IS NOT NULL ORDER BY job, due LIMIT ?";

  private static final String COUNT_OF_WORKERS =
      """
      SELECT count(*) FROM (SELECT 1 FROM lease INDEXED BY lease_of_worker
        WHERE job BETWEEN ? AND ? AND expires_at IS NOT NULL AND of_worker LIMIT ?)\
      """;

  private static final String KEY = CheckedTables.LEASE_KEY.select();
  private static final String PUT_KEY = "INSERT " + CheckedTables.LEASE_KEY.into();
  private static final String NEXT_START =
      CheckedTables.LEASE_RATE.select() + "WHERE namespace = ?";
  private static final String PUT_NEXT_START =
      "INSERT OR REPLACE " + CheckedTables.LEASE_RATE.into();
  private static final String REMOVE_NEXT_START = "DELETE FROM lease_rate WHERE namespace = ?";

  private static final StoredLease.Progress NO_PROGRESS =
      new StoredLease.Progress(null, null, null);

  private final Session session;
  private final QueueTicketTable tickets;

  /// The writer's recent leases without progress, which are small; null for a reader.
  private @Nullable ExecutionCache<StoredLease> recent;

  /// Whether any lease may exist. If not, the end of an execution needs no statement here.
  private boolean mayHaveLeases = true;

  public LeaseTable(Session session) {
    this.session = session;
    this.tickets = new QueueTicketTable(session);
  }

  /// Returns the table for the writer's session, which must be entered.
  public static LeaseTable forWriter(Session session) {
    LeaseTable table = new LeaseTable(session);
    table.mayHaveLeases = session.sql(ANY).first(Row::number) != null;
    table.recent = new ExecutionCache<>();
    return table;
  }

  @Override
  public @Nullable StoredLease lease(long job, Instant due) {
    StoredLease known = recent == null ? null : recent.get(job, due);
    return known == null && mayHaveLeases
        ? session.sql(BY_EXECUTION).number(job).instant(due).first(LeaseTable::read)
        : known;
  }

  @Override
  public void put(StoredLease lease) {
    mayHaveLeases = true;
    session
        .sql(INSERT)
        .number(lease.job())
        .instant(lease.due())
        .bytes(LeaseCodec.write(lease))
        .text(lease.holder().queue())
        .text(lease.holder().requestId())
        .flag(lease.isOfWorker())
        .instant(lease.phase().isOpen() ? lease.timing().expiresAt() : null)
        .checksum(CheckedTables.LEASE)
        .runOrElse(session.sql(REPLACE));
    evict(lease.job());
    if (recent != null && isCacheable(lease)) {
      recent.put(lease.job(), lease.due(), lease);
    }
  }

  private static boolean isCacheable(StoredLease lease) {
    return lease.phase() == StoredLease.Phase.OPEN
        && lease.progress().equals(NO_PROGRESS)
        && lease.due().getNano() % 1_000_000 == 0;
  }

  private void evict(long job) {
    if (recent != null) {
      recent.forget(job);
    }
  }

  /// Clears the cache after a rollback.
  public void forget() {
    if (recent != null) {
      recent.forgetAll();
    }
  }

  @Override
  public void remove(long job, Instant due) {
    if (mayHaveLeases) {
      evict(job);
      session.sql(REMOVE).number(job).instant(due).run();
    }
  }

  @Override
  public List<StoredLease> ofJob(long job) {
    return mayHaveLeases ? session.sql(BY_JOB).number(job).all(LeaseTable::read) : List.of();
  }

  public void removeAll(long job) {
    if (mayHaveLeases) {
      evict(job);
      session.sql(REMOVE_JOB).number(job).run();
    }
  }

  @Override
  public List<StoredLease> requested(String queue, String requestId) {
    return session.sql(REQUESTED).text(queue).text(requestId).all(LeaseTable::read);
  }

  @Override
  public List<StoredLease> expiring(int limit) {
    return session.sql(EXPIRING).number(limit).all(LeaseTable::read);
  }

  @Override
  public List<StoredLease> open(
      @Nullable NamespaceName namespace, LeaseStatus.Position after, long lastJob, int limit) {
    JobNumbers jobs = JobNumbers.of(namespace, session);
    SqlStatement query = session.sql(OPEN);
    if (after.job() < jobs.first()) {
      query.number(jobs.first()).number(Long.MIN_VALUE);
    } else {
      query.number(after.job()).instant(after.due());
    }
    return query.number(Math.min(lastJob, jobs.last())).number(limit).all(LeaseTable::read);
  }

  @Override
  public List<StoredLease> open(String queue, int limit) {
    return session.sql(OPEN_IN_QUEUE).text(queue).number(limit).all(LeaseTable::read);
  }

  @Override
  public int count(String queue, int limit) {
    return mayHaveLeases
        ? (int)
            numberOrZero(session.sql(COUNT_IN_QUEUE).text(queue).number(limit).first(Row::number))
        : 0;
  }

  /// Returns the named queues that have open leases, with one index lookup for each.
  public List<String> queues(int limit) {
    List<String> found = new ArrayList<>();
    String name = session.sql(NEXT_QUEUE).text("").first(Row::textOrNull);
    while (name != null && found.size() < limit) {
      found.add(name);
      name = session.sql(NEXT_QUEUE).text(name).first(Row::textOrNull);
    }
    return found;
  }

  /// Counts the admitted and leased executions of a queue, up to `limit`.
  public int running(String queue, int limit) {
    int admitted = tickets.count(queue, Stage.ADMITTED, limit);
    return admitted + count(queue, limit - admitted);
  }

  @Override
  public List<QueueTicket> ready(String queue, List<String> handlers, int limit) {
    return tickets.ready(queue, handlers, limit);
  }

  @Override
  public @Nullable QueueTicket firstReady(String queue) {
    List<QueueTicket> first = tickets.first(queue, Stage.READY, 1);
    return first.isEmpty() ? null : first.getFirst();
  }

  @Override
  public List<String> readyQueues(NamespaceName namespace) {
    return tickets.in(Stage.READY, namespace, MAX_READY_QUEUES);
  }

  @Override
  public List<QueueTicket> ticketDeadlines(int limit) {
    return tickets.deadlines(limit);
  }

  @Override
  public LeaseLimits limits(String name, Quota quota) {
    QueueTable queues = new QueueTable(session);
    Queue queue = Objects.requireNonNullElse(queues.queue(name), Queue.unlimited(name));
    NamespaceName namespace = NamespaceName.of(name);
    int max = queue.concurrency();
    int room = max == 0 ? Integer.MAX_VALUE : max - running(name, max);
    return new LeaseLimits(
        queue.paused() || new DeliveryStateTable(session).load() instanceof DeliveryState.Paused,
        Math.min(room, room(namespace, quota.concurrency())),
        queues.heldUntil(name),
        queue.rate() == null ? null : new LeaseLimits.Pace(queue.rate(), queues.nextStart(name)),
        quota.callRate() == null
            ? null
            : new LeaseLimits.Pace(quota.callRate(), nextStart(namespace)));
  }

  private int room(NamespaceName namespace, int max) {
    if (max == 0) {
      return Integer.MAX_VALUE;
    }
    JobNumbers jobs = JobNumbers.of(namespace, session);
    SqlStatement count = session.sql(COUNT_OF_WORKERS).number(jobs.first()).number(jobs.last());
    return max - (int) numberOrZero(count.number(max).first(Row::number));
  }

  private long nextStart(NamespaceName namespace) {
    SqlStatement query = session.sql(NEXT_START).text(namespace.value());
    return numberOrZero(query.first(row -> row.verify(CheckedTables.LEASE_RATE).skip(1).number()));
  }

  @Override
  public void nextStart(NamespaceName namespace, long micros) {
    if (micros == 0) {
      session.sql(REMOVE_NEXT_START).text(namespace.value()).run();
    } else {
      session
          .sql(PUT_NEXT_START)
          .text(namespace.value())
          .number(micros)
          .checksum(CheckedTables.LEASE_RATE)
          .run();
    }
  }

  @Override
  public @Nullable String tokenKey() {
    return session.sql(KEY).first(row -> row.verify(CheckedTables.LEASE_KEY).skip(1).text());
  }

  @Override
  public void tokenKey(String key) {
    session.sql(PUT_KEY).number(1).text(key).checksum(CheckedTables.LEASE_KEY).run();
  }

  private static long numberOrZero(@Nullable Long number) {
    return number == null ? 0 : number;
  }

  private static StoredLease read(Row row) {
    return LeaseCodec.read(row.verify(CheckedTables.LEASE).number(), row.instant(), row.bytes());
  }
}
