package io.scheduleddb.storage;

import static io.scheduleddb.storage.ValueKind.DUE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.storage.sqlite.SqliteStorageException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The values that are stored outside of their rows: their limits, damage and repair.
@Tag("extended")
class LongValueTest {
  private static final String FIRST = "a".repeat(1_000);
  private static final String SECOND = "b".repeat(1_000);

  @TempDir Path directory;
  private Path file;

  /// Job 1 has a long payload, and jobs 2 and 3 have a trace three times. Each value has two parts.
  @BeforeEach
  void write() {
    file = directory.resolve("a.db");
    try (JobStore store = StoreSamples.open(file)) {
      store.write(writer -> {
        ValueKind.PAYLOAD.storeJob(writer, 1, FIRST.substring(100));
        ValueKind.REPEATED_TRACE.storeJob(writer, 2, FIRST);
        ValueKind.REPEATED_TRACE.storeJob(writer, 3, SECOND);
        return true;
      });
    }
  }

  @Test
  void aNumberStaysTextInACopyAndThroughARepair() throws Exception {
    String reference = RawDatabase.ask(file, "SELECT max(content) FROM execution_input").strip();
    Path copy = directory.resolve("copy.db");
    try (JobStore store = StoreSamples.open(file)) {
      store.write(writer -> {
        ValueKind.REPEATED_TRACE.store(writer, 1, reference);
        return true;
      });
      store.copyTo(copy);
    }
    file = copy;
    RawDatabase.run(file, "UPDATE execution_input SET outcome = 1 WHERE job = 2");
    assertEquals(3, repair().size());
    assertEquals(reference, trace(1));
    assertEquals(SECOND, trace(3));
  }

  @Test
  void valuesAroundTheLargestReferenceAreReadBack() {
    try (JobStore store = StoreSamples.open(file)) {
      for (int size : List.of((512 << 10) - 1, 512 << 10)) {
        String value = "x".repeat(size);
        store.write(writer -> {
          writer.notes().putNote(1, DUE, ExecutionNote.PAYLOAD, value);
          return true;
        });
        assertEquals(value, store.reader().notes().payload(1, DUE));
      }
    }
    DatabaseFiles.check(file);
  }

  @Test
  void aDamagedPayloadIsNotReadAndARepairDeletesOnlyItsJob() throws Exception {
    RawDatabase.run(file, "UPDATE long_value SET part = zeroblob(512) WHERE uses = 1");
    try (JobStore store = StoreSamples.open(file)) {
      assertTrue(
          assertThrows(SqliteStorageException.class, () -> store.write(writer -> writer.job(1)))
              .isCorrupt());
    }
    assertEquals(List.of("deleted job job-1"), repair());
    assertEquals("3\n".repeat(4), RawDatabase.ask(file, "SELECT uses FROM long_value"));
  }

  @Test
  void aMissingPartIsFoundAndARepairDeletesEachRowThatSharedIt() throws Exception {
    RawDatabase.run(
        file, "DELETE FROM long_value WHERE address = (SELECT max(address) FROM long_value)");
    assertEquals(3, repair().size());
    assertEquals(FIRST, trace(2));
    assertNull(trace(3));
  }

  @Test
  void aWrongCountIsFoundAndRepairedWithoutLoss() throws Exception {
    RawDatabase.run(file, "UPDATE long_value SET uses = 2");
    assertEquals(List.of(), repair());
    assertEquals("1\n1\n3\n3\n3\n3\n", RawDatabase.ask(file, "SELECT uses FROM long_value"));
  }

  @Test
  void aPartThatIsOutOfOrderIsRepaired() throws Exception {
    String root = "SELECT rootpage FROM sqlite_schema WHERE name = 'long_value'";
    int page = (Integer.parseInt(RawDatabase.ask(file, root).strip()) - 1) * 4096;
    byte[] bytes = Files.readAllBytes(file);
    // The first cell begins with its length, in two bytes, and its address, in three.
    bytes[page + ByteBuffer.wrap(bytes).getShort(page + 8) + 2] = (byte) 0xFF;
    bytes[page + ByteBuffer.wrap(bytes).getShort(page + 10) + 2] = (byte) 0x81;
    Files.write(file, bytes);
    assertEquals(List.of("deleted job job-1"), repair());
    assertEquals(FIRST, trace(2));
  }

  @Test
  void purgingARowWithAFlippedBitInItsReferenceDeletesNoOtherValue() throws Exception {
    String others = RawDatabase.ask(file, "SELECT * FROM long_value");
    long intact =
        Long.parseLong(RawDatabase.ask(file, "SELECT max(content) FROM execution_input").strip());
    for (int bit = 19; bit < 23; bit++) {
      RawDatabase.run(
          file,
          "INSERT INTO execution_input VALUES (9, 0, '', NULL, " + (intact ^ (1L << bit)) + ", 0)");
      try (JobStore store = StoreSamples.open(file)) {
        store.write(writer -> {
          writer.notes().putNote(9, Instant.EPOCH, ExecutionNote.PAYLOAD, null);
          return true;
        });
      }
      assertEquals(others, RawDatabase.ask(file, "SELECT * FROM long_value"));
    }
  }

  /// Repairs the store, which a full check must have refused.
  private List<String> repair() {
    assertThrows(SqliteStorageException.class, () -> DatabaseFiles.check(file));
    List<String> changes = StoreRepair.discardDamaged(StorageOptions.of(file));
    DatabaseFiles.check(file);
    return changes;
  }

  private String trace(long job) {
    try (JobStore store = StoreSamples.open(file)) {
      return store.reader().notes().note(job, DUE, ExecutionNote.stackTrace(1));
    }
  }
}
