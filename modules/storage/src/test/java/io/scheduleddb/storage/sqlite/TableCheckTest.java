package io.scheduleddb.storage.sqlite;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.storage.RawDatabase;
import io.scheduleddb.storage.table.IntegrityCheck;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Compares the linear check with `PRAGMA integrity_check`, on tables without row checksums.
class TableCheckTest {
  private static final int PAGE_BYTES = 4096;
  private static final List<String> TREES =
      List.of("keyed", "sqlite_autoindex_numbered_1", "by_size", "of_large", "by_name");

  @TempDir Path directory;
  private Path file;

  /// The names include characters that UTF-8 and UTF-16 sort differently.
  @BeforeEach
  void createTables() throws SQLException {
    file = directory.resolve("a.db");
    RawDatabase.run(
        file,
        """
        CREATE TABLE numbered (number INTEGER PRIMARY KEY, name TEXT UNIQUE, size INTEGER) STRICT;
        CREATE INDEX by_size ON numbered (size);
        CREATE INDEX of_large ON numbered (name) WHERE size > 3;
        CREATE TABLE keyed (name TEXT, number INTEGER, PRIMARY KEY (name, number))
          STRICT, WITHOUT ROWID;
        CREATE INDEX by_name ON keyed (number, name);
        WITH RECURSIVE each(n) AS (SELECT -20 UNION ALL SELECT n + 1 FROM each WHERE n < 100)
        INSERT INTO numbered
          SELECT n, char(CASE n % 4 WHEN 0 THEN 0x1F600 WHEN 1 THEN 0xFF21 WHEN 2 THEN 0 ELSE 97 END)
            || n, nullif(n % 9, 5) FROM each;
        INSERT INTO keyed SELECT name, number FROM numbered;
        """);
  }

  private static void verify(Path database) {
    try (Session session = Session.reader(database)) {
      session.enter();
      IntegrityCheck.verify(session);
    }
  }

  private int offsetOf(String tree) throws SQLException {
    String root =
        RawDatabase.ask(file, "SELECT rootpage FROM sqlite_schema WHERE name = '" + tree + "'");
    return (Integer.parseInt(root.strip()) - 1) * PAGE_BYTES;
  }

  private static boolean sqliteAccepts(Path database) {
    try {
      return RawDatabase.ask(database, "PRAGMA integrity_check").equals("ok\n");
    } catch (SQLException _) {
      return false;
    }
  }

  @Test
  void intactTablesPass() throws IOException {
    assertTrue(sqliteAccepts(file));
    verify(file);
    verifyPagesAndCopy(file);
  }

  @Test
  @Tag("extended")
  void everyFlippedBitThatSqliteFindsIsFound() throws Exception {
    Random random = new Random(1);
    byte[] intact = Files.readAllBytes(file);
    Path damaged = directory.resolve("damaged.db");
    int found = 0;
    for (String tree : TREES) {
      int page = offsetOf(tree);
      int cells = ByteBuffer.wrap(intact).getShort(page + 5);
      for (int round = 0; round < 40; round++) {
        byte[] bytes = intact.clone();
        int offset = random.nextInt(cells, PAGE_BYTES);
        bytes[page + offset] ^= (byte) (1 << random.nextInt(Byte.SIZE));
        Files.write(damaged, bytes);
        if (!sqliteAccepts(damaged)) {
          found++;
          assertThrows(SqliteStorageException.class, () -> verify(damaged), tree + " " + offset);
          assertThrows(
              SqliteStorageException.class, () -> verifyPagesAndCopy(damaged), tree + " " + offset);
        }
      }
    }
    assertTrue(found > 170, "found " + found);
  }

  /// Backups and snapshots rely on this: `VACUUM INTO` must not hide damage by rebuilding an index.
  private void verifyPagesAndCopy(Path database) throws IOException {
    Path copy = directory.resolve("copy.db");
    Files.deleteIfExists(copy);
    try (Session session = Session.reader(database)) {
      session.enter();
      session.run("PRAGMA synchronous = OFF");
      IntegrityCheck.verifyPages(session);
      session.vacuumInto(copy);
    }
    verify(copy);
  }

  @Test
  void textIsReadAsItWasWritten() {
    try (Session session = Session.reader(file)) {
      session.enter();
      for (String text : Arrays.asList(null, "", "a\0b", "é😀")) {
        assertEquals(text, session.sql("SELECT ?").text(text).first(Row::textOrNull));
      }
      assertEquals("7", session.sql("SELECT 7").first(Row::text));
    }
  }

  @Test
  void entriesInTheWrongOrderAreFound() throws Exception {
    Path damaged = directory.resolve("damaged.db");
    for (String tree : TREES) {
      ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(file));
      // Swap the pointers to the first two cells.
      int pointers = offsetOf(tree) + 8;
      bytes.putInt(pointers, Integer.rotateLeft(bytes.getInt(pointers), Short.SIZE));
      Files.write(damaged, bytes.array());
      SqliteStorageException failure =
          assertThrows(SqliteStorageException.class, () -> verify(damaged), tree);
      assertTrue(failure.isCorrupt() && failure.getMessage().contains("order"), tree);
      assertThrows(SqliteStorageException.class, () -> verifyPagesAndCopy(damaged), tree);
    }
  }

  @Test
  void anIndexThatMissedAWriteIsFound() throws Exception {
    byte[] before = Files.readAllBytes(file);
    RawDatabase.run(file, "UPDATE numbered SET size = 0 WHERE number = 4");
    Path damaged = directory.resolve("damaged.db");
    for (String index : List.of("by_size", "of_large")) {
      byte[] bytes = Files.readAllBytes(file);
      System.arraycopy(before, offsetOf(index), bytes, offsetOf(index), PAGE_BYTES);
      Files.write(damaged, bytes);
      assertNotEquals("ok\n", RawDatabase.ask(damaged, "PRAGMA integrity_check"));
      SqliteStorageException failure =
          assertThrows(SqliteStorageException.class, () -> verify(damaged), index);
      assertTrue(failure.isCorrupt() && failure.getMessage().contains(index), index);
      assertThrows(SqliteStorageException.class, () -> verifyPagesAndCopy(damaged), index);
    }
  }
}
