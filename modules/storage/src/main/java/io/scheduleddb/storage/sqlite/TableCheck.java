package io.scheduleddb.storage.sqlite;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Verifies the row checksums and the indexes of one table, in linear time.
///
/// `PRAGMA integrity_check` looks up each row in each index. Once the store exceeds the page cache,
/// most of these lookups read from the disk. This class instead reads the table once and each index
/// once, both in their stored order. An index is intact if its entries are sorted, and if the sum
/// of their hashes equals the sum for the entries that the table's rows require.
public final class TableCheck {
  private static final int MIN_SKIPPED_COLUMNS = 8;

  private final Session session;
  private final String table;
  private final @Nullable CheckedTable checked;
  private final @Nullable ChecksumScan checksums;
  private final List<String> columns;
  private final String source;

  /// The number of leading columns that are read for every row. The others are often all NULL, and
  /// SQLite tests that faster than they can be read.
  private final int alwaysRead;

  private final List<Expected> indexes = new ArrayList<>();

  /// What the rows that have been read require of an index.
  private static final class Expected {
    final StoredIndex index;
    final int[] positions;
    long sum;

    Expected(StoredIndex index, List<String> columns) {
      this.index = index;
      positions = index.columns().stream().mapToInt(columns::indexOf).toArray();
    }
  }

  /// The last entry that was read from the current index.
  private @Nullable Object @Nullable [] previous;

  /// @param checked the table's checksums, or null if it has none
  public TableCheck(Session session, String table, @Nullable CheckedTable checked) {
    this.session = session;
    this.table = table;
    this.checked = checked;
    checksums = checked == null ? null : new ChecksumScan(session, checked);
    List<StoredIndex> all = StoredIndex.of(session, table);
    // SQLite ignores NOT INDEXED for a WITHOUT ROWID table, and might read a covering index.
    source =
        all.stream()
            .filter(StoredIndex::isTable)
            .map(primaryKey -> "INDEXED BY " + primaryKey.name())
            .findFirst()
            .orElse("NOT INDEXED");
    List<StoredIndex> stored = all.stream().filter(index -> !index.isTable()).toList();
    Set<String> needed = new LinkedHashSet<>(checked == null ? List.of() : checked.covered());
    stored.forEach(index -> needed.addAll(index.columns()));
    columns = List.copyOf(needed);
    alwaysRead =
        checked != null && checked.searchColumns().size() >= MIN_SKIPPED_COLUMNS
            ? checked.columns().size()
            : columns.size();
    stored.forEach(index -> indexes.add(new Expected(index, columns)));
  }

  /// Throws a `SqliteStorageException` that reports corruption at the first problem. The session
  /// must be entered.
  public void verify() {
    if (!columns.isEmpty()) {
      session.sql(tableScan()).each(this::readRow);
      indexes.forEach(this::verifyIndex);
    }
  }

  private String tableScan() {
    List<String> selected = new ArrayList<>(columns);
    if (checked != null) {
      selected.replaceAll(checked::value);
    }
    if (alwaysRead < columns.size()) {
      selected.addFirst(
          "coalesce("
              + String.join(", ", columns.subList(alwaysRead, columns.size()))
              + ") IS NULL");
    }
    if (checksums != null) {
      selected.add("checksum");
    }
    for (Expected each : indexes) {
      if (each.index.condition() != null) {
        selected.add("(" + each.index.condition() + ") IS TRUE");
      }
    }
    return "SELECT %s FROM %s %s".formatted(String.join(", ", selected), table, source);
  }

  private boolean readRow(Row row) {
    int count = alwaysRead < columns.size() && row.flag() ? alwaysRead : columns.size();
    @Nullable Object[] values = Arrays.copyOf(row.values(count), columns.size());
    row.skip(columns.size() - count);
    if (checksums != null) {
      checksums.verify(row, values);
    }
    for (Expected each : indexes) {
      if (each.index.condition() == null || row.flag()) {
        each.sum += IndexEntries.hash(values, each.positions);
      }
    }
    return true;
  }

  private void verifyIndex(Expected expected) {
    String index = "index " + expected.index.name();
    int[] positions = IntStream.range(0, expected.positions.length).toArray();
    previous = null;
    session
        .sql(expected.index.scan(table))
        .each(row -> {
          @Nullable Object[] entry = row.storedValues(positions.length);
          if (previous != null && !IndexEntries.precedes(previous, entry)) {
            throw session.damaged("the entries of " + index + " are out of order");
          }
          previous = entry;
          expected.sum -= IndexEntries.hash(entry, positions);
          return true;
        });
    if (expected.sum != 0) {
      throw session.damaged(index + " doesn't match table " + table);
    }
  }
}
