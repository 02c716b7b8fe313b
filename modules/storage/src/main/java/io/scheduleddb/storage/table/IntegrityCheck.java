package io.scheduleddb.storage.table;

import io.scheduleddb.api.store.MigrationProgress;
import io.scheduleddb.storage.sqlite.CheckedTable;
import io.scheduleddb.storage.sqlite.ChecksumScan;
import io.scheduleddb.storage.sqlite.LongValueCounts;
import io.scheduleddb.storage.sqlite.Row;
import io.scheduleddb.storage.sqlite.Schema;
import io.scheduleddb.storage.sqlite.Session;
import io.scheduleddb.storage.sqlite.TableCheck;
import java.util.ArrayList;
import java.util.List;

/// Verifies a whole database. Also backfills row checksums after a migration has added them to the
/// schema.
public final class IntegrityCheck {
  /// A schema script creates this table to request a backfill.
  private static final String PENDING = "checksum_backfill";

  private static final String TABLES = "SELECT name FROM sqlite_schema WHERE type = 'table'";

  private IntegrityCheck() {}

  /// Verifies the structure of every page and the checksum of every row, and checks that the
  /// indexes match their tables. Changes nothing; the session must be entered. At the first
  /// problem, throws a `SqliteStorageException` that reports corruption.
  public static void verify(Session session) {
    verifyPages(session);
    List<CheckedTable> checked = CheckedTables.storedIn(session);
    List<String> others = new ArrayList<>(session.sql(TABLES).all(Row::text));
    for (CheckedTable table : checked) {
      others.remove(table.name());
      new TableCheck(session, table.name(), table).verify();
    }
    others.forEach(table -> new TableCheck(session, table, null).verify());
    if (Schema.hasLongValues(session)) {
      new LongValueCounts(session, checked).verify();
    }
  }

  /// Like [#verify], but only for the structure of the pages, which takes a fraction of the time.
  public static void verifyPages(Session session) {
    String verdict = session.ask("PRAGMA quick_check(1)");
    if (!verdict.equals("ok")) {
      throw session.damaged(verdict.replace("*** in database main ***\n", ""));
    }
  }

  public static boolean isBackfillPending(Session session) {
    return !session.ask("SELECT 1 FROM sqlite_schema WHERE name = '" + PENDING + "'").isEmpty();
  }

  /// Completes a pending backfill. The session must be entered.
  public static boolean backfill(Session session, MigrationProgress progress) {
    boolean pending = isBackfillPending(session);
    if (pending) {
      CheckedTables.storedIn(session).stream()
          .filter(CheckedTable::required)
          .forEach(table -> new ChecksumScan(session, table).backfill(progress));
      session.run("DROP TABLE " + PENDING);
    }
    session.commit();
    return pending;
  }
}
