package io.scheduleddb.storage;

import static io.scheduleddb.storage.StoreSamples.at;
import static io.scheduleddb.storage.StoreSamples.attempt;
import static io.scheduleddb.storage.StoreSamples.hourly;
import static io.scheduleddb.storage.StoreSamples.labelled;
import static io.scheduleddb.storage.StoreSamples.once;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.access.ApiKey;
import io.scheduleddb.api.access.KeyBinding;
import io.scheduleddb.api.access.KeySecret;
import io.scheduleddb.api.access.Scope;
import io.scheduleddb.api.audit.AuditEntry;
import io.scheduleddb.api.audit.AuditedRequest;
import io.scheduleddb.api.delivery.DeliveryState;
import io.scheduleddb.api.delivery.Grant;
import io.scheduleddb.api.delivery.Incident;
import io.scheduleddb.api.delivery.Notification;
import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.dependency.Dependency;
import io.scheduleddb.api.dependency.DependentRun;
import io.scheduleddb.api.dependency.OutcomeSignal;
import io.scheduleddb.api.dependency.PredecessorResult;
import io.scheduleddb.api.job.HandlerKey;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobFilter;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobNotifications;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.NotificationRule;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.job.Uniqueness;
import io.scheduleddb.api.lease.QuotaWait;
import io.scheduleddb.api.log.FrozenState;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.api.log.WriteBudget;
import io.scheduleddb.api.namespace.Namespace;
import io.scheduleddb.api.namespace.Quota;
import io.scheduleddb.api.schedule.Calendar;
import io.scheduleddb.api.secret.Secret;
import io.scheduleddb.api.store.CalendarStore;
import io.scheduleddb.api.store.DependencyStore;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.JobStore.KeyUse;
import io.scheduleddb.api.store.MigrationProgress;
import io.scheduleddb.api.store.StorageHold;
import io.scheduleddb.api.store.TurnStore;
import io.scheduleddb.api.telemetry.Telemetry;
import io.scheduleddb.storage.sqlite.CheckedTable;
import io.scheduleddb.storage.sqlite.Schema;
import io.scheduleddb.storage.sqlite.Session;
import io.scheduleddb.storage.sqlite.SharedLockTest;
import io.scheduleddb.storage.sqlite.SqliteStorageException;
import io.scheduleddb.storage.table.CheckedTables;
import io.scheduleddb.storage.table.ContentHash;
import io.scheduleddb.storage.table.DigestLayout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Tests copying, replacing and hashing a store.
@Timeout(60)
@Tag("extended")
class CopyTest {
  @TempDir Path directory;

  private SqliteJobStore open(String name) {
    return StoreSamples.open(directory.resolve(name));
  }

  /// Puts rows in every table.
  private static void fill(SqliteJobStore store, int jobs, int perTransaction) {
    for (int first = 1; first <= jobs; first += perTransaction) {
      int from = first;
      store.write(writer -> {
        for (int i = from; i < Math.min(from + perTransaction, jobs + 1); i++) {
          add(writer, i);
        }
        writer.applied(new LogPosition(3, jobs));
        return true;
      });
    }
  }

