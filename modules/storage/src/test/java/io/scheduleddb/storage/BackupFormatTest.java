package io.scheduleddb.storage;

import static io.scheduleddb.storage.StoreSamples.at;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.Sha256;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.api.store.BackupLabel;
import io.scheduleddb.api.store.Snapshots;
import io.scheduleddb.storage.sqlite.Schema;
import io.scheduleddb.storage.sqlite.SqliteStorageException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Tests valid and invalid backup files.
@Timeout(60)
@Tag("extended")
class BackupFormatTest {
  private static final LogPosition POSITION = new LogPosition(3, 30);
  private static final BackupLabel LABEL =
      new BackupLabel(
          UUID.fromString("0198c0de-0000-7000-8000-000000000001"),
          "prod",
          Duration.ofSeconds(10),
          "n1",
          at(7));

  @TempDir Path directory;
  private SqliteJobStore store;
  private SqliteSnapshots shelf;
  private Path backup;

  @BeforeEach
  void backUp() throws IOException {
    store = StoreSamples.open(directory.resolve("a.db"));
    store.write(writer -> {
      for (int i = 0; i < 30; i++) {
        writer.insert(StoreSamples.once(writer.nextNumber(NamespaceName.DEFAULT)), null);
      }
      writer.applied(POSITION);
      return true;
    });
    shelf = new SqliteSnapshots(store, directory.resolve("copies"), () -> at(0));
    backup = directory.resolve("backup.db");
    try (Snapshots.Copy copy = shelf.backup(LABEL)) {
      assertEquals(POSITION, copy.position());
      StoreCopies.save(copy, backup);
    }
  }

  @AfterEach
  void close() {
    store.close();
  }

  private String refusal() {
    return String.valueOf(
        assertThrows(SqliteStorageException.class, () -> BackupFormat.verify(backup)).getMessage());
  }

  private void assertRefused(String why) {
    String message = refusal();
    assertTrue(message.contains(why), message);
    assertTrue(message.contains(backup.toString()), message);
  }

  @Test
  void theFileDescribesItself() throws Exception {
    byte[] before = Files.readAllBytes(backup);
    BackupFormat.Contents contents = BackupFormat.verify(backup);
    assertEquals(LABEL, contents.label());
    assertEquals(POSITION, contents.position());
    assertEquals(Schema.CURRENT, contents.schema());
    assertEquals(30, contents.jobs().get(JobStatus.PENDING));
    assertArrayEquals(before, Files.readAllBytes(backup));
    assertEquals(
        "delete\n", RawDatabase.ask(backup, "PRAGMA journal_mode"), "it can be read in place");
  }

  @Test
  void aBackupWithoutItsLabelOpensAsAStore() throws Exception {
    BackupFormat.unlabel(backup);
    assertRefused("not a backup");
    try (SqliteJobStore restored = StoreSamples.open(backup);
        var mine = store.freeze();
        var its = restored.freeze()) {
      assertEquals(POSITION, restored.applied());
      assertEquals(mine.hash(), its.hash());
    }
  }

  @Test
  void aTruncatedOrOversizedFileIsRefused() throws Exception {
    long size = Files.size(backup);
    for (long cut : new long[] {size - 1, size - 4096, size / 2, size + 1}) {
      try (RandomAccessFile file = new RandomAccessFile(backup.toFile(), "rw")) {
        file.setLength(cut);
      }
      assertRefused("has the wrong size: " + cut + " bytes");
    }
    Files.write(backup, new byte[0]);
    assertRefused("isn't a SQLite database");
    Files.writeString(backup, "rubbish ".repeat(100_000));
    assertRefused("isn't a SQLite database");
    Files.delete(backup);
    assertEquals(backup + " doesn't exist", refusal());
  }

  @Test
  void aDamagedValueIsDetectedEvenIfSqliteMissesIt() throws Exception {
    RawDatabase.run(backup, "UPDATE spec SET url = 'http://elsewhere/' WHERE number = 7");
    assertEquals("ok\n", RawDatabase.ask(backup, "PRAGMA integrity_check"));
    assertRefused("is damaged");
  }

