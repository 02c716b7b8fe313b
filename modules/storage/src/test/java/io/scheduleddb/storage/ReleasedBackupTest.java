package io.scheduleddb.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.log.FrozenState;
import io.scheduleddb.storage.sqlite.Schema;
import io.scheduleddb.storage.sqlite.SqliteStorageException;
import io.scheduleddb.storage.table.DigestLayout;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Verifies the backup that each release wrote (`scripts/keep-data`), intact and altered.
@Tag("extended")
class ReleasedBackupTest {
  private static final Path RELEASED = Path.of("../testing/system/src/test/resources/released");
  private static final String WRONG_DIGEST = "doesn't match its digest";
  private static final String WRONG_REFERENCES = "long_value doesn't match the references to it";

  @TempDir Path directory;

  static List<String> releases() throws IOException {
    try (Stream<Path> all = Files.list(RELEASED)) {
      return all.filter(Files::isDirectory).map(each -> each.getFileName().toString()).toList();
    }
  }

  @Test
  void noLayoutIsMissing() {
    IntStream.rangeClosed(1, Schema.CURRENT)
        .filter(DigestLayout::isDefined)
        .forEach(schema -> assertFalse(DigestLayout.of(schema).tables().isEmpty()));
  }

  @ParameterizedTest
  @MethodSource("releases")
  void anIntactBackupIsAcceptedAndMigrated(String release) throws Exception {
    Path backup = unpack(release);
    assertTrue(DigestLayout.isDefined(BackupFormat.verify(backup).schema()));
    BackupFormat.unlabel(backup);
    try (SqliteJobStore store = StoreSamples.open(backup);
        FrozenState frozen = store.freeze()) {
      frozen.verify();
    }
    // Some scripts edit the text of a table's definition, which an older store must match.
    assertEquals(
        Files.readString(Path.of("src/test/resources/META-INF/golden/schema.sql")),
        RawDatabase.ask(
            backup,
            "SELECT sql || ';' FROM sqlite_schema WHERE sql IS NOT NULL ORDER BY type DESC, name"));
  }

  @ParameterizedTest
  @MethodSource("releases")
  void anAlteredLabelIsRefused(String release) throws Exception {
    assertRefused(release, "UPDATE backup_label SET slot_gap = slot_gap + 1", WRONG_DIGEST);
  }

  /// Deleting rows leaves all pages, indexes and row checksums valid. The references to long values
  /// are checked before the digest.
  @ParameterizedTest
  @MethodSource("releases")
  void missingRowsOfAnyTableAreRefused(String release) throws Exception {
    String tables =
        "SELECT name FROM sqlite_schema WHERE type = 'table' AND name <> 'backup_label'";
    int altered = 0;
    for (String table : RawDatabase.ask(unpack(release), tables).lines().toList()) {
      if (!RawDatabase.ask(unpack(release), "SELECT 1 FROM " + table + " LIMIT 1").isEmpty()) {
        // A row's checksum covers its long values.
        String earlierCheck = table.equals("long_value") ? "checksum" : WRONG_REFERENCES;
        assertRefused(release, "DELETE FROM " + table, WRONG_DIGEST, earlierCheck);
        altered++;
      }
    }
    assertTrue(altered >= 10, "tables with rows: " + altered);
  }

  /// Snapshots have no digest, so they depend on this check during a rolling upgrade.
  @Test
  void theRowChecksumsOfAnEarlierReleaseAreVerified() throws Exception {
    assertRefused("1.1", "UPDATE job SET revision = revision + 1", "checksum");
  }

  @Test
  void everyTableOfAnEarlierReleaseKeepsItsChecksums() throws Exception {
    String tables =
        "SELECT t.name FROM pragma_table_list t, pragma_table_info(t.name) c WHERE c.name = 'checksum'";
    int altered = 0;
    for (String table : RawDatabase.ask(unpack("1.1"), tables).lines().toList()) {
      if (!RawDatabase.ask(unpack("1.1"), "SELECT 1 FROM " + table).isEmpty()) {
        assertRefused("1.1", "UPDATE " + table + " SET checksum = checksum + 1", "checksum");
        altered++;
      }
    }
    assertTrue(altered >= 8, "tables with rows: " + altered);
  }

  private void assertRefused(String release, String change, String... reasons) throws Exception {
    Path backup = unpack(release);
    RawDatabase.run(backup, change);
    var refusal =
        assertThrows(SqliteStorageException.class, () -> BackupFormat.verify(backup), change);
    assertTrue(
        Stream.of(reasons).anyMatch(String.valueOf(refusal.getMessage())::contains),
        change + ": " + refusal);
    assertThrows(SqliteStorageException.class, () -> BackupFormat.verifyDownload(backup), change);
  }

  private Path unpack(String release) throws IOException {
    Path backup = directory.resolve("backup.db");
    Path packed = RELEASED.resolve(release).resolve("backup.db.gz");
    try (InputStream in = new GZIPInputStream(Files.newInputStream(packed))) {
      Files.copy(in, backup, StandardCopyOption.REPLACE_EXISTING);
    }
    return backup;
  }
}