  private static void add(JobStore.Writer writer, int i) {
    long number = writer.nextNumber(NamespaceName.DEFAULT);
    writer.insert(
        i == 7
            ? StoreSamples.excluding(number, "closed")
            : i % 3 == 0
                ? labelled(number, Map.of("team", "t" + i))
                : i % 3 == 1 ? once(number) : hourly(number),
        "print" + i);
    writer.put(StoreSamples.entry(100, number));
    if (i % 4 == 0) {
      writer.record(number, at(60), attempt(1));
      writer.record(number, at(60), attempt(2));
      writer.record(number, at(60), Outcome.FAILED, at(61), "because");
      writer.putIdempotencyKey("key" + i, new KeyUse(number, "print"), at(i));
    }
    if (i == 5) {
      writer.uniqueKeys().take(writer.job(number), new Uniqueness("unique", null));
      writer.put(new Grant(100, 3, List.of("n1"), 17, at(9), null));
      writer.claim(new SlotEntry(100, at(1), 1, at(1), 1), 3);
      writer.delete(Objects.requireNonNull(writer.job(number)));
      writer.calendars().put(new Calendar("closed", StoreSamples.EXCLUSIONS, "d", 7, at(1), at(2)));
      writer.calendars().saveReschedulingProgress(new CalendarStore.Change("closed", 7, 1));
      writer.calendars().setNeedsRescheduling(number, true);
      writer.put(new DeliveryState.Paused(at(1), "why", 3, at(2)));
      writer.put(new WriteBudget(WriteBudget.Stage.HELD, 1, 2, 3), new StorageHold(at(1), null));
      writer.leases().waitDeadline(1, at(1), at(2));
      Notification.Place place = new Notification.Place("http://a", true, 7, number, at(1));
      writer
          .notifications()
          .add(new Notification(place, Notification.Kind.MISSED, Outcome.MISSED, 2, at(2)));
      writer.notifications().defaults(new JobNotifications(new NotificationRule("http://b"), null));
      Notification closed = new Notification(place, Notification.Kind.CLOSED, null, 0, at(2));
      writer.health().put(Incident.of(new JobId("gone"), closed, at(3)).queued(closed, at(4)));
      writer.health().reportedUntil("q", Duration.ofHours(1), at(5));
      KeySecret secret = new KeySecret("00", "ff", null);
      writer
          .apiKeys()
          .put(
              new ApiKey(
                  "k",
                  "a",
                  Set.of(Scope.READ),
                  KeyBinding.NONE,
                  List.of(secret),
                  at(1),
                  null,
                  null));
      writer
          .audit()
          .add(
              at(1),
              new AuditEntry(
                  new AuditedRequest("a", "k", "::1", "DELETE /jobs/{id}"),
                  "x",
                  AuditEntry.Result.DONE,
                  1));
      writer
          .namespaces()
          .put(
              new Namespace(
                  new NamespaceName("billing"),
                  new Quota(
                      7,
                      new Queue.Rate(5, Duration.ofSeconds(1)),
                      new Queue.Rate(6, Duration.ofSeconds(2)),
                      3),
                  false,
                  at(1),
                  at(2),
                  JobNotifications.NONE));
      writer.secrets().put(new Secret("s", List.of(new Secret.Sealed("x", null)), at(1), at(2)));
      writer.queues().settings().put(Queue.unlimited("mail"));
      writer.statistics().count(number, at(60), Outcome.FAILED);
      writer
          .statistics()
          .countForHandler(number, new HandlerKey("mail", "send"), at(60), Outcome.FAILED);
      writer.pastSpecs().startAt(1);
      writer.pastSpecs().keep(StoreSamples.once(number), number, at(60), true);
      writer.queues().settings().hold("mail", at(9));
      TurnStore turns = writer.queues().turns();
      turns.put(
          "mail",
          new TurnStore.QueueState(7, 1, TurnStore.Position.before(QueueTicket.Stage.KEY), "k"));
      turns.put(new TurnStore.KeyLimit("mail", "eve", 1, 2, at(3), at(4)));
      turns.put(new QuotaWait("mail", 0, at(5)));
      writer.put(StoreSamples.entry(100, number));
      writer.leases().put(LeaseStoreTest.lease(number, "r-1", 70));
      DependencyStore.Writer dependencies = writer.dependencies();
      dependencies.put(new Dependency(number, "export", 1, false));
      dependencies.place(number, 1, 2, 3);
      dependencies.setMark(number, DependencyStore.Mark.RESTORED, at(9));
      dependencies.put(
          new DependentRun(
              number,
              at(60),
              DependentRun.State.SKIPPED,
              1,
              2,
              3,
              at(60),
              DependentRun.Tally.NONE));
      dependencies.put(number, at(60), new PredecessorResult("export", Outcome.FAILED, "no"));
      dependencies.put(
          new OutcomeSignal(
              1,
              at(60),
              number,
              2,
              3,
              new OutcomeSignal.Ending(Outcome.FAILED, "no", SlotEntry.Origin.SCHEDULED, false)));
      writer.leases().nextStart(NamespaceName.DEFAULT, 5);
      if (writer.leases().tokenKey() == null) {
        writer.leases().tokenKey("a2V5");
      }
      QueuePlacement line = new QueuePlacement("mail", 5, "eve");
      writer
          .queues()
          .put(new QueueTicket(number, at(60), line, at(60), at(60), QueueTicket.Stage.KEY, false));
    }
  }

  private SqliteJobStore filled(String name, int jobs) {
    SqliteJobStore store = open(name);
    fill(store, jobs, 10);
    return store;
  }

  private Path copyOf(JobStore store) {
    Path copy = directory.resolve("copy.db");
    store.copyTo(copy);
    return copy;
  }

  private static String hash(JobStore store) {
    try (FrozenState frozen = store.freeze()) {
      return frozen.hash();
    }
  }

  /// Hashes a file directly, even if the store would refuse to open it.
  private static String hash(Path file) {
    try (Session session = Session.reader(file)) {
      return session.use(ContentHash::of);
    }
  }

