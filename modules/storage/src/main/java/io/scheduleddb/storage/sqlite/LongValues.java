package io.scheduleddb.storage.sqlite;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Stores the long values of [LongColumn]s in the table `long_value`, in parts that fill its pages.
///
/// In its own row, a value wastes up to a page: a `WITHOUT ROWID` row of more than 1,002 bytes gets
/// an overflow page to itself, and a page has room for only one row of more than 2 KB. Here, a
/// value is split into small parts, and a last part that fills whole overflow pages.
///
/// Each value gets a range of addresses, and the key of a part is the address of its first byte. A
/// reference is the address at which its value ends, so it also gives the start and the size. A
/// reference with the same start and a smaller size stands for a prefix. Each part counts the
/// references that include it, and is deleted with the last one.
///
/// Addresses differ between replicas. Checksums, digests and usage cover only the values.
public final class LongValues {
  /// For a row that shares no value with other rows.
  public static final Supplier<List<Long>> UNSHARED = List::of;

  private static final int PART_BYTES = 512;

  /// This much of a value is always in small parts, so a prefix never retains a large one.
  private static final int MAX_PREFIX_BYTES = 2 * PART_BYTES;

  /// SQLite keeps at least 489 bytes of a row in its leaf, and the rest in overflow pages.
  private static final int LEAF_BYTES = 500;

  private static final int OVERFLOW_PAGE_BYTES = 4_092;

  /// The distance between values. With the factor 3, a flipped bit can't turn a reference into that
  /// of another value, which would then be deleted with the damaged row.
  private static final long STRIDE = 3L << LongColumn.SIZE_BITS;

  private static final String LAST = "SELECT coalesce(max(address), 0) FROM long_value";
  private static final String INSERT = "INSERT INTO long_value VALUES (?, 1, ?)";
  private static final String EQUALS = "SELECT 1 WHERE " + LongColumn.blob("?1") + " = ?2";
  private static final String PARTS = " WHERE " + LongColumn.isPartOf("?1");
  private static final String SHARE = "UPDATE long_value SET uses = uses + 1" + PARTS;
  private static final String DELETE = "DELETE FROM long_value" + PARTS + " AND uses = 1";
  private static final String UNSHARE = "UPDATE long_value SET uses = uses - 1" + PARTS;

  private final Session session;
  private boolean isAbsent;

  LongValues(Session session) {
    this.session = session;
  }

  /// Runs a statement that ends with [CheckedTable#into], and returns whether it added the row.
  ///
  /// @param similar supplies references whose values the row may share
  public boolean insert(
      String sql, CheckedTable table, @Nullable Object[] row, Supplier<List<Long>> similar) {
    @Nullable Object[] stored = store(table, row, similar);
    if (session.sql(sql).values(stored, 0, table.width()).number(table.checksum(row)).run() > 0) {
      return true;
    }
    for (LongColumn column : table.longColumns()) {
      if (stored[column.position()] instanceof Long reference) {
        release(List.of(reference));
      }
    }
    return false;
  }

  /// Stores the long values of a row, and returns the row with references in their place.
  public @Nullable Object[] store(
      CheckedTable table, @Nullable Object[] row, Supplier<List<Long>> similar) {
    if (isAbsent || !table.hasLongValue(row)) {
      return row;
    }
    @Nullable Object[] stored = row.clone();
    List<Long> candidates = similar.get();
    for (LongColumn column : table.longColumns()) {
      byte[] value = column.longValueIn(row);
      if (value != null) {
        stored[column.position()] = share(value, candidates);
      }
    }
    return stored;
  }

  private long share(byte[] value, List<Long> candidates) {
    for (long candidate : candidates) {
      long size = candidate & LongColumn.MAX_BYTES;
      long reference = candidate - size + value.length;
      if ((size == value.length || (size > value.length && value.length <= MAX_PREFIX_BYTES))
          && session.sql(EQUALS).number(reference).bytes(value).first(Row::number) != null) {
        session.sql(SHARE).number(reference).run();
        return reference;
      }
    }
    return append(value);
  }

  private long append(byte[] value) {
    long last = Objects.requireNonNull(session.sql(LAST).first(Row::number));
    long start = (last / STRIDE + 1) * STRIDE;
    int pages = (value.length - MAX_PREFIX_BYTES - LEAF_BYTES) / OVERFLOW_PAGE_BYTES;
    int small = pages > 0 ? value.length - LEAF_BYTES - pages * OVERFLOW_PAGE_BYTES : value.length;
    for (int from = 0, to; from < value.length; from = to) {
      to = from < small ? Math.min(from + PART_BYTES, small) : value.length;
      session.sql(INSERT).number(start + from).bytes(Arrays.copyOfRange(value, from, to)).run();
    }
    return start + value.length;
  }

  /// Runs a query for the [CheckedTable#references] of rows that are about to be deleted or
  /// overwritten, and releases them.
  ///
  /// @return the first column of each row
  public List<Long> release(CheckedTable table, SqlStatement statement) {
    List<Long> references = new ArrayList<>();
    List<Long> numbers =
        statement.all(row -> {
          long number = row.number();
          references.addAll(row.references(table));
          return number;
        });
    release(references);
    return numbers;
  }

  /// Releases the references of a row that is being deleted or overwritten.
  public void release(List<Long> references) {
    for (long reference : references) {
      session.sql(DELETE).number(reference).run();
      session.sql(UNSHARE).number(reference).run();
    }
  }

  /// Runs current code on a database whose schema may predate `long_value`. All values then stay in
  /// their rows, and an empty temporary table lets the queries compile.
  public void onAnySchema(Runnable work) {
    if (Schema.hasLongValues(session)) {
      work.run();
      return;
    }
    session.run("CREATE TEMP TABLE long_value (address INTEGER, part BLOB)");
    isAbsent = true;
    work.run();
    isAbsent = false;
    session.run("DROP TABLE temp.long_value");
  }
}
