package io.scheduleddb.storage.table;

import io.scheduleddb.api.store.MigrationProgress;
import io.scheduleddb.storage.sqlite.CheckedTable;
import io.scheduleddb.storage.sqlite.PageUsage;
import io.scheduleddb.storage.sqlite.Row;
import io.scheduleddb.storage.sqlite.RowDeletion;
import io.scheduleddb.storage.sqlite.Session;
import io.scheduleddb.storage.sqlite.SqlStatement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Moves the long values of schema 32 from their rows to [LongValues].
///
/// A long value that stays in its row is still valid, so a batch that would take more pages than it
/// frees is rolled back. The database therefore never grows, and the migration needs room only for
/// the write-ahead log of one batch. Rows keep their checksums, so damage stays detectable.
///
/// Each batch stores its last key in `long_value_migration`, and that table is dropped at the end.
public final class LongValueMigration {
  /// Shared values are found in this order; see [SharedOutput].
  private static final List<CheckedTable> TABLES =
      List.of(
          CheckedTables.EXECUTION_INPUT,
          CheckedTables.ATTEMPT,
          CheckedTables.HISTORY,
          CheckedTables.OUTCOME_SIGNAL,
          CheckedTables.SLOT_ENTRY,
          CheckedTables.PAST_SPEC,
          CheckedTables.SPEC);

  private static final int MAX_SCANNED_ROWS = 50_000;
  private static final int MAX_MOVED_ROWS = 256;
  private static final long MAX_MOVED_BYTES = 1 << 20;
  private static final int MAX_KEY_COLUMNS = 4;

  private static final String LAST_KEY =
      "SELECT key1, key2, key3, key4 FROM long_value_migration WHERE name = ?";
  private static final String SAVE = "REPLACE INTO long_value_migration VALUES (?, ?, ?, ?, ?)";

  private final Session session;
  private final CheckedTable table;
  private final int keyWidth;
  private final String read;
  private final RowDeletion delete;
  private final String insert;

  /// The keys of the rows to move, out of `scanned` consecutive ones.
  private static final class Batch {
    final List<@Nullable Object[]> keys = new ArrayList<>();
    @Nullable Object[] lastKey = {};
    int scanned;
    long bytes;
  }

  private LongValueMigration(Session session, CheckedTable table) {
    this.session = session;
    this.table = table;
    keyWidth = table.key().split(",", -1).length;
    read = "SELECT " + table.wholeSelectList() + " FROM " + table.name() + where("=");
    delete = new RowDeletion(table, "0", where("="));
    insert = "INSERT " + table.into();
  }

  public static boolean isPending(Session session) {
    return !session
        .ask("SELECT 1 FROM sqlite_schema WHERE name = 'long_value_migration'")
        .isEmpty();
  }

  /// Completes a pending migration. The session must be entered.
  public static void run(Session session, MigrationProgress progress) {
    if (isPending(session)) {
      TABLES.forEach(table -> new LongValueMigration(session, table).moveAll(progress));
      session.run("DROP TABLE long_value_migration");
    }
    session.commit();
  }

  private void moveAll(MigrationProgress progress) {
    var after = session.sql(LAST_KEY).text(table.name()).first(row -> row.storedValues(keyWidth));
    progress.step("long values of " + table.name(), countAfter(after));
    for (Batch batch = scan(after); batch.scanned > 0; batch = scan(batch.lastKey)) {
      long usedBytes = PageUsage.of(session).usedBytes();
      move(batch.keys);
      if (PageUsage.of(session).usedBytes() > usedBytes) {
        session.rollback();
      }
      session
          .sql(SAVE)
          .text(table.name())
          .values(Arrays.copyOf(batch.lastKey, MAX_KEY_COLUMNS), 0, MAX_KEY_COLUMNS)
          .run();
      session.commit();
      // No other checkpoint runs until the store is open.
      session.checkpoint();
      progress.advance(batch.scanned);
    }
  }

  private long countAfter(@Nullable Object @Nullable [] key) {
    return select("count(*)", key, "").all(Row::number).getFirst();
  }

  private Batch scan(@Nullable Object @Nullable [] after) {
    String misplacedBytes =
        table.longColumns().stream()
            .map(column ->
                "iif(%s, octet_length(%s), 0)".formatted(column.isMisplaced(), column.name()))
            .collect(Collectors.joining(" + "));
    Batch batch = new Batch();
    select(misplacedBytes + ", " + table.key(), after, " ORDER BY " + table.key())
        .each(row -> {
          long bytes = row.number();
          batch.lastKey = row.values(keyWidth);
          batch.bytes += bytes;
          if (bytes > 0) {
            batch.keys.add(batch.lastKey);
          }
          return ++batch.scanned < MAX_SCANNED_ROWS
              && batch.keys.size() < MAX_MOVED_ROWS
              && batch.bytes < MAX_MOVED_BYTES;
        });
    return batch;
  }

  private SqlStatement select(String columns, @Nullable Object @Nullable [] after, String order) {
    String query = "SELECT " + columns + " FROM " + table.name();
    return after == null
        ? session.sql(query + order)
        : session.sql(query + where(">") + order).values(after, 0, keyWidth);
  }

  /// Deletes the rows and inserts them again, because an update would leave their pages nearly
  /// empty.
  private void move(List<@Nullable Object[]> keys) {
    for (@Nullable Object[] row : keys.stream().map(this::take).toList()) {
      @Nullable Object[] stored =
          session.longValues().store(table, row, SharedOutput.of(session, table, row));
      session.sql(insert).values(stored, 0, stored.length).run();
    }
  }

  /// Deletes a row, and returns its values followed by its checksum.
  private @Nullable Object[] take(@Nullable Object[] key) {
    var row =
        session.sql(read).values(key, 0, keyWidth).first(found -> found.values(table.width() + 1));
    if (row == null) {
      throw session.damaged("the rows of table " + table.name() + " are out of order");
    }
    delete.run(session, key);
    return row;
  }

  private String where(String comparison) {
    return " WHERE (" + table.key() + ") " + comparison + " (?" + ", ?".repeat(keyWidth - 1) + ")";
  }
}
