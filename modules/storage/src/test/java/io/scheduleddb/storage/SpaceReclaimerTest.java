package io.scheduleddb.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.log.FrozenState;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.Statement;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("extended")
class SpaceReclaimerTest {
  private static final int JOBS = 60;
  private static final String PAYLOAD = '"' + "x".repeat(200_000) + '"';

  @TempDir Path directory;

  private SqliteJobStore open() {
    return StoreSamples.open(directory.resolve("a.db"));
  }

  private static void add(SqliteJobStore store, int jobs) {
    store.write(writer -> {
      for (int i = 0; i < jobs; i++) {
        writer.insert(
            StoreSamples.carrying(writer.nextNumber(NamespaceName.DEFAULT), PAYLOAD), null);
      }
      return true;
    });
    store.checkpoint();
  }

  private static String hash(SqliteJobStore store) {
    try (FrozenState content = store.freeze()) {
      return content.hash();
    }
  }

  /// Keeps the newest job, whose pages are at the end of the file.
  private static void addAndDelete(SqliteJobStore store) {
    add(store, JOBS);
    store.write(writer -> {
      for (long number = 1; number < JOBS; number++) {
        writer.delete(Objects.requireNonNull(writer.job(number)));
      }
      return true;
    });
  }

  private void assertDeletingShrinksTheFile(SqliteJobStore store) {
    addAndDelete(store);
    String before = hash(store);
    SpaceReclaimer reclaimer = new SpaceReclaimer(store, directory);
    assertTrue(reclaimer.space().freeBytes() > 10 << 20, reclaimer.space().toString());

    reclaimer.reclaim();

    assertTrue(store.reader().size().database() < 1 << 20, store.reader().size().toString());
    assertEquals(before, hash(store));
    add(store, 1);
  }

  @Test
  void theWriteAheadLogIsTruncatedOnlyIfSpaceIsScarce() {
    try (SqliteJobStore store = open()) {
      add(store, JOBS / 10);
      SpaceReclaimer ample = new SpaceReclaimer(store, directory, () -> 1L << 30);
      ample.reclaim();
      assertTrue(ample.space().walBytes() > 1 << 20, ample.space().toString());
      new SpaceReclaimer(store, directory, () -> 16 << 20).reclaim();
      assertEquals(0, ample.space().walBytes());
    }
  }

  @Test
  void writesBetweenTwoCallsCannotFillTheDiskWithTheWriteAheadLog() {
    try (SqliteJobStore store = open()) {
      SpaceReclaimer reclaimer = new SpaceReclaimer(store, directory, () -> 8 << 20);
      reclaimer.reclaim();
      for (int i = 0; i < JOBS / 2; i++) {
        boolean _ =
            store.write(writer -> {
              writer.insert(
                  StoreSamples.carrying(writer.nextNumber(NamespaceName.DEFAULT), PAYLOAD), null);
              return true;
            });
        assertTrue(reclaimer.space().walBytes() <= 1 << 20, reclaimer.space().toString());
      }
    }
  }

  @Test
  void aNewStoreShrinksInPlace() {
    try (SqliteJobStore store = open()) {
      assertTrue(store.usage().shrinkable());
      assertDeletingShrinksTheFile(store);
    }
  }

  @Test
  void theFileShrinksWithoutAnotherWriteAfterAReadHasDelayedThat() throws Exception {
    try (SqliteJobStore store = open()) {
      addAndDelete(store);
      SpaceReclaimer reclaimer = new SpaceReclaimer(store, directory, () -> 1L << 30);
      try (Connection reader =
              DriverManager.getConnection("jdbc:sqlite:" + directory.resolve("a.db"));
          Statement statement = reader.createStatement();
          ResultSet rows = statement.executeQuery("SELECT name FROM sqlite_schema")) {
        assertTrue(rows.next());
        reclaimer.reclaim();
        assertEquals(0, reclaimer.space().freeBytes());
        assertTrue(store.reader().size().database() > 10 << 20, store.reader().size().toString());
      }

      reclaimer.reclaim();

      assertTrue(store.reader().size().database() < 1 << 20, store.reader().size().toString());
    }
  }

  @Test
  void aStoreWithoutAutoVacuumIsRewrittenAndCanShrinkFromThenOn() throws Exception {
    open().close();
    RawDatabase.run(directory.resolve("a.db"), "PRAGMA auto_vacuum = NONE; VACUUM");
    try (SqliteJobStore store = open()) {
      assertFalse(store.usage().shrinkable());
      assertDeletingShrinksTheFile(store);
      assertTrue(store.usage().shrinkable());
    }
  }
}
