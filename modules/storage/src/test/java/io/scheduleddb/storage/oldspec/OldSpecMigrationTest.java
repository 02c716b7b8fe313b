package io.scheduleddb.storage.oldspec;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.job.JobFilter;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.log.FrozenState;
import io.scheduleddb.api.schema.JobSpecCodec;
import io.scheduleddb.api.schema.SplitSpec;
import io.scheduleddb.api.store.MigrationProgress;
import io.scheduleddb.storage.ChildJvm;
import io.scheduleddb.storage.RawDatabase;
import io.scheduleddb.storage.SpecSamples;
import io.scheduleddb.storage.SqliteJobStore;
import io.scheduleddb.storage.StoreSamples;
import io.scheduleddb.storage.sqlite.Row;
import io.scheduleddb.storage.sqlite.Schema;
import io.scheduleddb.storage.sqlite.Session;
import io.scheduleddb.storage.table.UsageMigration;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Checks that migrating an earlier schema preserves every spec. `schema-015.db` has the specs of
/// [SpecSamples], at position (4, 99).
@Timeout(120)
@Tag("extended")
class OldSpecMigrationTest {
  private static final Path RELEASED = Path.of("../testing/system/src/test/resources/released");

  /// The last schema with a column for each field of a job.
  private static final int NEWEST_WITH_COLUMNS = 15;

  /// More than three pages.
  private static final int MANY = 35_000;

  @TempDir Path directory;

  private Path unpack(InputStream packed, String name) throws IOException {
    Path file = directory.resolve(name);
    try (InputStream content = new GZIPInputStream(packed)) {
      Files.copy(content, file);
    }
    return file;
  }

  private Path old(String name) throws IOException {
    return unpack(
        Objects.requireNonNull(
            OldSpecMigrationTest.class.getResourceAsStream("/META-INF/golden/schema-015.db.gz")),
        name);
  }

  private static List<JobSpec> specs(Path file) {
    try (SqliteJobStore store = StoreSamples.open(file)) {
      return store.reader().jobs(JobFilter.ALL, 0, 1000).stream().map(job -> job.spec()).toList();
    }
  }

  private static String hash(Path file) {
    try (SqliteJobStore store = StoreSamples.open(file);
        FrozenState frozen = store.freeze()) {
      return frozen.hash();
    }
  }

  /// Opens and migrates the file as the store does, but with a custom spec migration.
  private static void migrate(Path file, Consumer<Session> specs) {
    try (Session session = Session.writer(file)) {
      session.useTransactions();
      new Schema(file, session).migrate(specs, UsageMigration::run);
    }
  }

  @Test
  void everyKindOfSpecStaysTheSame() throws Exception {
    Path file = old("a.db");
    String kept = "SELECT number, fingerprint, trace, zone, queue FROM spec ORDER BY number";
    String before = RawDatabase.ask(file, kept);
    migrate(file, session -> OldSpecMigration.run(session, new MigrationProgress()));
    assertEquals(before, RawDatabase.ask(file, kept));
    assertEquals(SpecSamples.all(), specs(file));
    assertEquals(
        "0\n", RawDatabase.ask(file, "SELECT count(*) FROM sqlite_schema WHERE name = 'old_spec'"));
    assertEquals(Schema.CURRENT + "\n", RawDatabase.ask(file, "PRAGMA user_version"));
  }

  /// Otherwise upgraded replicas would differ from those that replayed the log.
  @Test
  void aMigratedSpecHasTheSameBytesAsANewOne() throws Exception {
    Path file = old("a.db");
    List<JobSpec> specs = specs(file);
    try (Session session = Session.reader(file)) {
      List<byte[]> bodies =
          session.use(_ -> session.sql("SELECT body FROM spec ORDER BY number").all(Row::bytes));
      for (int i = 0; i < specs.size(); i++) {
        assertArrayEquals(new SplitSpec(JobSpecCodec.bytes(specs.get(i))).body(), bodies.get(i));
      }
    }
  }

  /// Includes schema 14, which the first release uses.
  @Test
  void specsOfReleasedBackupsStayTheSame() throws Exception {
    List<Path> releases;
    try (Stream<Path> all = Files.list(RELEASED)) {
      releases = all.filter(Files::isDirectory).toList();
    }
    int moved = 0;
    for (Path release : releases) {
      Path file =
          unpack(
              Files.newInputStream(release.resolve("backup.db.gz")), release.getFileName() + ".db");
      if (Integer.parseInt(RawDatabase.ask(file, "PRAGMA user_version").strip())
          > NEWEST_WITH_COLUMNS) {
        continue;
      }
      List<JobSpec> before = new ArrayList<>();
      migrate(
          file,
          session -> {
            before.addAll(session.use(OldSpecMigrationTest::old));
            OldSpecMigration.run(session, new MigrationProgress());
          });
      assertTrue(before.size() > 15, "jobs are missing");
      assertEquals(before, specs(file));
      moved++;
    }
    assertTrue(moved > 0, "released data is missing");
  }

