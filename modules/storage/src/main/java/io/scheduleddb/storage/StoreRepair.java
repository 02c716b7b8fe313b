package io.scheduleddb.storage;

import io.scheduleddb.api.schedule.Exclusions;
import io.scheduleddb.storage.sqlite.CheckedTable;
import io.scheduleddb.storage.sqlite.ChecksumScan;
import io.scheduleddb.storage.sqlite.ChecksumScan.Scanned;
import io.scheduleddb.storage.sqlite.LongValueCounts;
import io.scheduleddb.storage.sqlite.Row;
import io.scheduleddb.storage.sqlite.Schema;
import io.scheduleddb.storage.sqlite.Session;
import io.scheduleddb.storage.table.AttemptTable;
import io.scheduleddb.storage.table.CheckedTables;
import io.scheduleddb.storage.table.IntegrityCheck;
import io.scheduleddb.storage.table.UsageMigration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Removes damaged rows from the store of a stopped node, for cases where no intact copy exists. It
/// runs at an operator's request and lists its changes. Everything happens in one transaction,
/// which commits only if the store then passes a full check.
public final class StoreRepair {
  /// The maximum number of rows to repair per table. If more rows are damaged, the final check
  /// fails and nothing is changed.
  private static final int MAX_ROWS_PER_TABLE = 10_000;

  /// The tables whose key is the job number.
  private static final List<String> JOBS = List.of("job", "spec", "old_spec");

  /// The tables that schedule jobs. A job that loses such a row might never run again. The last two
  /// exist only in a store that hasn't been migrated.
  private static final List<String> ENTRIES = List.of("slot_entry", "turn", "lease");

  /// Tables whose rows many jobs can depend on. Damaged rows in these tables are kept instead of
  /// deleted, and the operator is asked to correct them.
  private static final List<String> KEPT = List.of("calendar", "namespace");

  private static final List<String> TABLES_BY_JOB =
      List.of(
          "job_label",
          "slot_entry",
          "turn",
          "lease",
          "wait_deadline",
          "job_calendar",
          "job_behind",
          "dependency",
          "graph_node",
          "graph_mark",
          "dependent_run",
          "past_spec");

  private final Session session;
  private final List<String> changes = new ArrayList<>();
  private final Set<Long> deleted = new HashSet<>();

  private StoreRepair(Session session) {
    this.session = session;
  }

