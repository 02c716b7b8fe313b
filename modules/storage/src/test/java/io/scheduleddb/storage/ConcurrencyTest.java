package io.scheduleddb.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.job.JobFilter;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.testkit.cluster.Await;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Tests the writer with concurrent readers.
class ConcurrencyTest {
  private static final int TRANSACTIONS = 20_000;

  @TempDir Path directory;

  /// A reader that sees the WAL index in the middle of a commit briefly takes the write lock. A
  /// transaction that began by reading would then fail when it tried to write.
  @Test
  @Tag("extended")
  void readersNeverMakeTheWriterFail() throws InterruptedException {
    AtomicBoolean done = new AtomicBoolean();
    try (JobStore store = StoreSamples.open(directory.resolve("scheduled.db"))) {
      List<Thread> readers = new ArrayList<>();
      for (int i = 0; i < 3; i++) {
        readers.add(
            Thread.ofPlatform()
                .start(() -> {
                  while (!done.get()) {
                    store.reader().job(1);
                  }
                }));
      }
      try {
        for (int i = 0; i < TRANSACTIONS; i++) {
          long index = i;
          store.write(writer -> {
            writer.job(new JobId("none"));
            writer.applied(new LogPosition(1, index));
            return index;
          });
        }
      } finally {
        done.set(true);
        for (Thread reader : readers) {
          reader.join();
        }
      }
      assertEquals(TRANSACTIONS - 1, store.applied().index());
    }
  }

  /// Readers cache settings. Their lookups, including misses, race with every commit.
  @Test
  void aReadNeverReturnsSettingsOlderThanTheLastCommit() throws Exception {
    AtomicInteger committed = new AtomicInteger();
    AtomicBoolean done = new AtomicBoolean();
    try (JobStore store = StoreSamples.open(directory.resolve("scheduled.db"));
        ExecutorService readers = Executors.newFixedThreadPool(2)) {
      Runnable reading =
          () -> {
            for (int i = 0; !done.get(); i++) {
              int least = committed.get();
              assertTrue(least == 0 || store.reader().queues().queue("q" + least) != null);
              // This caches a miss for the queue that is created next.
              var _ = store.reader().queues().queue("q" + (least + 1));
              assertNull(store.reader().queues().queue("other" + i));
            }
          };
      List<Future<?>> results = List.of(readers.submit(reading), readers.submit(reading));
      try {
        for (int i = 1; i <= 300; i++) {
          Queue queue = Queue.unlimited("q" + i);
          store.write(writer -> {
            writer.queues().settings().put(queue);
            return true;
          });
          committed.set(i);
          assertEquals(queue, store.reader().queues().queue(queue.name()));
        }
      } finally {
        done.set(true);
      }
      for (Future<?> result : results) {
        result.get();
      }
    }
  }

  /// Uses enough readers that one is always active, as on a busy node. Each must see either the old
  /// or the new content in full.
  @Test
  @Timeout(60)
  void readersSeeTheOldOrTheNewContentDuringAReplacement() throws InterruptedException {
    Path copy = directory.resolve("copy.db");
    AtomicBoolean done = new AtomicBoolean();
    Set<Integer> seen = ConcurrentHashMap.newKeySet();
    try (JobStore store = StoreSamples.open(directory.resolve("scheduled.db"))) {
      store.copyTo(copy);
      store.write(writer -> {
        for (int i = 0; i < 500; i++) {
          writer.insert(StoreSamples.once(writer.nextNumber(NamespaceName.DEFAULT)), null);
        }
        return true;
      });
      List<Thread> readers = new ArrayList<>();
      for (int i = 0; i < 64; i++) {
        readers.add(
            Thread.ofVirtual()
                .start(() -> {
                  while (!done.get()) {
                    seen.add(store.reader().jobs(JobFilter.ALL, 0, 1000).size());
                  }
                }));
      }
      try {
        Await.SHORT.until("a read has finished", () -> !seen.isEmpty());
        store.replaceWith(copy);
      } finally {
        done.set(true);
        for (Thread reader : readers) {
          reader.join();
        }
      }
      assertTrue(Set.of(0, 500).containsAll(seen), seen::toString);
      assertEquals(0, store.reader().jobs(JobFilter.ALL, 0, 1000).size());
    }
  }

  /// Reproduces the reader's interference deterministically: the transaction must wait for the lock
  /// at its start.
  @Test
  void aTransactionTakesTheWriteLockBeforeItReads() throws Exception {
    Path file = directory.resolve("scheduled.db");
    CountDownLatch hasRead = new CountDownLatch(1);
    try (JobStore store = StoreSamples.open(file);
        Connection other = DriverManager.getConnection("jdbc:sqlite:" + file);
        Statement lock = other.createStatement();
        ExecutorService executor = Executors.newSingleThreadExecutor()) {
      lock.execute("BEGIN IMMEDIATE");
      Future<Long> index =
          executor.submit(() ->
              store.write(writer -> {
                writer.job(new JobId("none"));
                hasRead.countDown();
                writer.applied(new LogPosition(1, 7));
                return 7L;
              }));
      assertFalse(hasRead.await(300, TimeUnit.MILLISECONDS));
      lock.execute("ROLLBACK");
      assertEquals(7, index.get());
      assertEquals(7, store.applied().index());
    }
  }
}
