package io.scheduleddb.storage;

import static io.scheduleddb.storage.StoreSamples.at;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.log.FrozenState;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.api.store.BackupLabel;
import io.scheduleddb.api.store.Snapshots;
import io.scheduleddb.api.telemetry.Telemetry;
import io.scheduleddb.storage.image.PinnedImage;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Copies of a store whose disk has no room for a second database file.
@Timeout(120)
@Tag("extended")
class StreamedCopyTest {
  @TempDir Path directory;
  private SqliteJobStore store;
  private SqliteSnapshots snapshots;
  private long freeBytes = 1 << 20;

  @BeforeEach
  void fill() {
    store = open("a.db");
    add(200, "kept");
    snapshots =
        new SqliteSnapshots(store, directory.resolve("copies"), () -> at(0), () -> freeBytes);
  }

  @AfterEach
  void close() {
    store.close();
  }

  /// Uses a short write-ahead log, so that a few commits trigger a checkpoint.
  private SqliteJobStore open(String name) {
    return SqliteJobStore.open(
        new StorageOptions(directory.resolve(name), 2, 256, 256, 100),
        StoreSamples.NO_FAILURE,
        Telemetry.Store.NONE);
  }

  private void add(int jobs, String word) {
    for (int i = 0; i < jobs; i++) {
      store.write(writer -> {
        long number = writer.nextNumber(NamespaceName.DEFAULT);
        writer.insert(StoreSamples.carrying(number, '"' + word.repeat(2_000) + '"'), null);
        writer.applied(new LogPosition(1, number));
        return true;
      });
    }
  }

  private void delete(long first, long last) {
    store.write(writer -> {
      for (long number = first; number <= last; number++) {
        writer.delete(Objects.requireNonNull(writer.job(number)));
      }
      return true;
    });
  }

  private static String hash(SqliteJobStore store) {
    try (FrozenState content = store.freeze()) {
      return content.hash();
    }
  }

  @Test
  void aCopyTakesNoSpaceAndIsUnaffectedByLaterWrites() throws Exception {
    String before = hash(store);
    Path received = directory.resolve("received.db");
    try (Snapshots.Copy copy = snapshots.open()) {
      assertArrayEquals(new String[0], directory.resolve("copies").toFile().list());
      delete(1, 150);
      add(300, "later");
      store.checkpoint();
      new SpaceReclaimer(store, directory).reclaim();
      byte[] digest = MessageDigest.getInstance("SHA-256").digest(StoreCopies.bytes(copy));
      assertEquals(copy.sha256(), HexFormat.of().formatHex(digest));
      assertEquals(new LogPosition(1, 200), copy.position());
      StoreCopies.save(copy, received);
    }
    try (SqliteJobStore member = open("b.db")) {
      member.replaceWith(received);
      assertEquals(before, hash(member));
    }
  }

  @Test
  void aCopyIsRefusedIfItsCheckpointWouldFillTheDisk() {
    store.checkpoint();
    add(5, "not checkpointed");
    freeBytes = 4_096;
    ProblemException refusal = assertThrows(ProblemException.class, snapshots::open);
    assertEquals(Problem.Kind.CAPACITY, refusal.problem().kind());

    store.checkpoint();
    freeBytes = 0;
    try (Snapshots.Copy copy = snapshots.open()) {
      assertEquals(new LogPosition(1, 205), copy.position());
    }
  }

  @Test
  void aBackupIsLabeledWithoutChangingTheStore() throws Exception {
    BackupLabel label =
        new BackupLabel(new UUID(1, 2), "o'clock", Duration.ofSeconds(10), "n1", at(7));
    delete(1, 20);
    String before = hash(store);
    Path backup = directory.resolve("backup.db");
    try (Snapshots.Copy copy = snapshots.backup(label)) {
      assertArrayEquals(new String[0], directory.resolve("copies").toFile().list());
      add(100, "later");
      StoreCopies.save(copy, backup);
    }
    assertEquals(label, BackupFormat.verify(backup).label());
    assertEquals(
        "0\n", RawDatabase.ask(directory.resolve("a.db"), "SELECT count(*) FROM backup_label"));
    BackupFormat.unlabel(backup);
    try (SqliteJobStore restored = open("backup.db")) {
      assertEquals(before, hash(restored));
    }
  }

  /// Fragments can remain in the unused part of pages that are still in use.
  @Test
  void aCopyHasZerosInsteadOfFreePages() throws Exception {
    add(50, "secret");
    delete(201, 250);
    try (Snapshots.Copy copy = snapshots.open()) {
      String text = new String(StoreCopies.bytes(copy), StandardCharsets.ISO_8859_1);
      assertTrue(text.contains("keptkept"));
      int remaining = text.length() - text.replace("secret", "").length();
      assertTrue(remaining < 4_096, remaining + " of 600,000 deleted bytes are in the copy");
    }
  }

  @Test
  void theFileIsNotPinnedWhileAnOlderReadKeepsCommitsOutOfIt() {
    try (FrozenState _ = store.freeze()) {
      add(1, "later");
      assertNull(store.tryPin());
    }
    try (PinnedImage image = store.tryPin()) {
      assertNotNull(image);
      assertEquals(new LogPosition(1, 201), image.position());
    }
  }

  @Test
  void theLogThatGrewDuringADownloadIsTruncatedAfterward() {
    try (Snapshots.Copy _ = snapshots.open()) {
      add(300, "later");
    }
    assertTrue(store.reader().size().log() > 2 << 20);
    new SpaceReclaimer(store, directory).reclaim();
    assertEquals(0, store.reader().size().log());
  }
}
