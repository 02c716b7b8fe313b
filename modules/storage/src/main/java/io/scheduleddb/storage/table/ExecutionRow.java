package io.scheduleddb.storage.table;

import static java.util.Objects.requireNonNull;

import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.delivery.SlotEntry.Cause;
import io.scheduleddb.api.delivery.SlotEntry.Origin;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.storage.sqlite.CheckedTable;
import io.scheduleddb.storage.sqlite.LongValues;
import io.scheduleddb.storage.sqlite.Row;
import io.scheduleddb.storage.sqlite.Session;
import io.scheduleddb.storage.sqlite.SqlStatement;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// The row of an open execution in `slot_entry`: its slot entry, its queue ticket and its latest
/// lease. Each part is optional. The immutable row holds the stored values, so a cached row can't
/// differ from one that is read.
public final class ExecutionRow {
  /// The `slot` and `at` of a row without an entry. A pause can withdraw an execution whose ended
  /// lease carries a checkpoint.
  private static final long NO_ENTRY = -1;

  private static final int KEY_COLUMNS = 4;
  static final int TICKET = CheckedTables.SLOT_ENTRY.columns().size();
  static final int LEVEL = CheckedTables.SLOT_ENTRY.covered().indexOf("level");
  static final int LEASE = CheckedTables.SLOT_ENTRY.covered().indexOf("lease");
  static final int WIDTH = CheckedTables.SLOT_ENTRY.width();

  private final @Nullable Object[] values;

  /// The lease that was just stored, which saves decoding it for its report; otherwise null.
  private final @Nullable StoredLease newLease;

  private ExecutionRow(@Nullable Object[] values) {
    this(values, null);
  }

  private ExecutionRow(@Nullable Object[] values, @Nullable StoredLease newLease) {
    this.values = values;
    this.newLease = newLease;
  }

  static ExecutionRow empty(long job, Instant due) {
    return new ExecutionRow(new Object[WIDTH])
        .with(0, NO_ENTRY, NO_ENTRY, job, due.toEpochMilli(), 0L, 0L, null, 0L, null);
  }

  static ExecutionRow read(Row row) {
    return new ExecutionRow(row.verifiedRow(CheckedTables.SLOT_ENTRY));
  }

  /// Reads only the columns of an entry, which must exist.
  public static SlotEntry readEntry(Row row) {
    return requireNonNull(new ExecutionRow(row.verifiedColumns(CheckedTables.SLOT_ENTRY)).entry());
  }

  long job() {
    return number(2);
  }

  Instant due() {
    return instant(3);
  }

  boolean hasEntry() {
    return number(1) != NO_ENTRY;
  }

  boolean hasTicketOrLease() {
    return values[TICKET] != null || values[LEASE] != null;
  }

  boolean isEmpty() {
    return !hasEntry() && !hasTicketOrLease();
  }

  int leaseBytes() {
    return values[LEASE] instanceof byte[] body ? body.length : 0;
  }

  /// Returns whether the row has this entry, whatever its cause.
  boolean has(SlotEntry entry) {
    return number(0) == entry.slot()
        && number(1) == entry.at().toEpochMilli()
        && number(4) == entry.attempt();
  }

  @Nullable SlotEntry entry() {
    return hasEntry() ? new SlotEntry(number(0), instant(1), job(), due(), code(4), cause()) : null;
  }

  private Cause cause() {
    Origin origin = EnumCodes.ORIGIN.word(code(5));
    Overlap overlap = values[6] == null ? null : EnumCodes.OVERLAP.word(code(6));
    return origin == Origin.SCHEDULED && overlap == null
        ? Cause.SCHEDULE
        : new Cause(origin, overlap, code(7), (String) values[8]);
  }

