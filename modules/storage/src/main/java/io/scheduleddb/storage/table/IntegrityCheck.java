package io.scheduleddb.storage.table;

import io.scheduleddb.storage.sqlite.CheckedTable;
import io.scheduleddb.storage.sqlite.ChecksumScan;
import io.scheduleddb.storage.sqlite.Schema;
import io.scheduleddb.storage.sqlite.Session;
import java.util.List;

/// Verifies a whole database, and adds the checksums that a migration has left to be computed.
public final class IntegrityCheck {
  /// The first schema with row checksums.
  private static final int FIRST_SCHEMA = 23;

  /// A schema script creates this table to request a backfill.
  private static final String PENDING = "checksum_backfill";

  private IntegrityCheck() {}

  /// Verifies the structure of every page, that indexes match their tables, and every row checksum.
  /// Changes nothing; the session must be entered. Throws a `SqliteStorageException` that reports
  /// corruption on the first finding.
  public static void verify(Session session) {
    String verdict = session.ask("PRAGMA integrity_check(1)");
    if (!verdict.equals("ok")) {
      throw session.damaged(verdict.replace("*** in database main ***\n", ""));
    }
    if (Schema.version(session) < FIRST_SCHEMA) {
      return;
    }
    for (CheckedTable table : CheckedTables.ALL) {
      List<ChecksumScan.Scanned> damaged = new ChecksumScan(session, table).damaged(1);
      if (!damaged.isEmpty()) {
        throw session.damaged(damaged.getFirst() + " doesn't match its checksum");
      }
    }
  }

  /// Completes a pending backfill. The session must be entered, and the schema current.
  public static boolean backfill(Session session) {
    boolean pending =
        !session.ask("SELECT 1 FROM sqlite_schema WHERE name = '" + PENDING + "'").isEmpty();
    if (pending) {
      CheckedTables.ALL.stream()
          .filter(CheckedTable::required)
          .forEach(table -> new ChecksumScan(session, table).backfill());
      session.run("DROP TABLE " + PENDING);
    }
    session.commit();
    return pending;
  }
}
