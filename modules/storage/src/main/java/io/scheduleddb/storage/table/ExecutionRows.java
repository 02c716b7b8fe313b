package io.scheduleddb.storage.table;

import io.scheduleddb.api.Invariant;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.storage.sqlite.CheckedTable;
import io.scheduleddb.storage.sqlite.Row;
import io.scheduleddb.storage.sqlite.RowDeletion;
import io.scheduleddb.storage.sqlite.Session;
import io.scheduleddb.storage.sqlite.SqlStatement;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Reads and writes [ExecutionRow]s.
///
/// A transition changes the entry, the ticket and the lease of an execution separately. The writer
/// holds back the row that it changed last (`WriteBuffers`), so that together they are one
/// statement. It also caches recent rows, including the absence of a row.
public final class ExecutionRows {
  private static final CheckedTable TABLE = CheckedTables.SLOT_ENTRY;

  /// Most rows have only an entry, and are inserted without binding the other columns.
  private static final CheckedTable ENTRY_ONLY = TABLE.withoutSearchColumns();

  static final String SELECT = "SELECT " + TABLE.wholeSelectList() + " FROM slot_entry ";
  private static final String KEY = " WHERE slot = ? AND at = ? AND job = ? AND due = ?";
  private static final String GET = SELECT + "WHERE job = ? AND due = ?";
  private static final String INSERT = "INSERT " + TABLE.into();
  private static final String INSERT_ENTRY = "INSERT " + ENTRY_ONLY.into();
  private static final String UPDATE =
      "UPDATE slot_entry SET "
          + String.join(" = ?, ", TABLE.covered())
          + " = ?, checksum = ?"
          + KEY;
  private static final String DELETE = "DELETE FROM slot_entry" + KEY;
  private static final String DELETE_ENTRY =
      DELETE
          + " AND attempt = ? AND stage IS NULL AND lease_kind IS NULL AND typeof(wanted_reason) <> 'integer'";
  private static final String REFERENCES =
      "SELECT " + TABLE.references("0") + " FROM slot_entry" + KEY;
  private static final String DUES = "SELECT due FROM slot_entry WHERE job = ?";
  private static final RowDeletion DELETE_JOB = new RowDeletion(TABLE, "0", "WHERE job = ?");

  private static final int MAX_CACHED_ROWS = 1_024;
  private static final int MAX_CACHED_LEASE_BYTES = 512;

  private final Session session;
  private final SequencedMap<Key, ExecutionRow> recent = new LinkedHashMap<>();
  private boolean isWriter;
  private @Nullable Change pending;

  /// The job that was created last, until its first row is stored; otherwise 0.
  private long jobWithoutRows;

  private record Key(long job, long dueMillis) {
    Key(long job, Instant due) {
      this(job, due.toEpochMilli());
    }

    // The generated methods use method handles, which the quick compiler doesn't inline.
    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Key key && job == key.job && dueMillis == key.dueMillis;
    }

