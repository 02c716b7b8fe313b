package io.scheduleddb.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.dependency.Dependency;
import io.scheduleddb.api.dependency.DependentRun;
import io.scheduleddb.api.dependency.OutcomeSignal;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.log.FrozenState;
import io.scheduleddb.api.store.StorageException;
import io.scheduleddb.api.telemetry.Telemetry;
import io.scheduleddb.storage.table.ContentHash;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/// Row checksums, and the repair of a store that has no other copy.
@Tag("extended")
class IntegrityTest {
  private static final String PAYLOAD = "{\"amount\":1000}";

  @TempDir Path directory;
  private final List<Throwable> failures = new ArrayList<>();

  private SqliteJobStore open(Path file) {
    return SqliteJobStore.open(
        StorageOptions.of(file), (_, cause) -> failures.add(cause), Telemetry.Store.NONE);
  }

  /// Jobs 1 to 3 in slot 100; job 2 has the payload.
  private Path store() {
    Path file = directory.resolve("a.db");
    try (SqliteJobStore store = open(file)) {
      store.write(writer -> {
        for (int i = 1; i <= 3; i++) {
          long number = writer.nextNumber(NamespaceName.DEFAULT);
          writer.insert(StoreSamples.carrying(number, i == 2 ? PAYLOAD : "{}"), null);
          writer.put(StoreSamples.entry(100, number));
        }
        return true;
      });
    }
    return file;
  }

  /// A backup that release 1.0 made, with a job `payment` that has the payload.
  private Path releasedBackup() throws IOException {
    Path file = directory.resolve("backup.db");
    try (InputStream packed = getClass().getResourceAsStream("/META-INF/golden/backup-1.0.db.gz")) {
      Files.copy(new GZIPInputStream(Objects.requireNonNull(packed)), file);
    }
    return file;
  }

