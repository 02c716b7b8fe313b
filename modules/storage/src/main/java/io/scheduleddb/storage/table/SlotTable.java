package io.scheduleddb.storage.table;

import static io.scheduleddb.api.delivery.ExecutionState.Untimed.HELD;
import static io.scheduleddb.api.delivery.ExecutionState.Untimed.LEASED;
import static io.scheduleddb.api.delivery.ExecutionState.Untimed.QUEUED;

import io.scheduleddb.api.delivery.ExecutionState.Untimed;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.store.JobStore.DueJob;
import io.scheduleddb.api.store.JobStore.SlotLoad;
import io.scheduleddb.api.store.OpenExecutions;
import io.scheduleddb.storage.sqlite.Row;
import io.scheduleddb.storage.sqlite.Session;
import io.scheduleddb.storage.sqlite.SqlStatement;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Queries for slot entries: the pending attempts, in delivery order. `at <> -1` excludes the rows
/// without an entry; see [ExecutionRow].
public final class SlotTable {
  /// The columns that [ExecutionRow#readEntry] expects.
  public static final String COLUMNS = CheckedTables.SLOT_ENTRY.selectList();

  private static final String BY_JOB =
      "SELECT " + COLUMNS + " FROM slot_entry WHERE job = ? AND at <> -1 ORDER BY due";

  /// The index of executions includes `at`, so only entries in the requested states are fetched.
  private static final String FILTERED =
      "SELECT "
          + COLUMNS
          + " FROM slot_entry INDEXED BY slot_entry_by_occurrence"
          + " WHERE job = ? AND due BETWEEN ? AND ? AND (at BETWEEN ? AND ?"
          + " OR at = ?".repeat(Untimed.values().length)
          + ") AND at <> -1 AND (origin < 2 OR ?) ORDER BY due LIMIT ?";

  /// Finds the entries in one untimed state through the primary key, without visiting the job's
  /// other entries. Those states are milliseconds apart, so they are in the last two slots.
  private static final String UNTIMED =
      "SELECT "
          + COLUMNS
          + " FROM slot_entry WHERE slot = (SELECT max(slot) FROM slot_entry) - ?"
          + " AND at = ? AND job = ? AND due BETWEEN ? AND ? AND (origin < 2 OR ?)";

  private static final String IN_STATE =
      UNTIMED + " UNION ALL " + UNTIMED + " ORDER BY due LIMIT ?";

  private static final String TIMED_DUES =
      "SELECT due FROM slot_entry WHERE job = ? AND at < ? AND at <> -1";
  private static final String NEXT_RETRY =
      "SELECT "
          + COLUMNS
          + " FROM slot_entry INDEXED BY slot_entry_retry"
          + " WHERE job = ? AND attempt > tried + 1 AND lease_kind IS NOT 4 ORDER BY at LIMIT 1";
  private static final String ANY = "SELECT 1 FROM slot_entry WHERE slot = ? LIMIT 1";
  private static final String OPEN_BEFORE =
      "SELECT 1 FROM slot_entry WHERE job = ? AND due < ? AND at NOT IN (-1, ?) AND origin < 2 LIMIT 1";
  private static final String NTH_BEFORE =
      "SELECT 1 FROM slot_entry WHERE job = ? AND due < ? AND at <> -1 LIMIT 1 OFFSET ?";
  private static final String REDELIVERIES_BEFORE =
      """
      SELECT count(*) FROM slot_entry INDEXED BY slot_entry_repair
      WHERE job = ? AND origin >= 2 AND due < ?\
      """;
  private static final String PRECEDENCE =
      """
      SELECT 1 FROM slot_entry
      WHERE job = ?1 AND at <> -1 AND (at < ?4 OR at = ?5)
        AND (origin >= 2 AND due < ?2 OR origin < 2 AND (at <= ?3 OR at = ?5))
      LIMIT 1\
      """;
  private static final String LOADS =
      """
      SELECT slot, count(*) FROM slot_entry WHERE slot BETWEEN max(?, 0) AND ? GROUP BY slot ORDER BY slot LIMIT ?\
      """;

  private static final String COUNT =
      """
      SELECT count(*) FROM
      (SELECT 1 FROM slot_entry WHERE slot BETWEEN max(?, 0) AND ? LIMIT ?)\
      """;

  /// Overlap 2 is `QUEUE`, and the origins from 2 are redeliveries and backfills.
  private static final String COUNT_STARTABLE =
      """
      SELECT count(*) FROM (SELECT job, due, attempt, tried, wanted_overlap FROM slot_entry
        WHERE slot BETWEEN max(?, 0) AND ? LIMIT ?) e
      WHERE wanted_overlap IS NOT 2 OR attempt > tried + 1 OR NOT EXISTS
        (SELECT 1 FROM slot_entry o WHERE o.job = e.job AND o.due < e.due AND +o.origin < 2)\
      """;

  /// Selects a slot's entries with their jobs. The size of the spec precedes the job's columns, so
  /// that a job that exceeds the byte budget is never fetched.
  private static final String DUE =
      "SELECT "
          + COLUMNS
          + ", spec.size, "
          + JobTable.COLUMNS
          + """

          FROM slot_entry CROSS JOIN job ON job.number = slot_entry.job
            CROSS JOIN spec USING (number)
          WHERE slot = ? AND (at, job, due) > (?, ?, ?) AND at <> -1 ORDER BY at, job, due LIMIT ?\
          """;

  private static final String COMING =
      DUE.replace("slot = ? AND (at,", "(slot, at,")
          .replace("(?, ?, ?)", "(?, ?, ?, ?)")
          .replace("ORDER BY at", "ORDER BY slot, at");

  private final Session session;

  public SlotTable(Session session) {
    this.session = session;
  }

