package io.scheduleddb.storage;

import io.scheduleddb.api.schema.JobSpecCodec;
import io.scheduleddb.api.store.MigrationProgress;
import io.scheduleddb.storage.sqlite.ChecksumScan;
import io.scheduleddb.storage.sqlite.Row;
import io.scheduleddb.storage.sqlite.Schema;
import io.scheduleddb.storage.sqlite.Session;
import io.scheduleddb.storage.table.CheckedTables;
import io.scheduleddb.storage.table.DigestLayout;
import io.scheduleddb.storage.table.IntegrityCheck;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

/// Rewrites a store as release 1.1 would have stored it.
final class OldRows {
  private OldRows() {}

  static void rewrite(Path file) throws IOException {
    Path old = file.resolveSibling("old.db");
    try (Session session = Session.writer(old);
        SqliteJobStore store = StoreSamples.open(file);
        Session source = Session.reader(file)) {
      session.run("PRAGMA synchronous = OFF");
      session.useTransactions();
      new Schema(old, session).migrate(_ -> {}, _ -> {});
      session.enter();
      for (DigestLayout.Table table : DigestLayout.of(Schema.CURRENT).tables()) {
        if (table.isOptional()) {
          continue;
        }
        List<String> columns =
            session
                .sql(
                    "SELECT name FROM pragma_table_info(?) WHERE name NOT IN ('checksum', 'trace')")
                .text(table.name())
                .all(Row::text);
        String insert =
            "REPLACE INTO %s (%s) VALUES (?%s)"
                .formatted(
                    table.name(), String.join(", ", columns), ", ?".repeat(columns.size() - 1));
        source.forEachRow(
            table.query(),
            row -> {
              if (table.name().equals("spec")) {
                long job = ((Number) row[0]).longValue();
                row[1] = row[1] == null ? null : store.write(writer -> writer.fingerprint(job));
                row[6] = JobSpecCodec.bytes(store.reader().job(job).spec());
              }
              session.sql(insert).values(row, 0, columns.size()).run();
            });
      }
      CheckedTables.storedIn(session)
          .forEach(table -> new ChecksumScan(session, table).backfill(new MigrationProgress()));
      IntegrityCheck.backfill(session, new MigrationProgress());
    }
    Files.move(old, file, StandardCopyOption.REPLACE_EXISTING);
  }
}
