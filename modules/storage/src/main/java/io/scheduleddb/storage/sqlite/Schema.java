package io.scheduleddb.storage.sqlite;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/// Checks and migrates the database schema. The script `schema-N.sql` migrates version N-1 to N.
/// Released scripts never change.
public final class Schema {
  /// The schema that this code reads and writes.
  public static final int CURRENT = 36;

  /// The schema of release 1.1. The next one exists only while its rows are migrated.
  public static final int LAST_WITH_OLD_ROWS = 30;

  /// The schema of release 1.2, which has all values in their rows.
  public static final int LAST_WITHOUT_LONG_VALUES = 32;

  /// "SDB1", which identifies the application in the file header.
  private static final int APPLICATION_ID = 0x53444231;

  /// The oldest supported SQLite version. Older versions can lose checkpointed data if the
  /// write-ahead log is reset while a checkpoint is running.
  private static final int[] OLDEST_SQLITE = {3, 51, 3};

  /// The last schema that may have specs in `old_spec`.
  private static final int MOVES_SPECS = 16;

  /// The schema that added the usage counters.
  private static final int COUNTS_USAGE = 21;

  private static final List<String> TABLES =
      List.of("meta", "job", "spec", "job_label", "slot_entry", "ledger", "attempt");

  private final Path file;
  private final Session session;

  public Schema(Path file, Session session) {
    this.file = file;
    this.session = session;
  }

  /// Rejects a database that belongs to another application or has a newer schema. Runs before
  /// anything is written.
  public void check() {
    String sqlite = session.ask("SELECT sqlite_version()");
    int[] numbers = Arrays.stream(sqlite.split("\\.")).mapToInt(Integer::parseInt).toArray();
    require(Arrays.compare(numbers, OLDEST_SQLITE) >= 0, "needs a newer SQLite than " + sqlite);
    int owner = number(session, "PRAGMA application_id");
    boolean isNew = owner == 0 && number(session, "SELECT count(*) FROM sqlite_schema") == 0;
    require(isNew || owner == APPLICATION_ID, "belongs to another application");
    int version = version(session);
    require(
        version <= CURRENT,
        "has schema "
            + version
            + ", written by a newer version; this version supports up to "
            + CURRENT);
    if (version > 0) {
      TABLES.forEach(table -> session.ask("SELECT 1 FROM " + table + " LIMIT 1"));
    }
    if (hasLongValues(session)) {
      session.ask("SELECT 1 FROM long_value LIMIT 1");
    }
  }

  /// Rejects a file that isn't a store of the current or an earlier schema. An earlier schema is
  /// migrated when the store is opened.
  public void requireStore() {
    check();
    require(version(session) > 0, "is empty");
  }

  /// Migrates the schema up to [#LAST_WITH_OLD_ROWS]. After a crash, the migration resumes from its
  /// last commit.
  ///
  /// @param specs moves the specs out of `old_spec`; may commit at any time
  /// @param usage fills the usage counters; doesn't commit
  public void migrate(Consumer<Session> specs, Consumer<Session> usage) {
    for (int version = version(session); version < LAST_WITH_OLD_ROWS; version++) {
      if (version == MOVES_SPECS) {
        specs.accept(session);
      }
      session.run(script(version + 1));
      if (version + 1 == COUNTS_USAGE) {
        usage.accept(session);
      }
      session.run("PRAGMA application_id = " + APPLICATION_ID);
      session.run("PRAGMA user_version = " + (version + 1));
    }
    session.commit();
  }

  /// Continues [#migrate] up to the current version.
  ///
  /// @param rows empties the old tables; may commit at any time
  public void migrateRows(Runnable rows) {
    for (int version = version(session); version < CURRENT; version++) {
      if (isMovingRows(session)) {
        rows.run();
      }
      session.run(script(version + 1));
      session.run("PRAGMA user_version = " + (version + 1));
    }
    session.commit();
  }

  /// Returns whether [#migrateRows] hasn't begun.
  public static boolean hasOldRows(Session session) {
    return version(session) <= LAST_WITH_OLD_ROWS;
  }

  /// Returns whether [#migrateRows] was interrupted.
  public static boolean isMovingRows(Session session) {
    return version(session) == LAST_WITH_OLD_ROWS + 1;
  }

  /// Returns whether the database has [LongValues].
  public static boolean hasLongValues(Session session) {
    return version(session) > LAST_WITHOUT_LONG_VALUES;
  }

  private String script(int version) {
    String name = "/META-INF/scheduled-db/schema-%03d.sql".formatted(version);
    try (InputStream script = Schema.class.getResourceAsStream(name)) {
      require(script != null, "can't be migrated: " + name + " is missing");
      return new String(script.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw SqliteStorageException.of("read " + name, file, e);
    }
  }

  /// Returns the schema version of a database, or 0 if it has none yet.
  public static int version(Session session) {
    return number(session, "PRAGMA user_version");
  }

  private static int number(Session session, String query) {
    return Integer.parseInt(session.ask(query));
  }

  private void require(boolean condition, String message) {
    if (!condition) {
      throw SqliteStorageException.unsuitable(file, message);
    }
  }
}
