package io.scheduleddb.storage.sqlite;

import io.scheduleddb.api.store.MigrationProgress;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/// Reads all rows of a [CheckedTable], to verify their checksums or to compute missing ones. The
/// session must be entered.
public final class ChecksumScan {
  /// The limits for one transaction that fills in checksums. They bound the use of the heap and the
  /// size of the write-ahead log.
  private static final int PAGE_ROWS = 10_000;

  private static final long PAGE_BYTES = 8 << 20;

  private final Session session;
  private final CheckedTable table;
  private final int keyWidth;
  private final int[] keyColumns;
  private final String select;
  private final String keyParameters;

  /// A row as it is stored.
  ///
  /// @param key the values of its primary key
  /// @param computed the checksum of its values
  /// @param stored its `checksum` column
  public record Scanned(
      CheckedTable table,
      List<@Nullable Object> key,
      long computed,
      @Nullable Long stored,
      long bytes) {
    /// Returns whether the stored checksum was computed for these values.
    public boolean wasWrittenAs(@Nullable Object[] values) {
      return table.accepts(table.checksum(values), stored);
    }

    boolean isDamaged() {
      return !table.accepts(computed, stored);
    }

    @Override
    public String toString() {
      return "row " + key + " of table " + table.name();
    }
  }

  public ChecksumScan(Session session, CheckedTable table) {
    this.session = session;
    this.table = table;
    keyWidth = CheckedTable.names(table.key()).size();
    keyColumns =
        CheckedTable.names(table.key()).stream().mapToInt(table.covered()::indexOf).toArray();
    keyParameters = "(" + String.join(", ", Collections.nCopies(keyWidth, "?")) + ")";
    select = "SELECT " + table.wholeSelectList() + " FROM " + table.name();
  }

  /// Returns up to `limit` rows that don't match their checksums.
  public List<Scanned> damaged(int limit) {
    return damaged(limit, (row, _) -> row);
  }

  /// Like [#damaged(int)], but passes each damaged row, and the values that its checksum covers, to
  /// `mapping` and returns the results.
  public <T> List<T> damaged(int limit, BiFunction<Scanned, @Nullable Object[], T> mapping) {
    List<T> found = new ArrayList<>();
    session
        .sql(select + " NOT INDEXED")
        .each(row -> {
          @Nullable Object[] values = row.values(table.width());
          Scanned scanned = read(row, values);
          if (scanned.isDamaged()) {
            found.add(mapping.apply(scanned, values));
          }
          return found.size() < limit;
        });
    return found;
  }

  /// Verifies one row. `values` begins with the covered columns, and the next column of `row` is
  /// the checksum.
  void verify(Row row, @Nullable Object[] values) {
    Scanned scanned = read(row, values);
    if (scanned.isDamaged()) {
      throw session.damaged(scanned + " doesn't match its checksum");
    }
  }

  /// Computes the checksum of every row that has none. Commits after each page, so an interrupted
  /// backfill resumes at the next start.
  public void backfill(MigrationProgress progress) {
    progress.step(
        "checksums of " + table.name(),
        Long.parseLong(session.ask("SELECT count(*) FROM " + table.name())));
    for (List<Scanned> page = page(null); !page.isEmpty(); page = page(page.getLast())) {
      page.stream().filter(row -> row.stored == null).forEach(this::accept);
      session.commit();
      session.checkpoint();
      progress.advance(page.size());
    }
  }

  private List<Scanned> page(@Nullable Scanned after) {
    String order = " ORDER BY " + table.key() + " LIMIT " + PAGE_ROWS;
    SqlStatement query =
        after == null
            ? session.sql(select + order)
            : bindKey(session.sql(select + where(">") + order), after);
    List<Scanned> page = new ArrayList<>();
    long[] bytes = {0};
    query.each(row -> {
      page.add(read(row, row.values(table.width())));
      bytes[0] += page.getLast().bytes;
      return bytes[0] < PAGE_BYTES;
    });
    return page;
  }

  /// Makes the row valid by storing the checksum of its current values.
  public void accept(Scanned row) {
    String update = "UPDATE " + table.name() + " SET checksum = ?" + where("=");
    bindKey(session.sql(update).number(row.computed), row).run();
  }

  /// Deletes the row.
  public void delete(Scanned row) {
    bindKey(session.sql("DELETE FROM " + table.name() + where("=")), row).run();
  }

  /// Deletes the row from the table `copy`, which is a copy of the row's table. The stored checksum
  /// must match too, because an intact row in the copy may have the same key.
  public void deleteFrom(String copy, Scanned row) {
    String delete = "DELETE FROM " + copy + where("=") + " AND checksum IS ?";
    SqlStatement statement = bindKey(session.sql(delete), row);
    statement.bind(row.stored);
    statement.run();
  }

  private String where(String comparison) {
    return " WHERE (" + table.key() + ") " + comparison + " " + keyParameters;
  }

  private static SqlStatement bindKey(SqlStatement statement, Scanned row) {
    row.key.forEach(statement::bind);
    return statement;
  }

  private Scanned read(Row row, @Nullable Object[] values) {
    @Nullable Object[] key = new Object[keyWidth];
    for (int i = 0; i < keyWidth; i++) {
      key[i] = values[keyColumns[i]];
    }
    long bytes = 0;
    for (Object value : values) {
      bytes += value instanceof byte[] blob ? blob.length : Long.BYTES;
      bytes += value instanceof String text ? text.length() : 0;
    }
    return new Scanned(
        table, Arrays.asList(key), table.checksum(values), row.numberOrNull(), bytes);
  }
}
