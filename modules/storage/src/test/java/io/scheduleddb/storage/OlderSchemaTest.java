package io.scheduleddb.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.TraceContext;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.log.FrozenState;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.api.store.BackupLabel;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.MigrationProgress;
import io.scheduleddb.api.telemetry.Telemetry;
import io.scheduleddb.storage.sqlite.Schema;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.UUID;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests a database with schema 1. `schema-001.db` holds a job `old` and the outcomes of its first
/// two executions, at position (3, 17).
@Tag("extended")
class OlderSchemaTest {
  @TempDir Path directory;
  private Path old;

  @BeforeEach
  void unpack() throws IOException {
    old = directory.resolve("old.db");
    try (InputStream packed =
            OlderSchemaTest.class.getResourceAsStream("/META-INF/golden/schema-001.db.gz");
        InputStream file = new GZIPInputStream(Objects.requireNonNull(packed))) {
      Files.copy(file, old);
    }
  }

  private static Job old(JobStore store) {
    return Objects.requireNonNull(store.reader().job(new JobId("old")));
  }

  private static String hash(JobStore store) {
    try (FrozenState frozen = store.freeze()) {
      return frozen.schema() + " " + frozen.hash();
    }
  }

  @Test
  void isMigratedWhenItIsOpened() throws Exception {
    assertEquals("1\n", RawDatabase.ask(old, "PRAGMA user_version"));
    try (SqliteJobStore store = StoreSamples.open(old)) {
      assertEquals(new LogPosition(3, 17), store.applied());
      assertNull(old(store).trace());
      assertEquals(2, store.reader().executions(old(store).number(), null, 10).size());
      TraceContext trace = TraceContext.parse(StoreSamples.TRACEPARENT);
      Job traced =
          store.write(writer ->
              insert(writer, StoreSamples.traced(writer.nextNumber(NamespaceName.DEFAULT), trace)));
      assertEquals(traced, store.reader().job(traced.number()));
    }
    assertEquals(Schema.CURRENT + "\n", RawDatabase.ask(old, "PRAGMA user_version"));
  }

  private static Job insert(JobStore.Writer writer, Job job) {
    writer.insert(job, null);
    return job;
  }

  /// A leader with schema 1 sends such a copy to an upgraded node.
  @Test
  void aCopyWithAnOlderSchemaReplacesAStore() {
    try (SqliteJobStore store = StoreSamples.open(directory.resolve("new.db"))) {
      store.replaceWith(old);
      assertEquals(new LogPosition(3, 17), store.applied());
      assertEquals("{\"n\":1}", old(store).spec().target().payload());
    }
  }

  @Test
  void onlyAnOlderStoreOrCopyReportsAMigration() {
    MigrationProgress progress = new MigrationProgress();
    Path file = directory.resolve("new.db");
    open(file, progress).close();
    try (SqliteJobStore store = open(file, progress)) {
      assertFalse(progress.hasBegun());
      store.prepare(old);
      assertTrue(progress.hasBegun());
      assertNull(progress.describe());
      assertEquals(LogPosition.START, store.applied());
    }
  }

  private static SqliteJobStore open(Path file, MigrationProgress progress) {
    return SqliteJobStore.open(
        StorageOptions.of(file), StoreSamples.NO_FAILURE, Telemetry.Store.NONE, progress);
  }

  @Test
  void theWriteAheadLogOfAnInterruptedMigrationIsNotAppliedToTheNextCopy() throws IOException {
    try (SqliteJobStore earlier =
        StoreSamples.open(Files.copy(old, directory.resolve("earlier.db")))) {
      earlier.write(writer -> {
        writer.applied(new LogPosition(9, 99));
        return true;
      });
      Files.copy(directory.resolve("earlier.db-wal"), directory.resolve("old.db-wal"));
    }
    try (SqliteJobStore store = StoreSamples.open(directory.resolve("new.db"))) {
      store.replaceWith(old);
      assertEquals(new LogPosition(3, 17), store.applied());
    }
  }

  /// The backup has the old label, whose digest the current code can't reproduce.
  @Test
  void aBackupWithAnOlderSchemaIsRestored() throws SQLException {
    UUID cluster = new UUID(1, 2);
    RawDatabase.run(
        old,
        "CREATE TABLE backup_label (cluster TEXT NOT NULL, cluster_name TEXT NOT NULL, slot_gap"
            + " INTEGER NOT NULL, node TEXT NOT NULL, created_at INTEGER NOT NULL, digest TEXT)");
    RawDatabase.run(
        old,
        "INSERT INTO backup_label VALUES ('" + cluster + "', 'c', 10000, 'n1', 9000, 'of then')");
    BackupFormat.Contents contents = BackupFormat.verify(old);
    assertEquals(1, contents.schema());
    assertEquals(
        new BackupLabel(cluster, "c", Duration.ofSeconds(10), "n1", Instant.ofEpochSecond(9)),
        contents.label());
    assertEquals(new LogPosition(3, 17), contents.position());
    BackupFormat.unlabel(old);
    try (SqliteJobStore store = StoreSamples.open(old)) {
      assertEquals("{\"n\":1}", old(store).spec().target().payload());
    }
  }

  /// During a rolling upgrade, old nodes ignore the trace context that new nodes store.
  @Test
  void replicasWithAndWithoutTheTraceAreEqual() throws IOException {
    Path other = Files.copy(old, directory.resolve("other.db"));
    try (SqliteJobStore keeps = StoreSamples.open(old);
        SqliteJobStore passesOver = StoreSamples.open(other)) {
      TraceContext trace = TraceContext.parse(StoreSamples.TRACEPARENT);
      keeps.write(writer ->
          insert(writer, StoreSamples.traced(writer.nextNumber(NamespaceName.DEFAULT), trace)));
      passesOver.write(writer ->
          insert(writer, StoreSamples.traced(writer.nextNumber(NamespaceName.DEFAULT), null)));
      assertEquals(hash(keeps), hash(passesOver));
    }
  }
}
