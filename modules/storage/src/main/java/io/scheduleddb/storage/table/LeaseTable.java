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
import io.scheduleddb.api.step.WaitDeadline;
import io.scheduleddb.api.store.Front;
import io.scheduleddb.api.store.LeaseStore;
import io.scheduleddb.storage.sqlite.CheckedTable;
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
  private static final String SELECT = ExecutionRows.SELECT;
  private static final String BY_JOB =
      SELECT
          + "INDEXED BY lease_by_kind WHERE lease_kind IN (0, 1, 2, 3, 4) AND job = ? ORDER BY due";
  private static final String OF_KIND =
      SELECT
          + "INDEXED BY lease_by_kind WHERE (job, due) > (?1, ?2) AND job <= ?3 AND lease_kind = ";
  private static final String OPEN =
      OF_KIND + "0 UNION ALL " + OF_KIND + "1 ORDER BY job, due LIMIT ?4";
  private static final String RETRIES =
      SELECT
          + "INDEXED BY lease_of_retry WHERE lease_kind = 1 AND job BETWEEN ? AND ? AND attempt > 1"
          + " ORDER BY job, due LIMIT ?";
  private static final String COUNT_OF_WORKERS =
      """
      SELECT count(*) FROM (SELECT 1 FROM slot_entry INDEXED BY lease_by_kind
        WHERE lease_kind = 1 AND job BETWEEN ? AND ? LIMIT ?)\
      """;

  private static final String IN_QUEUE =
      "INDEXED BY lease_by_queue WHERE expires_at IS NOT NULL AND lease_queue = ?";
  private static final String REQUESTED =
      SELECT + IN_QUEUE + " AND request_id = ? ORDER BY job, due";
  private static final String OPEN_IN_QUEUE = SELECT + IN_QUEUE + " LIMIT ?";
  private static final String COUNT_IN_QUEUE =
      "SELECT count(*) FROM (SELECT 1 FROM slot_entry " + IN_QUEUE + " LIMIT ?)";

  private static final String NEXT_QUEUE =
      "SELECT min(lease_queue) FROM slot_entry WHERE expires_at IS NOT NULL AND lease_queue > ?";

  private static final String EXPIRING =
      SELECT
          + "WHERE expires_at <= ? AND "
          + FrontQuery.without("job")
          + " ORDER BY expires_at, job, due LIMIT ?";

  private static final String COUNT_ALL = "SELECT count(*) FROM lease WHERE expires_at IS NOT NULL";

  private static final String KEY = CheckedTables.LEASE_KEY.select();
  private static final String PUT_KEY = "INSERT " + CheckedTables.LEASE_KEY.into();
  private static final String NEXT_START =
      CheckedTables.LEASE_RATE.select() + "WHERE namespace = ?";
  private static final String PUT_NEXT_START =
      "INSERT OR REPLACE " + CheckedTables.LEASE_RATE.into();
  private static final String REMOVE_NEXT_START = "DELETE FROM lease_rate WHERE namespace = ?";

  private static final CheckedTable WAIT = CheckedTables.WAIT_DEADLINE;
  private static final String WAIT_DEADLINES =
      WAIT.select()
          + "WHERE at <= ? AND "
          + FrontQuery.without("job")
          + " ORDER BY at, job, due LIMIT ?";
  private static final String PUT_WAIT = "INSERT OR REPLACE " + WAIT.into();
  private static final String REMOVE_WAIT = "DELETE FROM wait_deadline WHERE job = ? AND due = ?";

  private final Session session;
  private final QueueTicketTable tickets;
  private final ExecutionRows rows;

  /// Creates a table that only reads.
  public LeaseTable(Session session) {
    this(session, new ExecutionRows(session));
  }

  public LeaseTable(Session session, ExecutionRows rows) {
    this.session = session;
    this.rows = rows;
    this.tickets = new QueueTicketTable(session, rows);
  }

  @Override
  public @Nullable StoredLease lease(long job, Instant due) {
    return rows.get(job, due).lease();
  }

  @Override
  public void put(StoredLease lease) {
    rows.change(lease.job(), lease.due(), row -> row.withLease(lease));
  }

  @Override
  public void remove(long job, Instant due) {
    if (rows.get(job, due).leaseBytes() > 0) {
      rows.change(job, due, ExecutionRow::withoutLease);
    }
  }

  @Override
  public List<StoredLease> ofJob(long job) {
    return all(session.sql(BY_JOB).number(job));
  }

  @Override
  public List<StoredLease> retries(NamespaceName namespace, int limit) {
    JobNumbers jobs = JobNumbers.of(namespace, session);
    return all(session.sql(RETRIES).number(jobs.first()).number(jobs.last()).number(limit));
  }

  private List<StoredLease> all(SqlStatement query) {
    return rows.all(query, ExecutionRow::lease);
  }

  @Override
  public List<StoredLease> requested(String queue, String requestId) {
    return all(session.sql(REQUESTED).text(queue).text(requestId));
  }

  @Override
  public long countAll() {
    return Objects.requireNonNull(session.sql(COUNT_ALL).first(Row::number));
  }

  @Override
  public List<StoredLease> expiring(Front front) {
    return all(FrontQuery.bindUntil(session.sql(EXPIRING), front));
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
    return all(query.number(Math.min(lastJob, jobs.last())).number(limit));
  }

  @Override
  public List<StoredLease> open(String queue, int limit) {
    return all(session.sql(OPEN_IN_QUEUE).text(queue).number(limit));
  }

  @Override
  public int count(String queue, int limit) {
    return (int)
        numberOrZero(session.sql(COUNT_IN_QUEUE).text(queue).number(limit).first(Row::number));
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
  public List<QueueTicket> ticketDeadlines(Front front) {
    return tickets.deadlines(front);
  }

  @Override
  public List<WaitDeadline> waitDeadlines(Front front) {
    return FrontQuery.bindUntil(session.sql(WAIT_DEADLINES), front)
        .all(row -> new WaitDeadline(row.verify(WAIT).number(), row.instant(), row.instant()));
  }

  @Override
  public void waitDeadline(long job, Instant due, @Nullable Instant at) {
    if (at == null) {
      session.sql(REMOVE_WAIT).number(job).instant(due).run();
    } else {
      session.sql(PUT_WAIT).number(job).instant(due).instant(at).checksum(WAIT).run();
    }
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
        room,
        queues.heldUntil(name),
        queue.rate() == null ? null : new LeaseLimits.Pace(queue.rate(), queues.nextStart(name)),
        new LeaseLimits.Share(
            name,
            room(namespace, quota.concurrency()),
            quota.callRate() == null
                ? null
                : new LeaseLimits.Pace(quota.callRate(), nextStart(namespace)),
            quota.limitsCalls() ? new TurnTable(session).line(namespace) : List.of()));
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
}