  @Test
  void aCopyHasTheContentOfTheStore() throws SQLException {
    SqliteJobStore store = open("a.db");
    fill(store, 50, 7);
    Path copy = directory.resolve("copy.db");
    assertEquals(new LogPosition(3, 50), store.copyTo(copy));
    fill(store, 1, 1);
    store.close();
    SqliteJobStore copied = open("copy.db");
    assertEquals(new LogPosition(3, 50), copied.applied());
    assertEquals("ok\n", RawDatabase.ask(copy, "PRAGMA integrity_check"));
    copied.close();
  }

  @Test
  void theDigestDependsOnTheContentAlone() throws SQLException {
    SqliteJobStore one = open("one.db");
    SqliteJobStore other = open("other.db");
    fill(one, 60, 1);
    fill(other, 60, 17);
    assertEquals(hash(one), hash(other));
    Path copy = copyOf(one);
    fill(other, 1, 1);
    assertNotEquals(hash(one), hash(other));
    other.replaceWith(copy);
    assertEquals(hash(one), hash(other));
    one.close();
    other.close();
  }

  /// Except for the trace and the row checksums, which older nodes don't have, and the size of a
  /// spec. `long_value` counts through the columns that refer to it; see [LongValueMigrationTest].
  @Test
  @Timeout(300) // It copies and digests the store once for each column.
  void everyColumnOfEveryTableIsInTheDigest() throws SQLException, IOException {
    filled("a.db", 20).close();
    Path file = directory.resolve("a.db");
    RawDatabase.run(file, "INSERT INTO new_cluster VALUES (1)");
    RawDatabase.run(file, "INSERT INTO job_upgrade VALUES (1, 7)");
    RawDatabase.run(file, "INSERT INTO purge_mark VALUES (7, 9)");
    RawDatabase.run(file, "INSERT INTO retry_mark VALUES (7, 9, 11)");
    RawDatabase.run(file, "INSERT INTO audit_settings VALUES (1, 1, 'DETAILED')");
    RawDatabase.run(file, "INSERT INTO audit_summary VALUES (0, 'a', 'k', 'ip', 'POST', 2)");
    RawDatabase.run(file, "INSERT INTO record_total VALUES ('team', 46)");
    RawDatabase.run(file, "INSERT INTO record_usage VALUES ('team', 'PURGE_MARK', 0, 46)");
    String before = hash(file);
    Set<String> tables = new TreeSet<>(Set.of("turn", "lease")); // Stored in slot_entry.

    for (String table :
        RawDatabase.ask(
                file,
                "SELECT name FROM sqlite_schema WHERE type = 'table' AND name NOT IN ('backup_label', 'long_value')")
            .split("\n")) {
      tables.add(table);
      assertNotEquals(
          "0\n", RawDatabase.ask(file, "SELECT count(*) FROM " + table), table + " is empty");
      for (String line : RawDatabase.ask(file, "PRAGMA table_info(" + table + ")").split("\n")) {
        String column = line.split("\\|")[1];
        Path changed = directory.resolve("changed.db");
        Files.deleteIfExists(changed);
        Files.copy(file, changed);
        change(changed, table, column);
        boolean counts =
            !Set.of("spec.trace", "spec.size").contains(table + "." + column)
                && !column.equals("checksum");
        assertEquals(counts, !before.equals(hash(changed)), table + "." + column);
      }
    }
    assertEquals(
        tables,
        new TreeSet<>(
            DigestLayout.of(Schema.CURRENT).tables().stream()
                .map(DigestLayout.Table::name)
                .toList()));
  }

  @Test
  void aChangeOfAnyCoveredColumnFailsVerification() throws SQLException, IOException {
    filled("a.db", 20).close();
    Path file = directory.resolve("a.db");
    DatabaseFiles.check(file);
    Path changed = directory.resolve("changed.db");
    for (CheckedTable table : CheckedTables.ALL) {
      for (List<String> columns :
          List.of(table.columns(), table.searchColumns(), List.of("checksum"))) {
        for (String column : columns) {
          Files.deleteIfExists(changed);
          Files.copy(file, changed);
          change(changed, table.name(), column);
          assertThrows(
              SqliteStorageException.class,
              () -> DatabaseFiles.check(changed),
              table.name() + "." + column);
        }
      }
    }
  }

  /// Changes the value of a column in one row, whatever its type and whether or not it is null.
  private static void change(Path file, String table, String column) throws SQLException {
    String type =
        RawDatabase.ask(
            file,
            "SELECT type FROM pragma_table_info('%s') WHERE name = '%s'".formatted(table, column));
    String other =
        switch (type.strip()) {
          case "TEXT", "ANY" -> "coalesce(%s, '') || 'x'";
          case "BLOB" -> "zeroblob(length(%s))";
          default -> "coalesce(%s, 0) + 1000003";
        };
    int rows =
        RawDatabase.run(
            file,
            "UPDATE %s SET %s = %s WHERE %s IS (SELECT min(%s) FROM %s)"
                .formatted(table, column, other.formatted(column), column, column, table));
    assertTrue(rows > 0, table + "." + column);
  }