  @Test
  void aDamagedLabelIsDetected() throws Exception {
    RawDatabase.run(backup, "UPDATE backup_label SET slot_gap = 20000");
    assertRefused("is damaged");
  }

  @Test
  void aDamagedPageIsDetected() throws Exception {
    try (RandomAccessFile file = new RandomAccessFile(backup.toFile(), "rw")) {
      file.seek(4096 * 2L);
      file.write(new byte[4096]);
    }
    assertFalse(refusal().isEmpty());
  }

  @Test
  void foreignFilesAreRefused() throws Exception {
    int newer = Schema.CURRENT + 1;
    RawDatabase.run(backup, "PRAGMA user_version = " + newer);
    assertRefused("has schema " + newer + ", written by a newer version");
    RawDatabase.run(backup, "PRAGMA application_id = 4711");
    assertRefused("belongs to another application");
  }

  @Test
  void aRunningBackupBlocksOtherBackupsButNotCopiesForNodes() {
    try (Snapshots.Copy mine = shelf.backup(LABEL)) {
      ProblemException refused = assertThrows(ProblemException.class, () -> shelf.backup(LABEL));
      assertEquals(Problem.Kind.UNAVAILABLE, refused.problem().kind());
      try (Snapshots.Copy theirs = shelf.open()) {
        assertFalse(mine.sha256().equals(theirs.sha256()));
      }
    }
    shelf.backup(LABEL).close();
  }

  @Test
  void aBackupIncludesAllEarlierWrites() {
    try (Snapshots.Copy shared = shelf.open()) {
      store.write(writer -> {
        writer.applied(new LogPosition(3, 31));
        return true;
      });
      assertEquals(POSITION, shared.position());
      try (Snapshots.Copy copy = shelf.backup(LABEL)) {
        assertEquals(31, copy.position().index());
      }
    }
  }

  @Test
  void aFailedBackupLeavesNoFile() throws Exception {
    SqliteSnapshots failing =
        new SqliteSnapshots(
            store,
            directory.resolve("copies"),
            () -> {
              throw new IllegalStateException("on purpose");
            });
    assertThrows(IllegalStateException.class, () -> failing.backup(LABEL));
    String[] left = directory.resolve("copies").toFile().list();
    assertEquals(0, left == null ? -1 : left.length);
    shelf.backup(LABEL).close();
  }

  @Test
  void theHashAloneDetectsAFlippedBitInAnyPage() throws Exception {
    BackupFormat.verifyDownload(backup);
    byte[] intact = Files.readAllBytes(backup);
    Random random = new Random(1);
    for (int page = 0; page < intact.length; page += 4096) {
      assertFlipRefused(intact, page + random.nextInt(4096));
    }
    int digest = new String(intact, StandardCharsets.ISO_8859_1).indexOf("sha256:");
    for (int offset : new int[] {-1, 0, 6, 7, 70, 71}) {
      assertFlipRefused(intact, digest + offset);
    }
  }

  private void assertFlipRefused(byte[] intact, int offset) throws IOException {
    byte[] bytes = intact.clone();
    bytes[offset] ^= 1;
    Files.write(backup, bytes);
    assertThrows(
        SqliteStorageException.class, () -> BackupFormat.verifyDownload(backup), "byte " + offset);
  }

  @Test
  void theHashCoversAllOtherBytesOfTheFile() throws Exception {
    String hash = RawDatabase.ask(backup, "SELECT substr(digest, 8) FROM backup_label").strip();
    String others = Files.readString(backup, StandardCharsets.ISO_8859_1).replace(hash, "");
    byte[] expected = Sha256.newDigest().digest(others.getBytes(StandardCharsets.ISO_8859_1));
    assertEquals(HexFormat.of().formatHex(expected), hash);
  }
}
