package io.scheduleddb.storage;

import static io.scheduleddb.storage.StoreSamples.at;
import static io.scheduleddb.storage.ValueKind.DUE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobFilter;
import io.scheduleddb.api.log.FrozenState;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.storage.sqlite.PageUsage;
import io.scheduleddb.storage.sqlite.Schema;
import io.scheduleddb.storage.sqlite.Session;
import io.scheduleddb.storage.sqlite.SqliteStorageException;
import io.scheduleddb.storage.table.ContentHash;
import io.scheduleddb.storage.table.LongValueMigration;
import io.scheduleddb.testkit.store.MemoryJobStore;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The migration from the layout of release 1.2, in which all values are in their rows.
@Tag("extended")
class LongValueMigrationTest {
  private static final int JOBS = 3;

  /// Parts end within characters of this text.
  private static final String TEXT = "a\0ü€😀".repeat(600);

  private static final int[] REPEATS = {0, 1, 23, 24, 47, 82, 93, 94, 140, 600};

  /// Room for the first page of each table and index that later schemas add.
  private static final long NEW_TABLES_BYTES = 17 * 4_096;

  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  void replicasAgreeWhereverTheyMigrate(long seed) throws Exception {
    Path upgraded = directory.resolve("upgraded.db");
    Random random = new Random(seed);
    try (JobStore memory = new MemoryJobStore(new MemoryJobStore.Files());
        JobStore neverMigrated = StoreSamples.open(directory.resolve("current.db"))) {
      for (int round = 0; round < 4; round++) {
        if (round == 2) {
          OldRows.rewrite(upgraded);
        } else if (round > 0) {
          InlineValues.rewrite(upgraded);
          assertEquals(hash(neverMigrated), hash(upgraded));
        }
        try (JobStore migrated = StoreSamples.open(upgraded)) {
          assertEquals(hash(neverMigrated), hash(migrated));
          for (int left = 40; left > 0; left--) {
            long changes = random.nextLong();
            List<Object> expected = apply(memory, changes);
            assertIterableEquals(expected, apply(neverMigrated, changes));
            assertIterableEquals(expected, apply(migrated, changes));
          }
          assertEquals(hash(neverMigrated), hash(migrated));
        }
      }
    }
  }

  private static List<Object> apply(JobStore store, long seed) {
    Random random = new Random(seed);
    List<Job> jobs = store.reader().jobs(JobFilter.ALL, 0, JOBS);
    store.write(writer -> {
      for (int left = jobs.isEmpty() ? 0 : random.nextInt(24); left > 0; left--) {
        change(writer, jobs.get(random.nextInt(jobs.size())).number(), random);
      }
      if (jobs.size() < JOBS) {
        writer.insert(StoreSamples.once(writer.nextNumber(NamespaceName.DEFAULT)), null);
      }
      return true;
    });
    List<Object> seen = RandomRowChanges.describe(store.reader());
    seen.add(store.reader().dependencies().firstSignal());
    seen.add(store.reader().namespaces().usage(NamespaceName.DEFAULT));
    for (Job job : store.reader().jobs(JobFilter.ALL, 0, JOBS)) {
      seen.add(job);
      seen.add(store.reader().notes().range(job.number(), DUE, "!", "!~", 99));
      seen.add(store.reader().pastSpecs().usedBy(job.number(), 0));
    }
    return seen;
  }

  private static void change(JobStore.Writer writer, long number, Random random) {
    Job job = writer.job(number);
    if (job == null) {
      return;
    }
    switch (random.nextInt(32)) {
      case 0 -> writer.delete(job);
      case 1, 8 -> writer.purge(at(random.nextInt(99)), at(0), random.nextInt(9));
      case 2 -> writer.redeliveries().reopen(number, DUE);
      case 3 -> writer.notes().putNote(number, DUE, ExecutionNote.result(1), null);
      case 4 -> writer.notes().putNote(number, DUE, ExecutionNote.stackTrace(1), null);
      case 5 -> writer.leases().remove(number, DUE);
      case 6 -> writer.remove(ValueKind.entry(number, TEXT));
      case 7 -> writer.dependencies().remove(ValueKind.signal(number, null));
      default -> {
        ValueKind kind = ValueKind.values()[random.nextInt(ValueKind.values().length)];
        String value = TEXT.substring(0, 6 * REPEATS[random.nextInt(REPEATS.length)]);
        kind.store(writer, number, kind == ValueKind.ENTRY_REASON ? TEXT : value);
      }
    }
  }