  @Test
  void readsContinueDuringAReplacement() {
    SqliteJobStore store = open("a.db");
    SqliteJobStore source = filled("b.db", 30);
    Path copy = copyOf(source);
    JobStore.Reader reader = store.reader();
    assertEquals(List.of(), reader.jobs(JobFilter.ALL, 0, 10));
    store.replaceWith(copy);
    assertFalse(Files.exists(copy));
    assertEquals(10, reader.jobs(JobFilter.ALL, 0, 10).size());
    assertEquals(source.reader().counts(), reader.counts());
    assertEquals(new LogPosition(3, 30), store.applied());
    long next = store.write(each -> each.nextNumber(NamespaceName.DEFAULT));
    assertEquals(31, next);
    store.close();
    source.close();
  }

  @Test
  void anInvalidFileDoesNotReplaceTheStore() throws Exception {
    SqliteJobStore store = filled("a.db", 10);
    SqliteJobStore source = filled("b.db", 300);
    Path copy = copyOf(source);
    byte[] good = Files.readAllBytes(copy);
    byte[] damaged = good.clone();
    for (int i = good.length / 2; i < good.length / 2 + 4096; i++) {
      damaged[i] = 77;
    }
    byte[] foreign = good.clone();
    foreign[68] ^= 1;
    for (byte[] bad : List.of(damaged, foreign, new byte[0], new byte[] {1, 2, 3})) {
      Files.write(copy, bad);
      assertThrows(SqliteStorageException.class, () -> store.replaceWith(copy));
      assertEquals(10, store.reader().counts().values().stream().mapToLong(n -> n).sum() + 1);
    }
    assertThrows(
        SqliteStorageException.class, () -> store.replaceWith(directory.resolve("nothing.db")));
    assertEquals(new LogPosition(3, 10), store.applied());
    store.close();
    source.close();
  }

  /// Recreates the files that a crash after each step of a replacement would leave.
  @Test
  void aCrashLeavesTheOldOrTheNewContent() throws Exception {
    SqliteJobStore source = filled("b.db", 30);
    Path copy = copyOf(source);
    String theirs = hash(source);
    source.close();

    StorageOptions options = StorageOptions.of(directory.resolve("a.db"));
    SqliteJobStore store = filled("a.db", 10);
    String ours = hash(store);
    store.close();
    OpenDatabase closing =
        OpenDatabase.open(
            options,
            new OpenDatabase.Listeners(
                StoreSamples.NO_FAILURE, Telemetry.Store.NONE, new MigrationProgress()));
    closing.write(writer -> {
      writer.applied(new LogPosition(3, 10));
      return true;
    });
    closing.closeWhole();
    assertEquals(Set.of("a.db", "b.db", "copy.db"), files());
    SqliteJobStore before = open("a.db");
    assertEquals(ours, hash(before));
    before.close();
    DatabaseFiles.moveInto(copy, directory.resolve("a.db"));
    SqliteJobStore after = open("a.db");
    assertEquals(theirs, hash(after));
    after.close();
  }

  private Set<String> files() throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return new TreeSet<>(files.map(file -> file.getFileName().toString()).toList());
    }
  }

  @Test
  void aFrozenStateIsUnaffectedByWrites() {
    SqliteJobStore store = filled("a.db", 30);
    String then = hash(store);
    try (FrozenState frozen = store.freeze()) {
      pause(store);
      assertEquals(new LogPosition(3, 30), frozen.position());
      assertEquals(then, frozen.hash());
      assertNotEquals(then, hash(store));
    }
    store.close();
  }

  @Test
  void aReplacementWaitsForAFrozenState() throws Exception {
    SqliteJobStore store = filled("a.db", 30);
    Path copy = copyOf(store);
    String theirs = hash(store);
    pause(store);
    String ours = hash(store);
    FrozenState frozen = store.freeze();
    Thread replacing = SharedLockTest.waiting(() -> store.replaceWith(copy));
    // Otherwise a thread that reads while it holds a frozen state would deadlock.
    assertEquals(10, store.reader().jobs(JobFilter.ALL, 0, 10).size());
    assertEquals(ours, frozen.hash());
    assertTrue(Files.exists(copy), "nothing takes the place of what somebody reads");
    frozen.close();
    frozen.close();
    replacing.join();
    assertEquals(theirs, hash(store));
    store.close();
  }

  private static void pause(JobStore store) {
    store.write(writer -> {
      Job job = Objects.requireNonNull(writer.job(1));
      writer.update(job, job.moved(JobStatus.PAUSED, null, at(99)));
      return true;
    });
  }
}