    @Override
    public int hashCode() {
      return Long.hashCode(31 * job + dueMillis);
    }
  }

  private record Change(Key key, ExecutionRow stored, ExecutionRow changed) {}

  /// Creates an instance that only reads.
  public ExecutionRows(Session session) {
    this.session = session;
  }

  /// Returns the instance through which `session` must make all changes.
  public static ExecutionRows forWriter(Session session) {
    ExecutionRows rows = new ExecutionRows(session);
    rows.isWriter = true;
    session.writeBuffers().add(TABLE, rows::flush);
    return rows;
  }

  /// Notes that a job is new, which saves the lookup for its first row.
  public void created(long job) {
    jobWithoutRows = job;
  }

  public @Nullable SlotEntry entry(long job, Instant due) {
    return get(job, due).entry();
  }

  public void put(SlotEntry entry) {
    ExecutionRow row = get(entry.job(), entry.due());
    Invariant.check(!row.hasEntry(), "a second entry for an execution", entry);
    replace(row, row.withEntry(entry));
  }

  /// Removes an entry, and returns false if it doesn't exist.
  public boolean remove(SlotEntry entry) {
    // The log has the entry of a webhook call, so its row is deleted without being read.
    if (known(new Key(entry.job(), entry.due())) == null
        && session
                .sql(DELETE_ENTRY)
                .number(entry.slot())
                .instant(entry.at())
                .number(entry.job())
                .instant(entry.due())
                .number(entry.attempt())
                .run()
            > 0) {
      cache(ExecutionRow.empty(entry.job(), entry.due()));
      return true;
    }
    ExecutionRow row = get(entry.job(), entry.due());
    if (row.has(entry)) {
      replace(row, row.withoutEntry());
    }
    return row.has(entry);
  }

  public void removeAll(long job) {
    List<Instant> dues = session.sql(DUES).number(job).all(Row::instant);
    if (!dues.isEmpty()) {
      dues.forEach(due -> recent.remove(new Key(job, due)));
      DELETE_JOB.run(session, job);
    }
  }

  /// Discards the state of a transaction that failed.
  public void forget() {
    pending = null;
    jobWithoutRows = 0;
    recent.clear();
  }

  /// Returns an execution's row, which is empty if none is stored.
  ExecutionRow get(long job, Instant due) {
    ExecutionRow row =
        job == jobWithoutRows ? ExecutionRow.empty(job, due) : known(new Key(job, due));
    if (row == null) {
      row =
          Objects.requireNonNullElseGet(
              session.sql(GET).number(job).instant(due).first(ExecutionRow::read),
              () -> ExecutionRow.empty(job, due));
      cache(row);
    }
    return row;
  }

  /// Runs a query that begins with [#SELECT], and returns a part that each of its rows has.
  <T> List<T> all(SqlStatement query, Function<ExecutionRow, @Nullable T> part) {
    return query.all(result -> {
      ExecutionRow row = ExecutionRow.read(result);
      cache(row);
      return Objects.requireNonNull(part.apply(row));
    });
  }

  void change(long job, Instant due, UnaryOperator<ExecutionRow> change) {
    ExecutionRow row = get(job, due);
    replace(row, change.apply(row));
  }

  private void replace(ExecutionRow row, ExecutionRow changed) {
    Invariant.check(isWriter, "a change by a reader", row.job());
    Key key = new Key(row.job(), row.due());
    if (pending != null && !pending.key.equals(key)) {
      flush();
    }
    pending = new Change(key, pending == null ? row : pending.stored, changed);
    jobWithoutRows = 0;
  }

  private @Nullable ExecutionRow known(Key key) {
    return pending != null && pending.key.equals(key) ? pending.changed : recent.get(key);
  }

  private void cache(ExecutionRow row) {
    Key key = new Key(row.job(), row.due());
    if (!isWriter || row.leaseBytes() > MAX_CACHED_LEASE_BYTES) {
      recent.remove(key);
    } else if (recent.putLast(key, row) == null && recent.size() > MAX_CACHED_ROWS) {
      var _ = recent.pollFirstEntry();
    }
  }

  private void flush() {
    if (!(pending instanceof Change(Key key, ExecutionRow stored, ExecutionRow changed))) {
      return;
    }
    pending = null;
    cache(changed);
    if (!stored.isEmpty()) {
      if (stored.hasLongValue()) {
        session.longValues().release(TABLE, stored.bindKey(session.sql(REFERENCES)));
      }
      SqlStatement statement =
          changed.isEmpty() ? session.sql(DELETE) : changed.bind(session, UPDATE, TABLE);
      int rows = stored.bindKey(statement).run();
      Invariant.check(rows == 1, "a change of an execution that isn't stored", key);
    } else if (changed.hasTicketOrLease()) {
      changed.bind(session, INSERT, TABLE).run();
    } else if (changed.hasEntry()) {
      changed.bind(session, INSERT_ENTRY, ENTRY_ONLY).run();
    }
  }
}
