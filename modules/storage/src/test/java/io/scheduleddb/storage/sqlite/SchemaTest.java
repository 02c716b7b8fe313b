package io.scheduleddb.storage.sqlite;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.log.FrozenState;
import io.scheduleddb.storage.RawDatabase;
import io.scheduleddb.storage.SqliteJobStore;
import io.scheduleddb.storage.StoreSamples;
import io.scheduleddb.storage.table.DigestLayout;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Checks that released schema scripts never change and that queries keep using their indexes.
class SchemaTest {
  @TempDir Path directory;
  private Path file;

  @BeforeEach
  void make() {
    file = directory.resolve("a.db");
    StoreSamples.open(file).close();
  }

  @Test
  void theSchemaIsTheGoldenOne() throws SQLException, IOException {
    String query =
        """
        SELECT sql || ';' FROM sqlite_schema WHERE sql IS NOT NULL ORDER BY type DESC, name\
        """;
    try (var golden = SchemaTest.class.getResourceAsStream("/META-INF/golden/schema.sql")) {
      assertEquals(
          new String(golden.readAllBytes(), StandardCharsets.UTF_8), RawDatabase.ask(file, query));
    }
  }

  @Test
  void theHeaderHasTheApplicationId() throws SQLException {
    assertEquals("1396982321\n", RawDatabase.ask(file, "PRAGMA application_id"));
    assertEquals(Schema.CURRENT + "\n", RawDatabase.ask(file, "PRAGMA user_version"));
    assertEquals("wal\n", RawDatabase.ask(file, "PRAGMA journal_mode"));
  }

  @Test
  void aFrozenStateReportsItsSchema() throws SQLException {
    try (SqliteJobStore store = StoreSamples.open(file);
        FrozenState before = store.freeze()) {
      RawDatabase.run(file, "PRAGMA user_version = 7");
      try (FrozenState after = store.freeze()) {
        assertEquals(Schema.CURRENT, before.schema());
        assertEquals(7, after.schema());
      }
    }
  }

  @Test
  void dueEntriesNeedNoSorting() throws SQLException {
    String plan = plan("slot = 1 AND (at, job, due) > (1, 2, 3) ORDER BY at, job, due LIMIT 9");
    assertFalse(plan.contains("TEMP B-TREE") || plan.contains("SCAN"), plan);
  }

  /// Successful executions must add no index cost, and a query must read only the rows that it
  /// returns.
  @Test
  void finishedExecutionsAreReadInIndexOrder() throws SQLException {
    String behind =
        "(recorded_at, job, due) < (9, 9, 9) ORDER BY recorded_at DESC, job DESC, due DESC LIMIT 9";
    for (String which :
        new String[] {
          "ledger_by_outcome WHERE outcome = 1 AND outcome <> 0 AND ",
          "ledger_by_job_outcome WHERE outcome = 1 AND outcome <> 0 AND job = 3 AND ",
          "ledger_by_age WHERE "
        }) {
      String plan =
          RawDatabase.ask(
              file, "EXPLAIN QUERY PLAN SELECT * FROM ledger INDEXED BY " + which + behind);
      assertFalse(plan.contains("TEMP B-TREE") || plan.contains("SCAN"), plan);
    }
  }

  private String plan(String condition) throws SQLException {
    return RawDatabase.ask(file, "EXPLAIN QUERY PLAN SELECT * FROM slot_entry WHERE " + condition);
  }

  /// A full check takes linear time only if it can read each index without looking up its rows.
  @Test
  void aFullCheckReadsEachIndexWithoutItsTable() {
    try (Session session = Session.reader(file)) {
      session.enter();
      assertTrue(looksUpRows(session, "SELECT revision, status FROM job INDEXED BY job_by_state"));
      assertTrue(
          looksUpRows(session, "SELECT outcome, recorded_at FROM ledger INDEXED BY ledger_by_age"));
      for (DigestLayout.Table table : DigestLayout.of(Schema.CURRENT).tables()) {
        for (StoredIndex index : StoredIndex.of(session, table.name())) {
          assertFalse(looksUpRows(session, index.scan(table.name())), index.name());
        }
      }
    }
  }

  /// Returns whether the program of a query seeks a primary key or reads from two cursors.
  private static boolean looksUpRows(Session session, String query) {
    List<String> steps =
        session.sql("EXPLAIN " + query).all(row -> row.skip(1).text() + " " + row.number());
    return steps.stream().anyMatch(step -> step.startsWith("NotFound "))
        || steps.stream().filter(step -> step.startsWith("Column ")).distinct().count() > 1;
  }
}
