package io.scheduleddb.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobFilter;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.store.MigrationProgress;
import io.scheduleddb.api.telemetry.Telemetry;
import io.scheduleddb.storage.sqlite.Session;
import io.scheduleddb.storage.sqlite.Stopwatch;
import io.scheduleddb.storage.sqlite.WalCheckpointer;
import io.scheduleddb.storage.table.JobTable;
import io.scheduleddb.testkit.cluster.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests which thread checkpoints the write-ahead log, and how large the log grows.
@Tag("extended")
final class WalCheckpointerTest {
  private static final int LOG_PAGES = 4 * WalCheckpointer.SHORT;
  private static final String LARGE =
      "\"" + "x".repeat(4096 * WalCheckpointer.SHORT * 3 / 2) + "\"";

  @TempDir private Path directory;
  private final List<Thread> relocatable = Collections.synchronizedList(new ArrayList<>());
  private Path file;

  @BeforeEach
  void nameFile() {
    file = directory.resolve("a.db");
  }

  private SqliteJobStore open() {
    return SqliteJobStore.open(
        new StorageOptions(file, 1, 1024, 1024, LOG_PAGES),
        StoreSamples.NO_FAILURE,
        new Telemetry.Store() {
          @Override
          public void checkpointed(Duration took) {
            relocatable.add(Thread.currentThread());
          }
        });
  }

  private static Job large(long number) {
    JobSpec spec = StoreSamples.once(number).spec();
    return StoreSamples.job(
        number,
        new JobSpec(
            spec.id(),
            spec.schedule(),
            spec.bounds(),
            spec.policies(),
            StoreSamples.target(LARGE),
            spec.retry(),
            spec.labels(),
            null));
  }

  private static void write(SqliteJobStore store, Job job) {
    store.write(writer -> {
      writer.insert(job, null);
      return true;
    });
  }

  @Test
  void aLongLogIsCheckpointedInTheBackground() {
    try (SqliteJobStore store = open()) {
      relocatable.clear();
      // One commit, because an earlier one would start a sync, which can postpone the checkpoint.
      store.write(writer -> {
        for (int number = 1; number <= 3; number++) {
          writer.insert(large(number), null);
        }
        return true;
      });
    }
    assertEquals(List.of("log-mover"), relocatable.stream().map(Thread::getName).toList());
  }

  @Test
  void aCheckpointThatIsDueDuringASyncBeginsWithALaterCommit() {
    SessionFactory opening = new SessionFactory(new StorageOptions(file, 1, 1024, 1024, LOG_PAGES));
    CompletableFuture<Boolean> sync = new CompletableFuture<>();
    try (Session writer = opening.writer(new MigrationProgress());
        WalCheckpointer checkpointer =
            new WalCheckpointer(
                LOG_PAGES,
                sync::join,
                opening.reader(),
                StoreSamples.NO_FAILURE,
                new Stopwatch(took -> relocatable.add(Thread.currentThread())))) {
      try {
        writer.enter();
        for (int number = 1; number <= 3; number++) {
          commit(writer, large(number));
          checkpointer.committed(writer);
        }
        assertEquals(List.of(), relocatable);
      } finally {
        sync.complete(true);
      }
      Await.LONG.until(
          "the log is checkpointed",
          () -> {
            checkpointer.committed(writer);
            return !relocatable.isEmpty();
          });
    }
    assertEquals("log-mover", relocatable.getFirst().getName());
  }

  @Test
  void theWriterCheckpointsTheRemainderSoThatTheLogRestarts() throws IOException {
    SessionFactory opening = new SessionFactory(new StorageOptions(file, 1, 1024, 1024, LOG_PAGES));
    try (Session writer = opening.writer(new MigrationProgress());
        Session reader = opening.reader();
        WalCheckpointer checkpointer =
            new WalCheckpointer(
                LOG_PAGES,
                () -> {},
                opening.reader(),
                StoreSamples.NO_FAILURE,
                new Stopwatch(took -> relocatable.add(Thread.currentThread())))) {
      writer.enter();
      for (int number = 1; number <= 3; number++) {
        commit(writer, large(number));
      }
      // This read keeps the next commit out of the background checkpoint, however fast the disk is.
      assertEquals("3", reader.ask("SELECT count(*) FROM job"));
      commit(writer, StoreSamples.once(4));
      checkpointer.committed(writer);
      Await.LONG.until("the background checkpoint has ended", () -> !relocatable.isEmpty());
      reader.rollback();

      Await.LONG.until(
          "the writer has checkpointed",
          () -> {
            checkpointer.committed(writer);
            return relocatable.contains(Thread.currentThread());
          });
      commit(writer, StoreSamples.once(5));
      assertTrue(logPages() <= LOG_PAGES, "pages: " + logPages());
    }
  }

  @Test
  void continuousCommitsKeepTheLogShort() throws IOException {
    try (SqliteJobStore store = open()) {
      for (int job = 1; job <= 80; job++) {
        write(store, job % 4 == 0 ? large(job) : StoreSamples.once(job));
        assertTrue(logPages() <= (WalCheckpointer.BLOCKING_FACTOR + 1) * LOG_PAGES, "job " + job);
      }
      assertEquals(80, store.reader().jobs(JobFilter.ALL, 0, 1000).size());
    }
  }

  private static void commit(Session writer, Job job) {
    new JobTable(writer).insert(job, null, null);
    writer.commit();
  }

  private long logPages() throws IOException {
    return Files.size(Path.of(file + "-wal")) / 4096;
  }

  @Test
  void aBackgroundFailureAlsoFailsTheWriter() {
    List<String> reported = new ArrayList<>();
    SessionFactory opening = new SessionFactory(new StorageOptions(file, 1, 1024, 1024, LOG_PAGES));
    try (Session writer = opening.writer(new MigrationProgress())) {
      Session closed = opening.reader();
      closed.close();
      Stopwatch ignored = new Stopwatch(took -> {});
      WalCheckpointer mover =
          new WalCheckpointer(
              LOG_PAGES, () -> {}, closed, (what, cause) -> reported.add(what), ignored);
      writer.enter();
      JobTable jobs = new JobTable(writer);
      assertThrows(
          CompletionException.class,
          () -> {
            for (int number = 1; number <= 100; number++) {
              jobs.insert(large(number), null, null);
              writer.commit();
              mover.committed(writer);
            }
          });
    }
    assertEquals(List.of("the database can't be written"), reported);
  }

  @Test
  void aGrowingLogIsSyncedInTheBackgroundBeforeItsCheckpoint() {
    SessionFactory opening = new SessionFactory(new StorageOptions(file, 1, 1024, 1024, LOG_PAGES));
    List<String> syncs = Collections.synchronizedList(new ArrayList<>());
    try (Session writer = opening.writer(new MigrationProgress());
        WalCheckpointer checkpointer =
            new WalCheckpointer(
                LOG_PAGES,
                () -> syncs.add(Thread.currentThread().getName()),
                opening.reader(),
                StoreSamples.NO_FAILURE,
                new Stopwatch(took -> syncs.add("checkpoint")))) {
      writer.enter();
      new JobTable(writer).insert(large(1), null, null);
      writer.commit();
      checkpointer.committed(writer);
      checkpointer.committed(writer);
    }
    assertEquals(List.of("log-mover"), syncs);
  }
}