  @Nullable QueueTicket ticket() {
    if (!(values[TICKET] instanceof String queue)) {
      return null;
    }
    Instant deadline = values[TICKET + 9] == null ? null : instant(TICKET + 9);
    return new QueueTicket(
            job(),
            due(),
            new QueuePlacement(
                queue.isEmpty() ? null : queue, code(TICKET + 2), (String) values[TICKET + 1]),
            instant(TICKET + 3),
            instant(TICKET + 4),
            EnumCodes.STAGE.word(code(TICKET + 5)),
            number(TICKET + 6) != 0,
            values[TICKET + 8] instanceof String handler
                ? new QueueTicket.Work(handler, deadline)
                : null)
        .ranked(code(LEVEL), number(TICKET + 7));
  }

  @Nullable StoredLease lease() {
    return newLease == null && values[LEASE] instanceof byte[] body
        ? LeaseCodec.read(job(), due(), body)
        : newLease;
  }

  ExecutionRow withEntry(SlotEntry entry) {
    Cause cause = entry.cause();
    return with(
        0,
        entry.slot(),
        entry.at().toEpochMilli(),
        values[2],
        values[3],
        (long) entry.attempt(),
        (long) EnumCodes.ORIGIN.of(cause.origin()),
        cause.overlap() == null ? null : (long) EnumCodes.OVERLAP.of(cause.overlap()),
        (long) cause.before(),
        cause.reason());
  }

  ExecutionRow withTicket(QueueTicket ticket) {
    Instant deadline = ticket.deadline();
    return with(
        TICKET,
        ticket.placement().name(),
        ticket.placement().key(),
        (long) ticket.placement().priority(),
        ticket.since().toEpochMilli(),
        ticket.asked().toEpochMilli(),
        (long) EnumCodes.STAGE.of(ticket.stage()),
        ticket.tried() ? 1L : 0L,
        ticket.rank(),
        ticket.work() == null ? null : ticket.work().handler(),
        deadline == null ? null : deadline.toEpochMilli(),
        (long) ticket.level());
  }

  /// `lease_kind` is 0 for a callback and 1 for a worker, plus 2 once the lease has ended. It is 4
  /// after a suspension.
  ExecutionRow withLease(StoredLease lease) {
    boolean isOpen = lease.phase().isOpen();
    ExecutionRow row =
        with(
            LEASE,
            LeaseCodec.write(lease),
            lease.holder().queue(),
            lease.holder().requestId(),
            lease.isSuspended() ? 4L : (lease.isOfWorker() ? 1L : 0L) + (isOpen ? 0 : 2),
            isOpen ? lease.timing().expiresAt().toEpochMilli() : null);
    return lease.due().equals(due()) ? new ExecutionRow(row.values, lease) : row;
  }

  ExecutionRow withoutEntry() {
    return with(0, NO_ENTRY, NO_ENTRY, values[2], values[3], 0L, 0L, null, 0L, null);
  }

  ExecutionRow withoutTicket() {
    return with(TICKET, new Object[LEASE - TICKET]);
  }

  ExecutionRow withoutLease() {
    return with(LEASE, new Object[WIDTH - LEASE]);
  }

  ExecutionRow with(int firstColumn, @Nullable Object... part) {
    @Nullable Object[] changed = values.clone();
    System.arraycopy(part, 0, changed, firstColumn, part.length);
    return new ExecutionRow(changed, firstColumn == LEASE ? null : newLease);
  }

  boolean hasLongValue() {
    return CheckedTables.SLOT_ENTRY.hasLongValue(values);
  }

  SqlStatement bindKey(SqlStatement statement) {
    return statement.values(values, 0, KEY_COLUMNS);
  }

  /// Stores the long values, and returns the statement with the columns of `table` and the checksum
  /// bound.
  SqlStatement bind(Session session, String sql, CheckedTable table) {
    @Nullable Object[] stored = session.longValues().store(table, values, LongValues.UNSHARED);
    return session.sql(sql).values(stored, 0, table.width()).number(table.checksum(values));
  }

  private long number(int column) {
    return (Long) requireNonNull(values[column]);
  }

  private int code(int column) {
    return (int) number(column);
  }

  private Instant instant(int column) {
    return Instant.ofEpochMilli(number(column));
  }
}
