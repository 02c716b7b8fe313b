package io.scheduleddb.storage.sqlite;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/// The schema of the database: number N is made from number N-1 by the script `schema-N.sql`.
/// Scripts that were released never change.
public final class Schema {
  /// The schema that this code reads and writes.
  public static final int CURRENT = 24;

  /// "SDB1", in the file's header: whose file it is.
  private static final int APPLICATION_ID = 0x53444231;

  /// Older ones can lose what a checkpoint moved (a reset of the log that races with it).
  private static final int[] OLDEST_SQLITE = {3, 51, 3};

  /// The last one that may have specs in `old_spec`.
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

  /// Refuses what isn't ours, before anything is written.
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
        "has schema " + version + ", made by a newer version; this one knows up to " + CURRENT);
    if (version > 0) {
      TABLES.forEach(table -> session.ask("SELECT 1 FROM " + table + " LIMIT 1"));
    }
  }

  /// Refuses what isn't a store that this code can open: one of its own schema, or of an earlier
  /// one, which is brought up to date when it is opened.
  public void requireStore() {
    check();
    require(version(session) > 0, "is empty");
  }

  /// Brings the schema up to date. Nothing is changed by halves: after a crash it goes on.
  ///
  /// @param specs moves them out of `old_spec`; commits as often as it wants to
  /// @param usage fills the usage counters; doesn't commit
  public void migrate(Consumer<Session> specs, Consumer<Session> usage) {
    for (int version = version(session); version < CURRENT; version++) {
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

  private String script(int version) {
    String name = "/META-INF/scheduled-db/schema-%03d.sql".formatted(version);
    try (InputStream script = Schema.class.getResourceAsStream(name)) {
      require(script != null, "can't be migrated: " + name + " is missing");
      return new String(script.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw SqliteStorageException.of("read " + name, file, e);
    }
  }

  /// The schema of a database; 0 when it has none yet.
  public static int version(Session session) {
    return number(session, "PRAGMA user_version");
  }

  private static int number(Session session, String query) {
    return Integer.parseInt(session.ask(query));
  }

  private void require(boolean holds, String otherwise) {
    if (!holds) {
      throw SqliteStorageException.unsuitable(file, otherwise);
    }
  }
}