  /// Repairs the store and returns the changes, one line each. Throws a `StorageException` and
  /// changes nothing if the damage goes beyond single rows and indexes.
  public static List<String> discardDamaged(StorageOptions options) {
    try (Session session = new SessionFactory(options).repairer()) {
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

  private void recountJobs() {
    boolean hasMarkers =
        CheckedTables.JOB.asStoredIn(session).orElseThrow().covered().contains("declaration");
    session.run(
        """
        DELETE FROM status_count;
        INSERT INTO status_count SELECT number >> 40, status, count(*) FROM job WHERE %s GROUP BY 1, 2\
        """
            .formatted(hasMarkers ? "declaration IS NOT 2" : "true"));
  }

  private List<String> run() {
    boolean hasLongValues = Schema.hasLongValues(session);
    if (hasLongValues && !session.ask("PRAGMA quick_check(long_value)").equals("ok")) {
      salvage("long_value");
      restore("long_value");
    }
    List<CheckedTable> damaged =
        CheckedTables.storedIn(session).stream()
            .filter(table -> !new ChecksumScan(session, table).damaged(1).isEmpty())
            .toList();
    if (damaged.contains(CheckedTables.META)) {
      throw session.damaged("its log position doesn't match its checksum");
    }
    List<DamagedEntry> entries = new ArrayList<>();
    for (CheckedTable table : damaged) {
      List<DamagedEntry> found = damagedEntries(table);
      entries.addAll(found);
      // `spec` is the largest table, so rewrite it only if one of its keys is damaged.
      if (!table.name().endsWith("spec") || !found.isEmpty()) {
        rewrite(table, found);
      }
    }
    session.run("REINDEX");
    for (CheckedTable table : damaged) {
      ChecksumScan scan = new ChecksumScan(session, table);
      scan.damaged(MAX_ROWS_PER_TABLE).forEach(row -> repair(scan, row));
    }
    entries.forEach(this::deleteOwner);
    halfJobs().forEach(this::deleteJob);
    recountJobs();
    if (hasLongValues) {
      new LongValueCounts(session, CheckedTables.storedIn(session)).recount();
    }
    session.longValues().onAnySchema(() -> new DependentsRepair(session).signal(deleted));
    return changes;
  }

  /// Returns the damaged rows in which the damage may have changed the job number.
  private List<DamagedEntry> damagedEntries(CheckedTable table) {
    if (!ENTRIES.contains(table.name()) && !JOBS.contains(table.name())) {
      return List.of();
    }
    return new ChecksumScan(session, table)
        .damaged(MAX_ROWS_PER_TABLE, DamagedEntry::of).stream()
            .filter(entry -> ENTRIES.contains(table.name()) || entry.isRenumbered())
            .toList();
  }

  /// Rebuilds a table in key order, because a row with a damaged key is out of order and can't be
  /// looked up. The rows in `entries` are left out, because a damaged key can equal the key of an
  /// intact row and would then displace it.
  private void rewrite(CheckedTable table, List<DamagedEntry> entries) {
    salvage(table.name());
    if (!entries.isEmpty()) {
      session.run("CREATE INDEX salvaged_by_key ON salvaged (" + table.key() + ")");
      ChecksumScan scan = new ChecksumScan(session, table);
      entries.forEach(entry -> scan.deleteFrom("salvaged", entry.row()));
    }
    restore(table.name());
  }

  private void salvage(String table) {
    session.run("CREATE TABLE salvaged AS SELECT * FROM " + table + " NOT INDEXED");
  }

  private void restore(String table) {
    session.run(
        """
        DELETE FROM %1$s;
        INSERT OR IGNORE INTO %1$s SELECT * FROM salvaged WHERE true;
        DROP TABLE salvaged\
        """
            .formatted(table));
  }

  private void deleteOwner(DamagedEntry entry) {
    Long job = entry.job();
    String id = job == null || entry.id() != null ? entry.id() : idOf(job);
    if (job != null && id != null) {
      deleteJob(job, id);
    } else if (!deleted.contains(job)) {
      changes.add("deleted " + entry.row() + ": its job is unknown and may not run again");
    }
  }

  private @Nullable String idOf(long job) {
    return session.sql("SELECT id FROM job WHERE number = ?").number(job).first(Row::text);
  }

  private void repair(ChecksumScan scan, Scanned row) {
    if (JOBS.contains(row.table().name()) && row.key().getFirst() instanceof Long job) {
      deleteJob(job);
    } else if (KEPT.contains(row.table().name())) {
      requireReadable(row);
      scan.accept(row);
      changes.add("kept " + row + ": check its values and set them again");
    } else if (row.table().name().equals("ledger")
        && !row.table().searchColumns().isEmpty()
        && row.stored() != null
        && row.stored().intValue() == (int) row.computed()) {
      AttemptTable.clearFinal(session, row.key());
      changes.add("deleted the attempt in " + row);
    } else {
      scan.delete(row);
      changes.add("deleted " + row);
    }
  }

  private void requireReadable(Scanned row) {
    if (row.table().name().equals("calendar")) {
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
    deleteJob(number, idOf(number));
  }

  private void deleteJob(long number, @Nullable String id) {
    deleted.add(number);
    TABLES_BY_JOB.forEach(table -> deleteRows(table, "job", number));
    JOBS.forEach(table -> deleteRows(table, "number", number));
    session.sql("INSERT OR IGNORE INTO deleted_job (number) VALUES (?)").number(number).run();
    changes.add(id == null ? "deleted the remains of job number " + number : "deleted job " + id);
  }

  /// Returns the jobs that lack their state or their spec.
  private List<Long> halfJobs() {
    String query =
        """
        SELECT number FROM job WHERE number NOT IN (SELECT number FROM spec)
          AND number NOT IN (SELECT number FROM %1$s)
        UNION SELECT number FROM %1$s WHERE number NOT IN (SELECT number FROM job)
        UNION SELECT number FROM spec WHERE number NOT IN (SELECT number FROM job)\
        """
            .formatted(Schema.isMovingRows(session) ? "old_spec" : "spec");
    return session.sql(query).all(Row::number);
  }

  /// Deletes a job's rows from a table, if the store's schema has it.
  private void deleteRows(String table, String column, long job) {
    if (session.sql("SELECT 1 FROM sqlite_schema WHERE name = ?").text(table).first(Row::number)
        != null) {
      session.sql("DELETE FROM " + table + " WHERE " + column + " = ?").number(job).run();
    }
  }
}