  /// The backup has large results, steps, sleeping jobs and children.
  @Test
  void aCopyFromRelease12KeepsItsDigest() throws Exception {
    Path copy = directory.resolve("released.db");
    Path packed = Path.of("../testing/system/src/test/resources/released/1.2/backup.db.gz");
    try (InputStream in = new GZIPInputStream(Files.newInputStream(packed))) {
      Files.copy(in, copy);
    }
    BackupFormat.unlabel(copy);
    String before = hash(copy);
    Path file = directory.resolve("a.db");
    try (JobStore store = StoreSamples.open(file)) {
      store.replaceWith(copy);
      assertEquals(before, hash(store));
    }
    assertNotEquals("0\n", RawDatabase.ask(file, "SELECT count(*) FROM long_value"));
  }

  /// Payloads of these sizes already fill their pages.
  @ParameterizedTest
  @ValueSource(ints = {1_200, 3_900})
  void valuesStayInTheirRowsIfMovingThemWouldTakeMoreSpace(int size) throws Exception {
    Path file = oldStore(200, size, ValueKind.PAYLOAD);
    long before = inside(file, PageUsage::of).usedBytes();
    String digest = hash(file);
    try (SqliteJobStore store = StoreSamples.open(file)) {
      assertEquals(digest, hash(store));
      assertTrue(store.usage().usedBytes() <= before + NEW_TABLES_BYTES);
    }
  }

  @Test
  void aDamagedValueNeitherStopsTheMigrationNorIsHiddenByIt() throws Exception {
    Path file = oldStore(20, 1_500, ValueKind.LOG);
    RawDatabase.run(file, "UPDATE execution_input SET content = content || 'y' WHERE job = 7");
    Path repairedFirst = Files.copy(file, directory.resolve("repaired.db"));
    StoreSamples.open(file).close();
    assertThrows(SqliteStorageException.class, () -> DatabaseFiles.check(file));
    assertEquals(1, StoreRepair.discardDamaged(StorageOptions.of(file)).size());
    assertEquals(1, StoreRepair.discardDamaged(StorageOptions.of(repairedFirst)).size());
    assertEquals(hash(repairedFirst), hash(file));
  }

  @Test
  void resumesAfterTheProcessIsKilledAndNeedsLittleRoom() throws Exception {
    Path file = oldStore(1_000, 1_500, ValueKind.RESULT, ValueKind.REPEATED_TRACE);
    assertEquals("wal\n", RawDatabase.ask(file, "PRAGMA journal_mode = WAL"));
    String before = hash(file);
    long bytes = Files.size(file);
    for (int kills = 0; kills < 3; kills++) {
      killAfterTheNextBatch(file);
      assertTrue(inside(file, LongValueMigration::isPending), "the migration wasn't interrupted");
      DatabaseFiles.check(file);
    }
    try (SqliteJobStore store = StoreSamples.open(file)) {
      assertEquals(before, hash(store));
      assertTrue(store.usage().usedBytes() < bytes / 4, store.usage() + " after " + bytes);
      assertTrue(
          Files.size(file) <= bytes + NEW_TABLES_BYTES, Files.size(file) + " after " + bytes);
      assertTrue(Files.size(Path.of(file + "-wal")) < 4 << 20);
    }
  }

  private static void killAfterTheNextBatch(Path file) throws Exception {
    String reached = lastPart(file);
    Process process =
        ChildJvm.of(RowMigrationTest.Opening.class, file)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start();
    try {
      while (process.isAlive() && lastPart(file).equals(reached)) {
        Thread.onSpinWait();
      }
    } finally {
      process.destroyForcibly().waitFor();
    }
    assertNotEquals(reached, lastPart(file), "the migration made no progress");
  }

  private static String lastPart(Path file) {
    return inside(
        file,
        session ->
            Schema.hasLongValues(session)
                ? session.ask("SELECT address FROM long_value ORDER BY 1 DESC")
                : "");
  }

  private Path oldStore(int jobs, int size, ValueKind... kinds) throws IOException {
    Path file = directory.resolve("a.db");
    try (JobStore store = StoreSamples.open(file)) {
      store.write(writer -> {
        for (long job = 1; job <= jobs; job++) {
          writer.insert(StoreSamples.once(job), null);
          for (ValueKind kind : kinds) {
            kind.store(writer, job, "x".repeat(size));
          }
        }
        return true;
      });
    }
    InlineValues.rewrite(file);
    return file;
  }

  private static <T> T inside(Path file, Function<Session, T> query) {
    try (Session session = Session.reader(file)) {
      session.useTransactions();
      return session.use(query);
    }
  }

  private static String hash(Path file) {
    return inside(file, ContentHash::of);
  }

  private static String hash(JobStore store) {
    try (FrozenState frozen = store.freeze()) {
      frozen.verify();
      return frozen.hash();
    }
  }
}
