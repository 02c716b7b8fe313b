package io.scheduleddb.storage;

import static io.scheduleddb.storage.StoreSamples.at;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.api.store.Snapshots;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// Tests copies for other nodes. The clock is read after a copy has been made and hashed, so the
/// tests use it to inject a failure or delay at that point.
@Timeout(60)
class SqliteSnapshotsTest {
  private static final LogPosition POSITION = new LogPosition(3, 30);

  @TempDir Path directory;
  private SqliteJobStore store;
  private Path copies;

  @BeforeEach
  void fill() {
    store = StoreSamples.open(database());
    store.write(writer -> {
      for (int i = 0; i < 30; i++) {
        writer.insert(StoreSamples.once(writer.nextNumber(NamespaceName.DEFAULT)), null);
      }
      writer.applied(POSITION);
      return true;
    });
    copies = directory.resolve("copies");
  }

  @AfterEach
  void close() {
    store.close();
  }

  private Path database() {
    return directory.resolve("a.db");
  }

  private SqliteSnapshots shelf(InstantSource clock) {
    return new SqliteSnapshots(store, copies, clock);
  }

  private int count() {
    return Objects.requireNonNull(copies.toFile().list()).length;
  }

  private static Problem.Kind refusal(SqliteSnapshots shelf) {
    return assertThrows(ProblemException.class, shelf::open).problem().kind();
  }

  @Test
  void aRecentCopyIsSharedAndDeletedWhenItsLastUserClosesIt() throws IOException {
    Files.createDirectory(copies);
    Files.writeString(copies.resolve("left"), "over");
    Instant[] now = {at(0)};
    SqliteSnapshots shelf = shelf(() -> now[0]);
    assertEquals(0, count());
    Snapshots.Copy first = shelf.open();
    Snapshots.Copy second = shelf.open();
    assertEquals(1, count());
    now[0] = at(11);
    Snapshots.Copy third = shelf.open();
    assertEquals(2, count());
    assertEquals(Problem.Kind.UNAVAILABLE, refusal(shelf));
    first.close();
    first.close();
    assertEquals(2, count());
    second.close();
    third.close();
    assertEquals(0, count());
    shelf.open().close();
  }

  @Test
  void aCopyReportsItsPositionAndFileDigest() throws Exception {
    try (Snapshots.Copy copy = shelf(() -> at(0)).open()) {
      assertEquals(POSITION, copy.position());
      byte[] digest = MessageDigest.getInstance("SHA-256").digest(StoreCopies.bytes(copy));
      assertEquals(HexFormat.of().formatHex(digest), copy.sha256());
    }
  }

  @Test
  @Tag("extended")
  @EnabledOnOs(OS.LINUX)
  void aCopySucceedsEvenIfTheDiskFillsWhileItIsMade() throws IOException {
    assumeTrue(Files.isWritable(Path.of("/dev")), "needs root, for a journal beside /dev/full");
    SqliteSnapshots shelf = shelf(() -> at(0));
    Files.createSymbolicLink(copies.resolve("copy-1.db"), Path.of("/dev/full"));
    try (Snapshots.Copy copy = shelf.open()) {
      assertEquals(POSITION, copy.position());
      assertEquals(0, count());
    }
  }

  @Test
  void aFailureAfterCopyingLeaksNoFileOrPermit() {
    Throwable[] failure = {new IllegalStateException("on purpose")};
    SqliteSnapshots shelf =
        shelf(() -> {
          if (failure[0] instanceof RuntimeException e) {
            throw e;
          } else if (failure[0] instanceof Error e) {
            throw e;
          }
          return at(0);
        });
    assertThrows(IllegalStateException.class, shelf::open);
    failure[0] = new StackOverflowError();
    for (int i = 0; i < 3; i++) {
      assertThrows(StackOverflowError.class, shelf::open);
    }
    assertEquals(0, count());
    failure[0] = null;
    shelf.open().close();
  }

  @Test
  void aCopyCanBeClosedWhileAnotherIsBeingMade() throws Exception {
    CountDownLatch making = new CountDownLatch(1);
    CountDownLatch goOn = new CountDownLatch(1);
    Instant[] now = {at(0)};
    Executor own = work -> Thread.ofPlatform().start(work);
    Thread test = Thread.currentThread();
    SqliteSnapshots shelf =
        shelf(() -> {
          if (Thread.currentThread() != test && count() == 2) {
            making.countDown();
            await("the test lets the copy continue", goOn);
          }
          return now[0];
        });
    Snapshots.Copy first = shelf.open();
    now[0] = at(11);
    CompletableFuture<Snapshots.Copy> second = CompletableFuture.supplyAsync(shelf::open, own);
    await("the copy begins", making);
    CompletableFuture.runAsync(first::close, own).get(1, TimeUnit.MINUTES);
    assertEquals(1, count());
    goOn.countDown();
    second.join().close();
    assertEquals(0, count());
  }

  private static void await(String description, CountDownLatch latch) {
    try {
      assertTrue(latch.await(1, TimeUnit.MINUTES), "timed out waiting until " + description);
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }
}
