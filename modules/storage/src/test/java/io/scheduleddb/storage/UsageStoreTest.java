package io.scheduleddb.storage;

import static io.scheduleddb.storage.StoreSamples.at;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.access.ApiKey;
import io.scheduleddb.api.access.KeyBinding;
import io.scheduleddb.api.access.KeySecret;
import io.scheduleddb.api.access.Scope;
import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.job.ErrorType;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobMetadata;
import io.scheduleddb.api.job.JobNotifications;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.job.Streak;
import io.scheduleddb.api.namespace.Namespace;
import io.scheduleddb.api.namespace.Quota;
import io.scheduleddb.api.namespace.Usage;
import io.scheduleddb.api.schedule.Calendar;
import io.scheduleddb.api.schedule.Exclusions;
import io.scheduleddb.api.schedule.JobExclusions;
import io.scheduleddb.api.secret.Secret;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.storage.sqlite.Session;
import io.scheduleddb.storage.table.UsageMigration;
import io.scheduleddb.testkit.store.MemoryJobStore;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The usage counters of SQLite always equal a recount of the content.
@Tag("extended")
class UsageStoreTest {
  private static final List<NamespaceName> NAMES =
      List.of(NamespaceName.DEFAULT, new NamespaceName("a"), new NamespaceName("b"));

  @TempDir Path directory;

  private SqliteJobStore open() {
    return StoreSamples.open(directory.resolve("a.db"));
  }

  @Test
  void countersMatchAScanOfTheMemoryStoreAfterEveryOperation() {
    try (SqliteJobStore store = open()) {
      assertEquals(run(new MemoryJobStore(new MemoryJobStore.Files()), 7), run(store, 7));
      for (Usage.Kind kind : Usage.Kind.values()) {
        assertFalse(store.reader().namespaces().largest(kind, 3).isEmpty(), kind::name);
      }
    }
  }

  @Test
  void theMigrationCountsWhatAnUpgradedReplicaHasCountedAllAlong() throws SQLException {
    try (SqliteJobStore store = open()) {
      run(store, 11);
    }
    Path file = directory.resolve("a.db");
    String counted = RawDatabase.content(file);
    RawDatabase.run(file, "DELETE FROM namespace_usage");
    RawDatabase.run(file, "UPDATE api_key SET namespace = 'default'");

    try (Session session = Session.writer(file)) {
      UsageMigration.run(session);
    }

    assertEquals(counted, RawDatabase.content(file));
  }

  @Test
  void aFailedTransactionCountsNothing() {
    try (SqliteJobStore store = open()) {
      assertThrows(
          IllegalStateException.class,
          () ->
              store.write(writer -> {
                writer.insert(StoreSamples.once(1), null);
                throw new IllegalStateException("on purpose");
              }));
      store.write(_ -> true);

      assertEquals(Usage.NONE, store.reader().namespaces().usage(NamespaceName.DEFAULT));
    }
  }

  /// Returns the usage seen after each random operation and after each commit.
  private static List<Object> run(JobStore store, long seed) {
    Random random = new Random(seed);
    List<Object> seen = new ArrayList<>();
    store.write(writer -> {
      NAMES.stream()
          .skip(1)
          .forEach(name ->
              writer
                  .namespaces()
                  .put(
                      new Namespace(name, Quota.NONE, false, at(0), at(0), JobNotifications.NONE)));
      return true;
    });
    for (int i = 0; i < 100; i++) {
      Instant now = at(i);
      store.write(writer -> {
        for (int operation = 0; operation < 8; operation++) {
          NamespaceName name = NAMES.get(random.nextInt(NAMES.size()));
          if (random.nextInt(3) == 0) {
            changeResource(writer, name, random);
          } else {
            changeJob(writer, name, random, now);
          }
          seen.add(writer.namespaces().usage(name));
        }
        Usage.Kind kind = Usage.Kind.values()[random.nextInt(Usage.Kind.values().length)];
        return seen.add(writer.namespaces().items(NAMES.get(1), kind));
      });
      NAMES.forEach(name -> seen.add(store.reader().namespaces().usage(name)));
      seen.add(store.reader().namespaces().largest(null, 2));
      seen.add(
          store.reader().apiKeys().keys(NAMES.get(1), "", 10).stream().map(ApiKey::id).toList());
    }
    return seen;
  }

  private static String text(Random random) {
    return "xä€😀".repeat(random.nextInt(20));
  }

  private static void changeJob(
      JobStore.Writer writer, NamespaceName name, Random random, Instant now) {
    JobId id = new JobId(name.qualify("j" + random.nextInt(5)));
    JobSpec sample = StoreSamples.once(1).spec();
    JobSpec spec =
        sample.copy(it -> {
          it.id = id;
          it.metadata = new JobMetadata("n" + text(random), null, new TreeMap<>());
          it.jitter = null;
          it.exclude = JobExclusions.NOTHING;
          it.placement = QueuePlacement.NONE;
          it.notifications = JobNotifications.NONE;
        });
    Job job = writer.job(id);
    if (job == null) {
      writer.insert(
          new Job(
              writer.nextNumber(name),
              spec,
              JobStatus.PENDING,
              now,
              1,
              now,
              now,
              1,
              null,
              null,
              null,
              Streak.NONE),
          null);
      return;
    }
    Instant due = at(random.nextInt(4));
    String text = random.nextBoolean() ? null : text(random);
    switch (random.nextInt(12)) {
      case 0 -> writer.delete(job);
      case 1 -> writer.replace(job, job.replaced(spec, now, 1, now), null);
      case 2 -> writer.update(job, job.moved(JobStatus.COMPLETED, null, now));
      case 3 -> writer.redeliveries().reopen(job.number(), due);
      case 4 -> writer.purge(now.minusSeconds(20), now, random.nextInt(9));
      case 5, 6, 7 -> writer.record(job.number(), due, Outcome.FAILED, now, text);
      default -> {
        Attempt.Result result =
            new Attempt.Result(now, now, 500, text, ErrorType.values()[0], text(random), null);
        writer.record(
            job.number(),
            due,
            new Attempt(1 + random.nextInt(2), "n", 1, Duration.ZERO, result, Duration.ZERO));
      }
    }
  }

  private static void changeResource(JobStore.Writer writer, NamespaceName in, Random random) {
    String name = in.qualify("r" + random.nextInt(3));
    String text = "t" + text(random);
    switch (random.nextInt(12)) {
      case 0 -> writer.calendars().remove(name);
      case 1 -> writer.secrets().remove(name);
      case 2 -> writer.queues().settings().remove(name);
      case 3 -> writer.apiKeys().remove(name);
      case 4, 5 ->
          writer
              .calendars()
              .put(
                  new Calendar(
                      name, Exclusions.parse("zone UTC\ndates 2026-06-02"), text, 1, at(0), at(0)));
      case 6, 7 ->
          writer
              .secrets()
              .put(new Secret(name, List.of(new Secret.Sealed(text, null)), at(0), at(0)));
      case 8, 9 ->
          writer
              .queues()
              .settings()
              .put(
                  Queue.unlimited(name)
                      .copy(it -> {
                        it.paused = true;
                        it.reason = text;
                        it.signingSecret = text;
                      }));
      default ->
          writer
              .apiKeys()
              .put(
                  new ApiKey(
                      name,
                      text,
                      Set.of(Scope.READ),
                      KeyBinding.NONE.in(in),
                      List.of(new KeySecret("salt", "hash", null)),
                      at(0),
                      null,
                      null));
    }
  }
}
