package io.scheduleddb.storage.table;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.Sha256;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.PurgeStage;
import io.scheduleddb.api.log.HistoryCommand.Recorded;
import io.scheduleddb.api.store.EarlyPurgeStore;
import io.scheduleddb.storage.sqlite.Row;
import io.scheduleddb.storage.sqlite.Session;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The tables `purge_mark`, `retry_mark` and `new_cluster`, and the scans that find history to
/// purge early.
public final class EarlyPurgeTable {
  private static final String IS_NEW = "SELECT one FROM new_cluster";
  private static final String MARK_NEW = "INSERT OR IGNORE INTO new_cluster VALUES (1)";
  private static final String ANY_MARK =
      "SELECT key FROM purge_mark UNION ALL SELECT key FROM retry_mark LIMIT 1";
  private static final String THROUGH =
      "SELECT through FROM purge_mark WHERE key = ?1"
          + " UNION ALL SELECT through FROM retry_mark WHERE key = ?1";
  private static final String MARK_UNTIL = "REPLACE INTO retry_mark VALUES (?, ?, ?)";
  private static final String UNMARK_RETRY = "DELETE FROM retry_mark WHERE key = ?";
  private static final String EXPIRE_RETRY =
      """
      DELETE FROM retry_mark WHERE key IN (
        SELECT key FROM retry_mark WHERE expires_at < ? ORDER BY expires_at, key LIMIT ?)\
      """;
  private static final String MARK = "INSERT OR REPLACE INTO purge_mark VALUES (?, ?)";
  private static final String UNMARK = "DELETE FROM purge_mark WHERE key = ?";
  private static final String EXPIRE =
      """
      DELETE FROM purge_mark WHERE key IN (
        SELECT key FROM purge_mark WHERE through < ? ORDER BY through, key LIMIT ?)\
      """;
  private static final String HAS_HISTORY =
      """
      SELECT EXISTS (SELECT 1 FROM ledger WHERE job = ?1)
        OR EXISTS (SELECT 1 FROM attempt WHERE job = ?1)\
      """;

  private static final String HAS_LATER = "SELECT 1 FROM ledger WHERE job = ? AND due > ? LIMIT 1";
  private static final String HAS_LATER_RUN =
      "SELECT 1 FROM ledger WHERE job = ? AND due > ? AND +outcome IN (0, 1, 2, 6) LIMIT 1";
  private static final String HAS_SINCE =
      "SELECT 1 FROM ledger WHERE job = ? AND recorded_at >= ? ORDER BY due DESC LIMIT 1";

  /// Selects executions by age, with a flag for those that belong to the namespace and meet a
  /// condition. For rows of other namespaces, SQLite needs only the index and doesn't read the
  /// table.
  private static final String BY_AGE =
      """
      SELECT job, due, recorded_at, CASE WHEN job BETWEEN ?1 AND ?2 THEN %s ELSE 0 END
      FROM ledger l INDEXED BY ledger_by_age
      WHERE (recorded_at, job, due) > (?3, ?4, ?5) AND recorded_at < ?6
      ORDER BY recorded_at, job, due LIMIT ?7\
      """;

  private static final String HAS_LAST_NOTE =
      """
      outcome <> 0 AND EXISTS (SELECT 1 FROM execution_input i
        WHERE i.job = l.job AND i.due = l.due AND name = '%s' || l.number)\
      """;

  private static final String SUCCESSES = BY_AGE.formatted("outcome = 0");
  private static final String CANCELLATIONS = BY_AGE.formatted("outcome IN (3, 4)");
  private static final String LAST_LOGS = BY_AGE.formatted(HAS_LAST_NOTE.formatted("!log:"));
  private static final String LAST_TRACES = BY_AGE.formatted(HAS_LAST_NOTE.formatted("!trace:"));

  /// Selects the executions in `attempt`, which lacks the last attempt of those that have ended,
  /// with a flag for those in which an attempt has output and a successor.
  private static final String EARLIER_OUTPUT =
      """
      SELECT job, due, max(ended_at), max(ended_at < ?4
          AND (coalesce(excerpt <> '', 0) OR EXISTS (SELECT 1 FROM execution_input i
            WHERE i.job = a.job AND i.due = a.due
              AND name IN ('!log:' || a.number, '!trace:' || a.number, '!result:' || a.number)))
          AND (EXISTS (SELECT 1 FROM ledger l WHERE l.job = a.job AND l.due = a.due)
            OR EXISTS (SELECT 1 FROM attempt b
              WHERE b.job = a.job AND b.due = a.due AND b.number > a.number))),
        count(*)
      FROM attempt a WHERE (job, due) > (?1, ?2) AND job <= ?3
      GROUP BY job, due ORDER BY job, due\
      """;