  private static List<JobSpec> old(Session session) {
    String query =
        "SELECT id, %s FROM old_spec CROSS JOIN job USING (number) ORDER BY number"
            .formatted(OldSpecColumns.NAMES);
    return session.sql(query).all(row -> OldSpecColumns.read(row, new JobId(row.text())));
  }

  @Test
  void resumesAfterAnyPage() throws Exception {
    Path file = old("a.db");
    AtomicInteger pages = new AtomicInteger();
    while (!RawDatabase.ask(file, "PRAGMA user_version").equals(Schema.LAST_WITH_OLD_ROWS + "\n")) {
      Consumer<Session> onePage =
          session -> {
            boolean more = session.use(_ -> new OldSpecMigration(session, 3, 1 << 20).movePage());
            session.use(_ -> {
              session.commit();
              return true;
            });
            if (more) {
              throw new IllegalStateException("page " + pages.incrementAndGet());
            }
          };
      try {
        migrate(file, onePage);
      } catch (IllegalStateException e) {
        assertEquals("page " + pages, e.getMessage());
      }
    }
    assertTrue(pages.get() >= SpecSamples.all().size() / 3, pages + " pages");
    assertEquals(hash(old("whole.db")), hash(file));
  }

  @Test
  void aFailedPageKeepsThePreviousPage() throws Exception {
    Path file = old("a.db");
    Consumer<Session> failing =
        session -> {
          session.use(_ -> new OldSpecMigration(session, 3, 1 << 20).movePage());
          throw new IllegalStateException("before it commits");
        };
    assertThrows(IllegalStateException.class, () -> migrate(file, failing));
    assertEquals("15\n", RawDatabase.ask(file, "PRAGMA user_version"));
    assertEquals(SpecSamples.all(), specs(file));
  }

  @Test
  void resumesAfterTheProcessIsKilled() throws Exception {
    Path file = old("killed.db");
    enlarge(file);
    Path whole = Files.copy(file, directory.resolve("whole.db"));
    assertEquals("wal\n", RawDatabase.ask(file, "PRAGMA journal_mode = WAL"));
    int kills = 0;
    for (long left = left(file); left > 10_000; left = left(file)) {
      long before = left;
      Process process = start(file);
      try {
        while (process.isAlive() && left(file) == before) {
          Thread.onSpinWait();
        }
      } finally {
        process.destroyForcibly().waitFor();
      }
      kills++;
      assertTrue(left(file) < before, "it came no further");
    }
    assertTrue(kills > 1, "it was done at once");
    assertEquals("ok\n", RawDatabase.ask(file, "PRAGMA integrity_check"));
    assertEquals(hash(whole), hash(file));
  }

  @Test
  void aCopyThatCannotBeMigratedDoesNotReplaceTheStore() throws Exception {
    Path copy = old("copy.db");
    RawDatabase.run(copy, "UPDATE spec SET kind = 99 WHERE number = 30");
    try (SqliteJobStore store = StoreSamples.open(old("a.db"))) {
      assertThrows(IllegalStateException.class, () -> store.replaceWith(copy));
      assertEquals(SpecSamples.all().size(), store.reader().jobs(JobFilter.ALL, 0, 1000).size());
      store.replaceWith(old("good.db"));
      assertEquals(SpecSamples.all().size(), store.reader().jobs(JobFilter.ALL, 0, 1000).size());
    }
  }

  private static void enlarge(Path file) throws SQLException {
    String numbers =
        "WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < " + MANY + ")";
    for (String table : new String[] {"job", "spec"}) {
      String columns =
          RawDatabase.ask(file, "SELECT group_concat(name) FROM pragma_table_info('" + table + "')")
              .strip();
      String values =
          columns.replaceFirst("number", "1000 + i").replaceFirst(",id,", ",'copy-' || i,");
      RawDatabase.run(
          file,
          "%s INSERT INTO %s (%s) SELECT %s FROM n, %s WHERE number = 4"
              .formatted(numbers, table, columns, values, table));
    }
  }

  /// Returns the number of specs that remain to be moved.
  private static long left(Path file) throws SQLException {
    String version = RawDatabase.ask(file, "PRAGMA user_version").strip();
    return switch (version) {
      case "15" -> Long.parseLong(RawDatabase.ask(file, "SELECT count(*) FROM spec").strip());
      case "16" -> Long.parseLong(RawDatabase.ask(file, "SELECT count(*) FROM old_spec").strip());
      default -> 0;
    };
  }

  private static Process start(Path file) throws IOException {
    return ChildJvm.of(Opening.class, file)
        .redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
        .start();
  }

  /// The child process.
  static final class Opening {
    private Opening() {}

    public static void main(String[] arguments) {
      StoreSamples.open(Path.of(arguments[0])).close();
    }
  }
}
