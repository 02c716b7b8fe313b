package io.scheduleddb.storage;

import io.scheduleddb.api.schedule.Exclusions;
import io.scheduleddb.storage.sqlite.CheckedTable;
import io.scheduleddb.storage.sqlite.ChecksumScan;
import io.scheduleddb.storage.sqlite.ChecksumScan.Scanned;
import io.scheduleddb.storage.sqlite.Row;
import io.scheduleddb.storage.sqlite.Session;
import io.scheduleddb.storage.table.CheckedTables;
import io.scheduleddb.storage.table.IntegrityCheck;
import io.scheduleddb.storage.table.UsageMigration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// Removes damaged rows from the store of a stopped node that has no other copy. It runs at an
/// operator's request and lists its changes. Everything happens in one transaction, which commits
/// only if the store then passes a full check.
public final class StoreRepair {
  /// A table with more damaged rows fails the final check.
  private static final int MAX_ROWS_PER_TABLE = 10_000;

  /// The tables in which a job needs its rows to run, each with the position of the job number in
  /// its key.
  private static final Map<CheckedTable, Integer> JOB_NUMBER_IN_KEY =
      Map.of(
          CheckedTables.JOB, 0,
          CheckedTables.SPEC, 0,
          CheckedTables.TURN, 0,
          CheckedTables.SLOT_ENTRY, 2);

  /// Tables whose rows other jobs depend on. They are kept for the operator to correct.
  private static final List<CheckedTable> KEPT =
      List.of(CheckedTables.CALENDAR, CheckedTables.NAMESPACE);

  private static final List<String> TABLES_BY_JOB =
      List.of("job_label", "slot_entry", "turn", "job_calendar", "job_behind");

  private static final String HALF_JOBS =
      """
      SELECT number FROM job WHERE number NOT IN (SELECT number FROM spec)
      UNION ALL SELECT number FROM spec WHERE number NOT IN (SELECT number FROM job)\
      """;

  private static final String RECOUNT =
      """
      DELETE FROM status_count;
      INSERT INTO status_count SELECT number >> 40, status, count(*) FROM job GROUP BY 1, 2\
      """;

  private final Session session;
  private final List<String> changes = new ArrayList<>();

  private StoreRepair(Session session) {
    this.session = session;
  }

  /// Repairs the store and returns the changes, one line each. Throws a `StorageException` and
  /// changes nothing if the damage goes beyond single rows and indexes.
  public static List<String> discardDamaged(StorageOptions options) {
    try (Session session = new SessionFactory(options).writer()) {
      StoreRepair repair = new StoreRepair(session);
      List<String> changes = session.use(_ -> repair.run());
      UsageMigration.run(session);
      session.enter();
      IntegrityCheck.verify(session);
      session.commit();
      session.emptyLog();
      return changes;
    }
  }

  private List<String> run() {
    List<CheckedTable> damaged =
        CheckedTables.ALL.stream()
            .filter(table -> !new ChecksumScan(session, table).damaged(1).isEmpty())
            .toList();
    if (damaged.contains(CheckedTables.META)) {
      throw session.damaged("its log position doesn't match its checksum");
    }
    damaged.stream().filter(table -> !table.equals(CheckedTables.SPEC)).forEach(this::rewrite);
    session.run("REINDEX");
    for (CheckedTable table : damaged) {
      ChecksumScan scan = new ChecksumScan(session, table);
      scan.damaged(MAX_ROWS_PER_TABLE).forEach(row -> repair(scan, row));
    }
    session.sql(HALF_JOBS).all(Row::number).forEach(this::deleteJob);
    session.run(RECOUNT);
    return changes;
  }

  /// Rebuilds a table in key order, because a row with a damaged key is out of order and can't be
  /// looked up.
  private void rewrite(CheckedTable table) {
    session.run(
        """
        CREATE TABLE salvaged AS SELECT * FROM %1$s NOT INDEXED;
        DELETE FROM %1$s;
        INSERT OR IGNORE INTO %1$s SELECT * FROM salvaged WHERE true;
        DROP TABLE salvaged\
        """
            .formatted(table.name()));
  }

  private void repair(ChecksumScan scan, Scanned row) {
    Integer position = JOB_NUMBER_IN_KEY.get(row.table());
    if (position != null && row.key().get(position) instanceof Long job) {
      deleteJob(job);
    } else if (KEPT.contains(row.table())) {
      requireReadable(row);
      scan.accept(row);
      changes.add("kept " + row + ": check its values and set them again");
    } else {
      scan.delete(row);
      changes.add("deleted " + row);
    }
  }

  private void requireReadable(Scanned row) {
    if (row.table().equals(CheckedTables.CALENDAR)) {
      String exclusions =
          session
              .sql("SELECT exclusions FROM calendar WHERE name = ?")
              .text(String.valueOf(row.key().getFirst()))
              .first(Row::text);
      try {
        var _ = Exclusions.parse(Objects.requireNonNull(exclusions));
      } catch (RuntimeException e) {
        throw session.damaged(row + " can't be parsed");
      }
    }
  }

  private void deleteJob(long number) {
    String id = session.sql("SELECT id FROM job WHERE number = ?").number(number).first(Row::text);
    for (String table : TABLES_BY_JOB) {
      session.sql("DELETE FROM " + table + " WHERE job = ?").number(number).run();
    }
    session.sql("DELETE FROM job WHERE number = ?").number(number).run();
    session.sql("DELETE FROM spec WHERE number = ?").number(number).run();
    session.sql("INSERT OR IGNORE INTO deleted_job (number) VALUES (?)").number(number).run();
    changes.add(id == null ? "deleted the remains of job number " + number : "deleted job " + id);
  }
}