  private static final String OF_ONE_TIME_JOBS =
      """
      SELECT job.number, due, recorded_at
      FROM job INDEXED BY job_by_state CROSS JOIN ledger ON ledger.job = job.number
      WHERE job.status = ? AND recurring = 0 AND job.number BETWEEN ? AND ?
      ORDER BY job.number, due LIMIT ?\
      """;

  private static final String RETENTIONS =
      "SELECT name FROM queue WHERE keep_completed_ms IS NOT NULL ORDER BY name";

  /// Selects the jobs of a queue with their executions, which the primary key of `ledger` returns
  /// in order. A job without an old execution has one row, so that it counts toward the limit.
  private static final String SCAN_QUEUE =
      """
      SELECT spec.number, coalesce(due, ?4), coalesce(recorded_at, 0),
        coalesce(outcome = 0 AND recorded_at < ?4, 0) AND NOT EXISTS (
          SELECT 1 FROM unique_key WHERE unique_key.job = spec.number AND window_end > ?5),
        created_at < ?4
      FROM spec INDEXED BY spec_by_queue CROSS JOIN job ON job.number = spec.number
      LEFT JOIN ledger ON ledger.job = spec.number AND due < ?4
        AND due > iif(spec.number = ?2, ?3, -9223372036854775807)
      WHERE queue = ?1 AND spec.number >= ?2 ORDER BY spec.number LIMIT ?6\
      """;

  /// Selects the jobs with pending notifications, which early purging skips. The query returns at
  /// most 10,000 rows. If more notifications are pending, one of their jobs may be purged, and its
  /// notification then lacks the job's details.
  private static final String NOTIFYING =
      "SELECT job FROM notice ORDER BY url, alarm, idx, job, due LIMIT 10000";

  private static final Recorded START =
      new Recorded(0, Instant.EPOCH, Instant.ofEpochMilli(Long.MIN_VALUE));

  private final Session session;

  public EarlyPurgeTable(Session session) {
    this.session = session;
  }

  public boolean isNewCluster() {
    return session.sql(IS_NEW).first(Row::number) != null;
  }

  public void markNew() {
    session.sql(MARK_NEW).run();
  }

  public boolean hasMarks() {
    return session.sql(ANY_MARK).first(Row::number) != null;
  }

  public @Nullable Instant purgedThrough(JobId id) {
    return session.sql(THROUGH).number(key(id)).first(Row::instant);
  }

  public void mark(JobId id, Instant through) {
    long key = key(id);
    session.sql(MARK).number(key).instant(through).run();
  }

  public boolean unmark(JobId id) {
    long key = key(id);
    return session.sql(UNMARK).number(key).run() + session.sql(UNMARK_RETRY).number(key).run() > 0;
  }

  public void markUntil(JobId id, Instant through, Instant expiry) {
    long key = key(id);
    session.sql(MARK_UNTIL).number(key).instant(through).instant(expiry).run();
  }

  public int expireMarks(Instant before, Instant now, int limit) {
    int rows = session.sql(EXPIRE).instant(before).number(limit).run();
    return rows + session.sql(EXPIRE_RETRY).instant(now).number((long) limit - rows).run();
  }

  /// Returns the key of a job's purge mark: 64 bits of a hash of its ID, so that every mark has a
  /// small, fixed size. The hash includes the namespace's number, so that a later namespace with
  /// the same name inherits no marks.
  private long key(JobId id) {
    String text = JobNumbers.number(id.namespace(), session) + "/" + id.value();
    return ByteBuffer.wrap(Sha256.of(text)).getLong();
  }

  public boolean hasHistory(long job) {
    return Boolean.TRUE.equals(session.sql(HAS_HISTORY).number(job).first(Row::flag));
  }

  public boolean hasLaterOutcome(long job, Instant due) {
    return session.sql(HAS_LATER).number(job).instant(due).first(Row::number) != null;
  }

  public boolean hasLaterRun(long job, Instant due) {
    return session.sql(HAS_LATER_RUN).number(job).instant(due).first(Row::number) != null;
  }

