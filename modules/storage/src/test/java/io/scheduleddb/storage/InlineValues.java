package io.scheduleddb.storage;

import io.scheduleddb.storage.sqlite.CheckedTable;
import io.scheduleddb.storage.sqlite.Row;
import io.scheduleddb.storage.sqlite.Schema;
import io.scheduleddb.storage.sqlite.Session;
import io.scheduleddb.storage.table.CheckedTables;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

/// Rewrites a store as release 1.2 would have stored it, with all values in their rows.
final class InlineValues {
  private static final String TABLES = "SELECT name FROM main.sqlite_schema WHERE type = 'table'";
  private static final String COLUMNS = "SELECT name FROM pragma_table_info(?, 'main')";

  private InlineValues() {}

  static void rewrite(Path file) throws IOException {
    Path old = file.resolveSibling("old.db");
    try (Session session = Session.writer(old)) {
      session.run("PRAGMA synchronous = OFF; PRAGMA auto_vacuum = INCREMENTAL");
      session.useTransactions();
      new Schema(old, session).migrate(_ -> {}, _ -> {});
      session.enter();
      session.run("DROP TABLE checksum_backfill");
      for (int version = Schema.LAST_WITH_OLD_ROWS; version < Schema.LAST_WITHOUT_LONG_VALUES; ) {
        session.run(script(++version) + "PRAGMA user_version = " + version);
      }
      session.run("ATTACH '" + file + "' AS source");
      session.sql(TABLES).all(Row::text).forEach(table -> copy(session, table));
      session.commit();
    }
    Files.move(old, file, StandardCopyOption.REPLACE_EXISTING);
  }

  private static void copy(Session session, String table) {
    List<String> columns = session.sql(COLUMNS).text(table).all(Row::text);
    String values = String.join(", ", columns);
    String names = values;
    for (CheckedTable checked : CheckedTables.ALL) {
      if (checked.name().equals(table) && !checked.longColumns().isEmpty()) {
        values = String.join(", ", columns.stream().map(checked::value).toList());
      }
    }
    session.run(
        "REPLACE INTO main.%1$s (%2$s) SELECT %3$s FROM source.%1$s"
            .formatted(table, names, values));
  }

  private static String script(int version) throws IOException {
    String name = "/META-INF/scheduled-db/schema-0" + version + ".sql";
    try (InputStream script = Schema.class.getResourceAsStream(name)) {
      return new String(script.readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}
