package io.scheduleddb.storage.sqlite;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.AttemptFailure;
import io.scheduleddb.api.delivery.HistoryEntry;
import io.scheduleddb.api.delivery.Notification;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.ContentFilter;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.log.FrozenState;
import io.scheduleddb.api.store.HealthStore;
import io.scheduleddb.storage.RawDatabase;
import io.scheduleddb.storage.SqliteJobStore;
import io.scheduleddb.storage.StoreSamples;
import io.scheduleddb.storage.search.FailedAttemptSearch;
import io.scheduleddb.storage.search.HealthSearch;
import io.scheduleddb.storage.search.HistorySearch;
import io.scheduleddb.storage.table.DigestLayout;
import io.scheduleddb.storage.table.IncidentTable;
import io.scheduleddb.storage.table.LeaseTable;
import io.scheduleddb.storage.table.SlotTable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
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
  void dueEntriesNeedNoSorting() {
    SlotEntry after = new SlotEntry(1, Instant.EPOCH, 2, Instant.EPOCH, 1);
    assertSeeks(
        "slot_entry USING PRIMARY KEY (slot=? AND (at,job,due)>(?,?,?))",
        session -> new SlotTable(session).due(1, after, 9, 1_000));
    assertSeeks(
        "slot_entry USING PRIMARY KEY ((slot,at,job,due)>(?,?,?,?))",
        session -> new SlotTable(session).upcomingEntries(after, 9, 1_000));
  }

  @Test
  void theSearchForLeasedRetriesReadsNoFirstAttempts() {
    assertSeeks(
        "lease_of_retry (job>? AND job<?)",
        session -> new LeaseTable(session).retries(NamespaceName.DEFAULT, 9));
  }

  @Test
  void theHealthCheckReadsOnlyDueExecutionsInIndexOrder() {
    var selection =
        new HealthStore.Selection(Instant.EPOCH, Instant.EPOCH, Map.of(), Set.of(), 10_000, 9);
    Map.of(
            HealthStore.Section.UNTIMED,
                "PRIMARY KEY ((slot,at,job,due)>(?,?,?,?) AND (slot,at,job,due)<(?,?,?,?))",
            HealthStore.Section.BACKOFF, "slot_entry_retry ((job,at",
            HealthStore.Section.RELEASED,
                "lease_by_kind (lease_kind=? AND (job,due)>(?,?) AND (job,due)<(?,?))")
        .forEach((section, range) ->
            assertSeeks(
                range, session -> new HealthSearch(session).candidates(section, null, selection)));
    assertSeeks("job_unhealthy", session -> new HealthSearch(session).needingAttention(0, 9));
    var place = new Notification.Place("http://a", true, 1, 1, Instant.EPOCH);
    assertSeeks(
        "incident_queued (recipient=? AND (queued,number)>(?,?) AND",
        session -> new IncidentTable(session).queuedIncidents(place, place, 9));
  }

  /// Successful executions must add no index cost, and a query must read only the rows that it
  /// returns.
  @Test
  void finishedExecutionsAreReadInIndexOrder() {
    Job job = StoreSamples.once(1);
    try (SqliteJobStore store = StoreSamples.open(file)) {
      store.write(writer -> {
        writer.insert(job, null);
        return true;
      });
    }
    String range = "recorded_at>? AND (recorded_at,job,due)<(?,?,?))";
    assertSeeks("ledger_by_age (" + range, search(Outcome.COMPLETED, null));
    assertSeeks("ledger_by_outcome (outcome=? AND " + range, search(Outcome.FAILED, null));
    assertSeeks(
        "ledger_by_job_outcome (job=? AND outcome=? AND recorded_at>? AND ",
        search(Outcome.FAILED, job.spec().id()));
  }

  @Test
  void failedAttemptsAreReadInIndexOrder() {
    StoreSamples.open(file).close();
    var filter = HistoryEntry.Filter.of(ContentFilter.ANY);
    Consumer<Session> read =
        session ->
            new FailedAttemptSearch(session, filter, Set.of()).page(AttemptFailure.Place.START, 9);
    assertSeeks("attempt_failed (ended_at>? AND (ended_at,job,due)<(?,?,?))", read);
    assertSeeks("ledger_failed (recorded_at>? AND (recorded_at,job,due)<(?,?,?))", read);
  }

  private static Consumer<Session> search(Outcome outcome, @Nullable JobId job) {
    var filter = new HistoryEntry.Filter(Set.of(outcome), job, Map.of(), null, null);
    return session -> new HistorySearch(session, filter).page(null, 9, 1_000);
  }

  /// Asserts that the statements that `read` runs seek an index range, and neither scan nor sort.
  private void assertSeeks(String range, Consumer<Session> read) {
    try (Session session = Session.reader(file)) {
      session.enter();
      read.accept(session);
      List<String> steps = new ArrayList<>();
      for (String text : session.preparedTexts()) {
        steps.addAll(session.sql("EXPLAIN QUERY PLAN " + text).all(row -> row.skip(3).text()));
      }
      steps.removeIf(step -> step.contains("json_each")); // A list of parameters.
      steps.removeIf("SCAN ordered_parts"::equals); // The parts of one value.
      String plan = String.join("\n", steps);
      assertTrue(plan.contains(range), plan);
      assertFalse(plan.contains("TEMP B-TREE") || plan.contains("SCAN"), plan);
    }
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
