package io.scheduleddb.storage.table;

import static io.scheduleddb.api.delivery.ExecutionState.Untimed.PARKED;

import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.store.RedeliveryStore;
import io.scheduleddb.storage.sqlite.Row;
import io.scheduleddb.storage.sqlite.Session;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The slot entries of backfills and redeliveries, and the outcomes that they reopen.
///
/// The condition `origin >= 2` must match that of the partial index exactly, or SQLite won't use
/// the index.
public final class RedeliveryTable implements RedeliveryStore {
  private static final String RECORDED_AT =
      "SELECT recorded_at FROM ledger WHERE job = ? AND due = ?";
  private static final String LAST_ATTEMPT =
      "SELECT number FROM attempt WHERE job = ? AND due = ? ORDER BY number DESC LIMIT 1";
  private static final String COUNT =
      """
      SELECT count(*) FROM
      (SELECT 1 FROM slot_entry WHERE job = ? AND origin >= 2 LIMIT ?)\
      """;
  private static final String STARTED =
      "SELECT "
          + SlotTable.COLUMNS
          + " FROM slot_entry WHERE job = ? AND origin >= 2 AND at <> ? ORDER BY at, due";
  private static final String WAITING =
      "SELECT "
          + SlotTable.COLUMNS
          + " FROM slot_entry WHERE job = ? AND origin >= 2 AND at = ? ORDER BY due LIMIT 1";

  private static final String COMPLETED_SINCE =
      """
      SELECT 1 FROM (SELECT due, outcome, recorded_at FROM ledger WHERE job = ?1 ORDER BY due DESC LIMIT ?3)
      WHERE outcome = 0
        AND (due > ?2 OR recorded_at > (SELECT recorded_at FROM ledger WHERE job = ?1 AND due = ?2))\
      """;

  private final Session session;
  private final HistoryRows history;

  public RedeliveryTable(Session session, HistoryRows history) {
    this.session = session;
    this.history = history;
  }

  @Override
  public @Nullable Instant recordedAt(long job, Instant due) {
    return session.sql(RECORDED_AT).number(job).instant(due).first(Row::instant);
  }

  @Override
  public int reopen(long job, Instant due) {
    history.outcome(job, due);
    Integer last = session.sql(LAST_ATTEMPT).number(job).instant(due).first(Row::code);
    return last == null ? 0 : last;
  }

  @Override
  public int count(long job, int limit) {
    return count(session, job, limit);
  }

  public static int count(Session session, long job, int limit) {
    Integer count = session.sql(COUNT).number(job).number(limit).first(Row::code);
    return count == null ? 0 : count;
  }

  @Override
  public List<SlotEntry> started(long job) {
    return session.sql(STARTED).number(job).instant(PARKED.encoded()).all(ExecutionRow::readEntry);
  }

  @Override
  public @Nullable SlotEntry waiting(long job) {
    return session
        .sql(WAITING)
        .number(job)
        .instant(PARKED.encoded())
        .first(ExecutionRow::readEntry);
  }

  @Override
  public boolean hasCompletedSince(long job, Instant due) {
    return hasCompletedSince(session, job, due);
  }

  public static boolean hasCompletedSince(Session session, long job, Instant due) {
    return session
            .sql(COMPLETED_SINCE)
            .number(job)
            .instant(due)
            .number(RECENT_EXECUTIONS)
            .first(Row::number)
        != null;
  }
}