  public boolean hasOutcomeSince(long job, Instant since) {
    return session.sql(HAS_SINCE).number(job).instant(since).first(Row::number) != null;
  }

  /// Implements [EarlyPurgeStore.Writer#ofOneTimeJobs].
  public List<Recorded> ofOneTimeJobs(NamespaceName namespace, JobStatus status, int limit) {
    JobNumbers numbers = JobNumbers.of(namespace, session);
    return session
        .sql(OF_ONE_TIME_JOBS)
        .number(EnumCodes.STATUS.of(status))
        .number(numbers.first())
        .number(numbers.last())
        .number(limit)
        .all(row -> new Recorded(row.number(), row.instant(), row.instant()));
  }

  public Set<Long> notifyingJobs() {
    return Set.copyOf(session.sql(NOTIFYING).all(Row::number));
  }

  private record Examined(Recorded execution, boolean wanted) {
    static Examined read(Row row) {
      return new Examined(new Recorded(row.number(), row.instant(), row.instant()), row.flag());
    }
  }

  /// Implements [EarlyPurgeStore.Reader#scan].
  public EarlyPurgeStore.Scan scan(
      PurgeStage stage,
      NamespaceName namespace,
      @Nullable Recorded after,
      Instant before,
      int limit) {
    JobNumbers numbers = JobNumbers.of(namespace, session);
    List<Examined> rows =
        switch (stage) {
          case EARLIER_OUTPUT -> byJob(numbers, after, before, limit);
          case SUCCESSES -> byAge(SUCCESSES, numbers, after, before, limit);
          case CANCELLATIONS -> byAge(CANCELLATIONS, numbers, after, before, limit);
          case LAST_LOGS -> byAge(LAST_LOGS, numbers, after, before, limit);
          case LAST_TRACES -> byAge(LAST_TRACES, numbers, after, before, limit);
        };
    return result(rows, rows.isEmpty());
  }

  private List<Examined> byAge(
      String query, JobNumbers numbers, @Nullable Recorded after, Instant before, int limit) {
    Recorded from = Objects.requireNonNullElse(after, START);
    return session
        .sql(query)
        .number(numbers.first())
        .number(numbers.last())
        .instant(from.at())
        .number(from.job())
        .instant(from.due())
        .instant(before)
        .number(limit)
        .all(Examined::read);
  }

  private List<Examined> byJob(
      JobNumbers numbers, @Nullable Recorded after, Instant before, int limit) {
    boolean continues = after != null && after.job() >= numbers.first();
    List<Examined> rows = new ArrayList<>();
    long[] attempts = {0};
    session
        .sql(EARLIER_OUTPUT)
        .number(continues ? Objects.requireNonNull(after).job() : numbers.first())
        .number(continues ? Objects.requireNonNull(after).due().toEpochMilli() : Long.MIN_VALUE)
        .number(numbers.last())
        .instant(before)
        .each(row -> {
          rows.add(Examined.read(row));
          attempts[0] += row.number();
          return attempts[0] < limit;
        });
    return rows;
  }

  public List<String> queuesWithRetention() {
    return session.sql(RETENTIONS).all(Row::text);
  }

  /// Implements [EarlyPurgeStore.Reader#scanQueue]. It ends at the first job that was created too
  /// late to have such an execution.
  public EarlyPurgeStore.Scan scanQueue(
      String queue, @Nullable Recorded after, Instant before, Instant now, int limit) {
    Recorded from = Objects.requireNonNullElse(after, START);
    List<Examined> rows = new ArrayList<>();
    session
        .sql(SCAN_QUEUE)
        .text(queue)
        .number(from.job())
        .instant(from.due())
        .instant(before)
        .instant(now)
        .number(limit)
        .each(row -> {
          Examined examined = Examined.read(row);
          return row.flag() && rows.add(examined);
        });
    return result(rows, rows.size() < limit);
  }

  private EarlyPurgeStore.Scan result(List<Examined> rows, boolean hasEnded) {
    Set<Long> notifying = rows.isEmpty() ? Set.of() : notifyingJobs();
    return new EarlyPurgeStore.Scan(
        rows.stream()
            .filter(each -> each.wanted && !notifying.contains(each.execution.job()))
            .map(Examined::execution)
            .toList(),
        hasEnded ? null : rows.getLast().execution);
  }
}
