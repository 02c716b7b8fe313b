package io.scheduleddb.storage;

import static io.scheduleddb.storage.StoreSamples.T0;
import static io.scheduleddb.storage.StoreSamples.at;
import static io.scheduleddb.storage.StoreSamples.attempt;
import static io.scheduleddb.storage.StoreSamples.hourly;
import static io.scheduleddb.storage.StoreSamples.once;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobFilter;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.JobStore.KeyUse;
import io.scheduleddb.api.store.JobStore.Sweep;
import io.scheduleddb.api.store.JobStore.Writer;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests which rows a purge deletes and which it keeps.
class PurgeTest {
  @TempDir Path directory;
  private SqliteJobStore store;

  @BeforeEach
  void open() {
    store = StoreSamples.open(directory.resolve("a.db"));
  }

  @AfterEach
  void close() {
    store.close();
  }

  private void write(Consumer<Writer> work) {
    store.write(writer -> {
      work.accept(writer);
      return true;
    });
  }

  private int purge(Instant before, int limit) {
    return store.write(writer -> writer.purge(before, before, limit)).rows();
  }

  private static void finish(Writer writer, Job job, long second) {
    writer.insert(job, null);
    ended(writer, job.number(), second);
    writer.update(job, job.moved(JobStatus.COMPLETED, null, at(second)));
  }

  private static void ended(Writer writer, long job, long second) {
    writer.record(job, at(second), attempt(1));
    writer.record(job, at(second), attempt(2));
    writer.record(job, at(second), Outcome.COMPLETED, at(second), null);
  }

  @Test
  void purgesOldFinishedJobsWithAllTheirData() {
    write(writer -> {
      finish(writer, once(1), 10);
      finish(writer, once(2), 20);
      writer.insert(once(3), null);
    });
    assertEquals(
        new JobStore.Purged(4, 1), store.write(writer -> writer.purge(at(20), at(20), 100)));
    assertEquals(
        new JobStore.Purged(0, 0), store.write(writer -> writer.purge(at(20), at(20), 100)));
    assertNull(store.reader().job(1));
    assertEquals(2, store.reader().jobs(JobFilter.ALL, 0, 10).size());
    assertEquals(1, store.reader().counts().get(JobStatus.COMPLETED));
    assertEquals(1, store.reader().executions(2, null, 10).size());
  }

  @Test
  void pinnedJobsStayAndDoNotBlockLaterOnes() {
    write(writer -> {
      for (int number = 1; number <= 10; number++) {
        finish(writer, once(number), 10);
      }
    });
    assertEquals(
        new JobStore.Purged(4, 1),
        store.write(writer ->
            writer.purge(at(20), at(20), 4, job -> job.number() < 10, _ -> false, Sweep.ALL)));
    assertNull(store.reader().job(10));
    assertEquals(9, store.reader().counts().get(JobStatus.COMPLETED));
  }

  @Test
  void aMarkerIsPurgedOnceAndStaysUncountedAfterARepair() {
    write(writer -> finish(writer, once(1), 10));
    assertEquals(
        new JobStore.Purged(4, 1),
        store.write(writer -> writer.purge(at(20), at(20), 100, _ -> false, _ -> true, Sweep.ALL)));
    store.close();
    assertEquals(
        List.of(), StoreRepair.discardDamaged(StorageOptions.of(directory.resolve("a.db"))));
    open();

    assertEquals(0, purge(at(20), 100));
    assertEquals(
        List.of(true),
        store.reader().jobs(JobFilter.ALL, 0, 10).stream().map(Job::isDeclarationMarker).toList());
    assertEquals(0, store.reader().counts().get(JobStatus.COMPLETED));
  }

  @Test
  void purgesTheOldHistoryOfAnActiveJobButKeepsTheJob() {
    write(writer -> {
      writer.insert(hourly(1), null);
      ended(writer, 1, 10);
      ended(writer, 1, 20);
      writer.record(1, at(5), attempt(1));
    });
    assertEquals(3, purge(at(20), 100));
    assertEquals(
        List.of(at(20), at(5)),
        store.reader().executions(1, null, 10).stream().map(e -> e.due()).toList(),
        "what is recent and what is open stays");
  }

  @Test
  void purgesTheHistoryOfADeletedJobRegardlessOfAge() {
    write(writer -> {
      writer.insert(hourly(1), null);
      ended(writer, 1, 10);
      writer.delete(hourly(1));
    });
    assertEquals(4, purge(T0, 100), "two attempts, an outcome, the mark");
    assertEquals(0, purge(T0, 100));
  }

  @Test
  void purgesOldIdempotencyKeys() {
    write(writer -> {
      writer.putIdempotencyKey("old", new KeyUse(1, null), at(10));
      writer.putIdempotencyKey("new", new KeyUse(1, null), at(20));
    });
    assertEquals(1, purge(at(20), 100));
    assertNull(store.write(writer -> writer.idempotencyKey("old")));
    assertEquals(new KeyUse(1, null), store.write(writer -> writer.idempotencyKey("new")));
  }

  @Test
  void aPurgeStopsAtItsLimitAndTheNextOneContinues() {
    write(writer -> {
      finish(writer, hourly(1), 10);
      ended(writer, 1, 11);
      writer.insert(hourly(2), null);
      ended(writer, 2, 10);
      writer.insert(hourly(3), null);
      ended(writer, 3, 10);
      writer.delete(hourly(3));
      writer.putIdempotencyKey("old", new KeyUse(1, null), at(10));
    });
    int rows = 7 + 3 + 4 + 1;
    for (int left = rows; left >= 2; left -= 2) {
      assertEquals(2, purge(at(100), 2), left + " left");
    }
    assertEquals(1, purge(at(100), 2));
    assertEquals(0, purge(at(100), 2));
  }

  @Test
  void aHalfPurgedExecutionNeverLooksOpen() {
    write(writer -> {
      writer.insert(hourly(1), null);
      ended(writer, 1, 10);
    });
    for (int i = 0; i < 3; i++) {
      store
          .reader()
          .executions(1, null, 10)
          .forEach(execution -> assertEquals(Outcome.COMPLETED, execution.outcome()));
      assertEquals(1, purge(at(100), 1));
    }
  }
}