  private static void flipTheAmount(Path file) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    bytes[new String(bytes, StandardCharsets.ISO_8859_1).indexOf(PAYLOAD) + PAYLOAD.indexOf('1')] ^=
        8;
    Files.write(file, bytes);
  }

  private static void assertCorrupt(Executable read) {
    StorageException failure = assertThrows(StorageException.class, read);
    assertTrue(failure.isCorrupt(), failure.getMessage());
  }

  private static void verify(SqliteJobStore store) {
    try (FrozenState frozen = store.freeze()) {
      frozen.verify();
    }
  }

  @Test
  void aJobWithAFlippedBitIsNeitherReadNorDelivered() throws IOException {
    Path file = store();
    flipTheAmount(file);
    try (SqliteJobStore store = open(file)) {
      assertNotNull(store.reader().job(1));
      assertCorrupt(() -> store.reader().job(2));
      assertCorrupt(() -> store.reader().due(100, null, 10, Long.MAX_VALUE));
      assertEquals(2, failures.size());
      assertCorrupt(() -> store.write(writer -> writer.job(2) != null));
      assertCorrupt(() -> verify(store));
    }
  }

  @Test
  void aChangedDueTimeIsNotDelivered() throws SQLException {
    Path file = store();
    RawDatabase.run(file, "UPDATE slot_entry SET at = at - 4096 WHERE job = 3");
    try (SqliteJobStore store = open(file)) {
      assertCorrupt(() -> store.reader().due(100, null, 10, Long.MAX_VALUE));
    }
  }

  @Test
  void anUpdateDoesNotHideDamageInAnotherColumn() throws SQLException {
    Path file = store();
    try (SqliteJobStore store = open(file)) {
      Job job = Objects.requireNonNull(store.reader().job(1));
      RawDatabase.run(file, "UPDATE job SET created_at = created_at + 1 WHERE number = 1");
      store.write(writer -> {
        writer.update(job, job.moved(JobStatus.IN_PROGRESS, job.nextDue(), StoreSamples.at(9)));
        return true;
      });
      assertCorrupt(() -> store.reader().job(1));
    }
  }

  @Test
  void aDamagedIndexIsFoundAndRepaired() throws IOException, SQLException {
    Path file = store();
    String id = StoreSamples.carrying(2, PAYLOAD).id().value();
    String root = "SELECT rootpage FROM sqlite_schema WHERE name = 'sqlite_autoindex_job_1'";
    int page = (Integer.parseInt(RawDatabase.ask(file, root).strip()) - 1) * 4096;
    byte[] bytes = Files.readAllBytes(file);
    // The row number follows the id: 2 becomes 3.
    bytes[new String(bytes, StandardCharsets.ISO_8859_1).indexOf(id, page) + id.length()] ^= 1;
    Files.write(file, bytes);
    try (SqliteJobStore store = open(file)) {
      assertCorrupt(() -> store.reader().job(new JobId(id)));
      assertCorrupt(() -> verify(store));
    }
    assertEquals(List.of(), StoreRepair.discardDamaged(StorageOptions.of(file)));
    try (SqliteJobStore store = open(file)) {
      assertNotNull(store.reader().job(new JobId(id)));
    }
  }

  @Test
  void aDamagedCopyIsRefusedWithoutBlamingTheStore() throws IOException {
    Path copy = store();
    flipTheAmount(copy);
    try (SqliteJobStore store = open(directory.resolve("b.db"))) {
      StorageException refusal =
          assertThrows(StorageException.class, () -> store.replaceWith(copy));
      assertTrue(
          !refusal.isCorrupt() && refusal.getMessage().contains("checksum"), refusal.getMessage());
    }
  }

  @Test
  void aBackupOfRelease10IsStillCheckedByItsDigest() throws IOException {
    Path backup = releasedBackup();
    assertEquals(20, BackupFormat.verify(backup).schema());
    flipTheAmount(backup);
    assertThrows(StorageException.class, () -> BackupFormat.verify(backup));
  }

  @Test
  void anUpgradedStoreKeepsItsDigestAndGetsChecksums() throws IOException {
    Path file = releasedBackup();
    BackupFormat.unlabel(file);
    String released = DatabaseFiles.inside(file, ContentHash::of);
    try (SqliteJobStore store = open(file);
        FrozenState frozen = store.freeze()) {
      frozen.verify();
      assertTrue(frozen.hash().startsWith(released + "-"), frozen.hash());
    }
    // Updates may have left stale copies of the row in unused space.
    String bytes = Files.readString(file, StandardCharsets.ISO_8859_1);
    Files.writeString(file, bytes.replace(":1000}", ":9000}"), StandardCharsets.ISO_8859_1);
    try (SqliteJobStore store = open(file)) {
      assertCorrupt(() -> store.reader().job(new JobId("payment")));
    }
  }

  @Test
  void aRepairDeletesOnlyTheDamagedJobs() throws IOException, SQLException {
    Path file = store();
    flipTheAmount(file);
    RawDatabase.run(file, "UPDATE slot_entry SET due = due + 1 WHERE job = 3");
    List<String> changes = StoreRepair.discardDamaged(StorageOptions.of(file));
    assertEquals(2, changes.size(), changes.toString());
    try (SqliteJobStore store = open(file)) {
      verify(store);
      assertNull(store.reader().job(2));
      assertNull(store.reader().job(3));
      assertEquals(1, store.reader().due(100, null, 10, Long.MAX_VALUE).size());
      assertEquals(1L, store.reader().counts().get(JobStatus.PENDING));
    }
  }

  @Test
  void aFlippedJobNumberInAnEntryDeletesTheJobThatItWasWrittenFor() throws Exception {
    // Job 3 exists and has an entry with the same key; the other numbers name no job.
    for (int flipped : List.of(3, 66, -126)) {
      Path file = store();
      flipJobOfEntry(file, flipped);
      String id = StoreSamples.carrying(2, PAYLOAD).id().value();
      assertEquals(
          List.of("deleted job " + id), StoreRepair.discardDamaged(StorageOptions.of(file)));
      try (SqliteJobStore store = open(file)) {
        assertNull(store.reader().job(2));
        assertNotNull(store.reader().job(3));
        assertEquals(2, store.reader().due(100, null, 10, Long.MAX_VALUE).size());
      }
      Files.delete(file);
    }
  }

  @Test
  void aRowWithTheNumberOfAnotherJobDoesNotDeleteThatJob() throws Exception {
    for (String table : List.of("job", "spec")) {
      Path file = store();
      String root = "SELECT rootpage FROM sqlite_schema WHERE name = '" + table + "'";
      int page = (Integer.parseInt(RawDatabase.ask(file, root).strip()) - 1) * 4096;
      byte[] bytes = Files.readAllBytes(file);
      // The second cell begins with its length, in one or two bytes, and its row number.
      int cell = page + ByteBuffer.wrap(bytes).getShort(page + 10);
      int number = cell + (bytes[cell] < 0 ? 2 : 1);
      assertEquals(2, bytes[number]);
      bytes[number] = 3;
      Files.write(file, bytes);
      String id = StoreSamples.carrying(2, PAYLOAD).id().value();
      assertEquals(
          List.of("deleted job " + id), StoreRepair.discardDamaged(StorageOptions.of(file)));
      try (SqliteJobStore store = open(file)) {
        assertNotNull(store.reader().job(3));
        assertEquals(2, store.reader().due(100, null, 10, Long.MAX_VALUE).size());
      }
      Files.delete(file);
    }
  }

  /// Overwrites the job number in the entry of job 2. It lies between two copies of the due time.
  private static void flipJobOfEntry(Path file, int job) throws IOException, SQLException {
    long due =
        Long.parseLong(RawDatabase.ask(file, "SELECT due FROM slot_entry WHERE job = 2").strip());
    String time = new String(BigInteger.valueOf(due).toByteArray(), StandardCharsets.ISO_8859_1);
    String bytes = Files.readString(file, StandardCharsets.ISO_8859_1);
    String root = "SELECT rootpage FROM sqlite_schema WHERE name = 'slot_entry'";
    int page = (Integer.parseInt(RawDatabase.ask(file, root).strip()) - 1) * 4096;
    int found = bytes.indexOf(time + (char) 2 + time, page);
    assertTrue(found >= page && found < page + 4096);
    byte[] changed = bytes.getBytes(StandardCharsets.ISO_8859_1);
    changed[found + time.length()] = (byte) job;
    Files.write(file, changed);
  }

  @Test
  void theDependentsOfADiscardedJobAreToldThatItWasCancelled() throws IOException {
    Path file = store();
    Instant run = Instant.parse("2030-01-01T00:00:00Z");
    try (SqliteJobStore store = open(file)) {
      store.write(writer -> {
        writer.dependencies().put(new Dependency(3, "damaged", 2, false));
        writer.dependencies().put(waiting(3, DependentRun.ONCE, 3));
        writer.dependencies().put(waiting(1, run, 7));
        return true;
      });
    }
    flipTheAmount(file);
    StoreRepair.discardDamaged(StorageOptions.of(file));
    try (SqliteJobStore store = open(file)) {
      OutcomeSignal signal = Objects.requireNonNull(store.reader().dependencies().firstSignal());
      assertEquals(2, signal.job());
      assertEquals(Outcome.CANCELLED, Objects.requireNonNull(signal.ending()).outcome());
      boolean runIsChecked = store.write(writer -> writer.dependencies().hasSignals(7, run));
      assertTrue(runIsChecked);
    }
  }

  private static DependentRun waiting(long job, Instant due, long graph) {
    return new DependentRun(
        job, due, DependentRun.State.WAITING, graph, 1, 1, null, DependentRun.Tally.NONE);
  }
}
