package io.scheduleddb.storage;

import static io.scheduleddb.storage.StoreSamples.at;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.log.FrozenState;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.storage.sqlite.Schema;
import io.scheduleddb.storage.sqlite.Session;
import io.scheduleddb.storage.sqlite.SqliteStorageException;
import io.scheduleddb.storage.table.ContentHash;
import io.scheduleddb.testkit.store.MemoryJobStore;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The migration from the row layouts of release 1.1.
@Tag("extended")
class RowMigrationTest {
  private static final int MANY = 13_000;

  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4})
  void replicasAgreeWhereverTheyMigrate(long seed) throws Exception {
    Path upgraded = directory.resolve("upgraded.db");
    Path current = directory.resolve("current.db");
    Random random = new Random(seed);
    try (JobStore memory = new MemoryJobStore(new MemoryJobStore.Files());
        JobStore neverMigrated = StoreSamples.open(current)) {
      for (int round = 0; round < 3; round++) {
        if (round > 0) {
          OldRows.rewrite(upgraded);
        }
        try (JobStore migrated = StoreSamples.open(upgraded)) {
          assertEquals(hash(neverMigrated), hash(migrated));
          for (String table : List.of("spec", "slot_entry", "attempt")) {
            assertEquals(
                RawDatabase.ask(current, "SELECT * FROM " + table),
                RawDatabase.ask(upgraded, "SELECT * FROM " + table));
          }
          for (int left = 20 + random.nextInt(60); left > 0; left--) {
            long changes = random.nextLong();
            List<Object> expected = apply(memory, changes);
            assertEquals(expected, apply(neverMigrated, changes));
            assertEquals(expected, apply(migrated, changes));
          }
        }
      }
    }
  }

  @Test
  void aStoreOfRelease11KeepsItsDigest() throws IOException {
    Path file = released();
    String before = storedHash(file);
    try (JobStore store = StoreSamples.open(file)) {
      assertEquals(before, hash(store));
    }
  }

  @Test
  void aDamagedRowStopsTheMigrationUntilItIsRepaired() throws Exception {
    Path file = directory.resolve("damaged.db");
    writeOldStore(file, 4_100);
    RawDatabase.run(file, "UPDATE spec SET name = 'x' WHERE number = 4050");
    RawDatabase.run(file, "UPDATE attempt SET excerpt = 'x' WHERE job = 7");
    Path repairedFirst = Files.copy(file, directory.resolve("repaired.db"));
    assertTrue(
        assertThrows(SqliteStorageException.class, () -> StoreSamples.open(file)).isCorrupt());
    assertEquals("31\n", RawDatabase.ask(file, "PRAGMA user_version"));
    assertEquals(
        "deleted job job-4050", StoreRepair.discardDamaged(StorageOptions.of(file)).getFirst());
    assertEquals(2, StoreRepair.discardDamaged(StorageOptions.of(repairedFirst)).size());
    try (JobStore store = StoreSamples.open(file)) {
      assertEquals(storedHash(repairedFirst), hash(store));
    }
  }

  @Test
  void theRepairOfAFinalAttemptKeepsItsOutcome() throws Exception {
    Path file = directory.resolve("damaged.db");
    writeOldStore(file, 2);
    StoreSamples.open(file).close();
    RawDatabase.run(file, "UPDATE ledger SET excerpt = 'x' WHERE job = 1");
    assertEquals(1, StoreRepair.discardDamaged(StorageOptions.of(file)).size());
    try (JobStore store = StoreSamples.open(file)) {
      assertEquals(Outcome.COMPLETED, store.reader().outcome(1, at(60)));
      assertEquals(List.of(), store.reader().attempts(1, at(60)));
      assertEquals(List.of(StoreSamples.attempt(1)), store.reader().attempts(2, at(60)));
    }
  }

  @Test
  void resumesAfterTheProcessIsKilledAndReusesTheOldSpace() throws Exception {
    Path file = directory.resolve("killed.db");
    writeOldStore(file, MANY);
    String before = storedHash(file);
    long bytes = Files.size(file);
    assertEquals("wal\n", RawDatabase.ask(file, "PRAGMA journal_mode = WAL"));
    int interruptions = 0;
    for (long left = rowsLeft(file); left > MANY / 2; left = rowsLeft(file)) {
      Process process =
          ChildJvm.of(Opening.class, file)
              .redirectErrorStream(true)
              .redirectOutput(ProcessBuilder.Redirect.DISCARD)
              .start();
      try {
        while (process.isAlive() && rowsLeft(file) == left) {
          Thread.onSpinWait();
        }
      } finally {
        process.destroyForcibly().waitFor();
      }
      assertTrue(rowsLeft(file) < left, "the migration made no progress");
      interruptions += rowsLeft(file) > 0 ? 1 : 0;
    }
    assertTrue(interruptions > 0, "the migration was never interrupted");
    try (JobStore store = StoreSamples.open(file)) {
      assertEquals(before, hash(store));
    }
    assertTrue(Files.size(file) < bytes * 1.2, Files.size(file) + " bytes after " + bytes);
  }

  private static void writeOldStore(Path file, int jobs) throws IOException {
    try (JobStore store = StoreSamples.open(file)) {
      store.write(writer -> {
        for (long job = 1; job <= jobs; job++) {
          writer.insert(StoreSamples.once(job), null);
          writer.record(job, at(60), StoreSamples.attempt(1));
          writer.record(job, at(60), Outcome.COMPLETED, at(61), null);
        }
        return true;
      });
    }
    OldRows.rewrite(file);
  }

  private static long rowsLeft(Path file) {
    try (Session session = Session.reader(file)) {
      session.useTransactions();
      return switch (Schema.version(session)) {
        case 30 -> 2 * MANY;
        case 31 ->
            Long.parseLong(
                session.ask(
                    "SELECT (SELECT count(*) FROM old_spec) + (SELECT count(*) FROM old_attempt)"));
        default -> 0;
      };
    }
  }

  private Path released() throws IOException {
    Path file = directory.resolve("released.db");
    try (InputStream in =
        new GZIPInputStream(
            Files.newInputStream(
                Path.of("../testing/system/src/test/resources/released/1.1/backup.db.gz")))) {
      Files.copy(in, file);
    }
    return file;
  }

  private static List<Object> apply(JobStore store, long seed) {
    return List.of(
        store.write(writer -> new RandomRowChanges(writer, new Random(seed)).apply(5)),
        RandomRowChanges.describe(store.reader()));
  }

  private static String storedHash(Path file) {
    try (Session session = Session.reader(file)) {
      return session.use(ContentHash::of);
    }
  }

  private static String hash(JobStore store) {
    try (FrozenState frozen = store.freeze()) {
      frozen.verify();
      return frozen.hash();
    }
  }

  /// The child process.
  static final class Opening {
    private Opening() {}

    public static void main(String[] arguments) {
      StoreSamples.open(Path.of(arguments[0])).close();
    }
  }
}