  public List<SlotEntry> entries(long job) {
    return session.sql(BY_JOB).number(job).all(ExecutionRow::readEntry);
  }

  public List<SlotEntry> entries(long job, OpenExecutions.Filter filter, int limit) {
    if (filter.starts().isEmpty()) {
      return untimed(job, filter, limit);
    }
    SqlStatement query =
        session
            .sql(FILTERED)
            .number(job)
            .number(filter.due().first())
            .number(filter.due().last())
            .number(filter.starts().first())
            .number(filter.starts().last());
    for (Untimed state : Untimed.values()) {
      query = filter.states().contains(state) ? query.instant(state.encoded()) : query.nothing();
    }
    return query.number(filter.regularOnly() ? 0 : 1).number(limit).all(ExecutionRow::readEntry);
  }

  /// Returns the matching entries that have no start time.
  List<SlotEntry> untimed(long job, OpenExecutions.Filter filter, int limit) {
    return filter.states().stream()
        .flatMap(state -> inState(job, state, filter, limit).stream())
        .sorted(Comparator.comparing(SlotEntry::due))
        .limit(limit)
        .toList();
  }

  List<Long> timedDues(long job) {
    return session.sql(TIMED_DUES).number(job).instant(QUEUED.encoded()).all(Row::number);
  }

  private List<SlotEntry> inState(
      long job, Untimed state, OpenExecutions.Filter filter, int limit) {
    SqlStatement query = session.sql(IN_STATE);
    for (int fromLast = 0; fromLast < 2; fromLast++) {
      query
          .number(fromLast)
          .instant(state.encoded())
          .number(job)
          .number(filter.due().first())
          .number(filter.due().last())
          .number(filter.regularOnly() ? 0 : 1);
    }
    return query.number(limit).all(ExecutionRow::readEntry);
  }

  public @Nullable SlotEntry nextRetry(long job) {
    return session.sql(NEXT_RETRY).number(job).first(ExecutionRow::readEntry);
  }

  public boolean hasEntries(long slot) {
    return session.sql(ANY).number(slot).first(Row::number) != null;
  }

  public boolean hasOpenExecutionBefore(long job, Instant due) {
    return session
            .sql(OPEN_BEFORE)
            .number(job)
            .instant(due)
            .instant(HELD.encoded())
            .first(Row::number)
        != null;
  }

  /// Returns whether at least `count` of the job's entries before `due` are neither redeliveries
  /// nor backfills. Those are counted separately, because the index of executions lacks the origin.
  ///
  /// @param due null for all entries
  public boolean hasOpenExecutions(long job, @Nullable Instant due, int count) {
    long before = due == null ? Long.MAX_VALUE : due.toEpochMilli();
    if (!hasEntries(job, before, count)) {
      return false;
    }
    Long redeliveries =
        session.sql(REDELIVERIES_BEFORE).number(job).number(before).first(Row::number);
    return redeliveries == null
        || redeliveries == 0
        || hasEntries(job, before, count + redeliveries);
  }

  boolean hasEntries(long job, long before, long count) {
    return session.sql(NTH_BEFORE).number(job).number(before).number(count - 1).first(Row::number)
        != null;
  }

  public boolean hasPrecedence(long job, Instant due, Instant now) {
    return session
            .sql(PRECEDENCE)
            .number(job)
            .instant(due)
            .instant(now)
            .instant(QUEUED.encoded())
            .instant(LEASED.encoded())
            .first(Row::number)
        != null;
  }

  public List<SlotLoad> loads(long from, long to, int limit) {
    return session
        .sql(LOADS)
        .number(from)
        .number(to)
        .number(limit)
        .all(row -> new SlotLoad(row.number(), row.number()));
  }

  /// Counts the entries in a range of slots, up to `limit`.
  public long count(long from, long to, int limit) {
    Long counted = session.sql(COUNT).number(from).number(to).number(limit).first(Row::number);
    return counted == null ? 0 : counted;
  }

  /// Like [#count], but omits the entries that wait for an earlier execution of their job.
  public long countStartable(long from, long to, int limit) {
    Long counted =
        session.sql(COUNT_STARTABLE).number(from).number(to).number(limit).first(Row::number);
    return counted == null ? 0 : counted;
  }

  public List<DueJob> due(long slot, @Nullable SlotEntry after, int limit, long maxBytes) {
    SqlStatement query = session.sql(DUE).number(slot);
    if (after == null) {
      query.number(Long.MIN_VALUE).number(Long.MIN_VALUE).number(Long.MIN_VALUE);
    } else {
      query.instant(after.at()).number(after.job()).instant(after.due());
    }
    DuePage page = new DuePage(maxBytes);
    query.number(limit).each(page::take);
    return page.found;
  }

  /// Implements [io.scheduleddb.api.store.JobStore.Reader#upcomingEntries].
  public List<DueJob> upcomingEntries(SlotEntry after, int limit, long maxBytes) {
    DuePage page = new DuePage(maxBytes);
    session
        .sql(COMING)
        .number(after.slot())
        .instant(after.at())
        .number(after.job())
        .instant(after.due())
        .number(limit)
        .each(page::take);
    return page.found;
  }

  /// Collects rows until their jobs exhaust the byte budget.
  private static final class DuePage {
    private final List<DueJob> found = new ArrayList<>();
    private final long maxBytes;
    private long bytes;

    DuePage(long maxBytes) {
      this.maxBytes = maxBytes;
    }

    boolean take(Row row) {
      SlotEntry entry = ExecutionRow.readEntry(row);
      bytes += row.number();
      if (bytes > maxBytes && !found.isEmpty()) {
        return false;
      }
      found.add(new DueJob(entry, JobTable.read(row)));
      return true;
    }
  }
}
