package io.scheduleddb.server.integrity;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.fail;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.store.BackupLabel;
import io.scheduleddb.api.store.Snapshots;
import io.scheduleddb.api.telemetry.Telemetry;
import io.scheduleddb.storage.BackupFormat;
import io.scheduleddb.storage.SqliteJobStore;
import io.scheduleddb.storage.SqliteSnapshots;
import io.scheduleddb.storage.StorageOptions;
import io.scheduleddb.testkit.cluster.Await;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

class VerifiedSnapshotsTest {
  private static final Duration LONG_ENOUGH = Duration.ofMinutes(1);
  private static final BackupLabel LABEL =
      new BackupLabel(new UUID(0, 1), "c", Duration.ofSeconds(10), "n1", Instant.EPOCH);

  private final CompletableFuture<Void> verified = new CompletableFuture<>();
  private final AtomicInteger verifications = new AtomicInteger();
  private final BlockingQueue<Runnable> afterWait = new LinkedBlockingQueue<>();

  private final List<String> stops = new CopyOnWriteArrayList<>();
  private final AtomicLong nanos = new AtomicLong();
  @TempDir private Path directory;
  private SqliteJobStore store;

  @BeforeEach
  void openStore() {
    store =
        SqliteJobStore.open(
            StorageOptions.of(directory.resolve("scheduled.db")),
            (what, cause) -> fail(what, cause),
            Telemetry.Store.NONE);
  }

  @AfterEach
  void closeStore() {
    store.close();
  }

  @Test
  void aRetryGetsTheSnapshotThatAnEarlierRequestStarted() throws InterruptedException {
    Snapshots snapshots = snapshots(Duration.ZERO, this::slowVerification);
    assertStillPreparing(snapshots);
    assertStillPreparing(snapshots);
    verified.complete(null);
    Runnable discard = afterWait.take();
    try (Snapshots.Copy copy = snapshots.open()) {
      discard.run();
      assertEquals(copy.size(), copies()[0].length());
    }
    assertEquals(1, verifications.get());
    assertEquals(0, copies().length);
  }

  @Test
  void aSnapshotThatNoRequestClaimsIsDeleted() throws InterruptedException {
    assertStillPreparing(snapshots(Duration.ZERO, this::slowVerification));
    verified.complete(null);
    Runnable discard = afterWait.take();
    assertEquals(1, copies().length);
    discard.run();
    assertEquals(0, copies().length);
  }

  @Test
  void concurrentRequestsEachGetASnapshot() throws Exception {
    Snapshots snapshots = snapshots(LONG_ENOUGH, this::slowVerification);
    try (ExecutorService requests = Executors.newVirtualThreadPerTaskExecutor()) {
      Future<Snapshots.Copy> first = requests.submit(snapshots::open);
      Future<Snapshots.Copy> second = requests.submit(snapshots::open);
      verified.complete(null);
      try (Snapshots.Copy kept = second.get()) {
        first.get().close();
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        kept.writeTo(bytes);
        assertEquals(kept.size(), bytes.size());
      }
    }
    assertEquals(0, copies().length);
  }

  @Test
  void theVerificationRunsOffTheCarrierThreadsAndEachFailureReachesOneRequest() throws Exception {
    Snapshots snapshots =
        snapshots(
            LONG_ENOUGH,
            () -> {
              throw new ProblemException(
                  Problem.Kind.UNAVAILABLE,
                  verifications.incrementAndGet()
                      + " virtual: "
                      + Thread.currentThread().isVirtual());
            });

    assertEquals("1 virtual: false", refusal(snapshots::open));
    assertEquals("2 virtual: false", refusal(snapshots::open));
    assertEquals("3 virtual: false", refusal(() -> snapshots.backup(LABEL)));
  }

  @Test
  void aSnapshotWithoutVerificationIsNotGivenToAReceiverThatNeedsIt() throws Exception {
    Snapshots snapshots = snapshots(Duration.ZERO, this::slowVerification);
    assertThrows(ProblemException.class, snapshots::openUnverified);
    assertStillPreparing(snapshots);
    verified.complete(null);
    afterWait.take().run();
    afterWait.take().run();
    assertEquals(2, verifications.get());
    assertEquals(0, copies().length);
  }

  @Test
  void damagedRowsAreLeftToTheReceiverOnlyIfItAsksForThat() throws Exception {
    Snapshots snapshots = snapshots(LONG_ENOUGH, () -> {});
    addDamagedRow();
    snapshots.openUnverified().close();
    assertEquals(List.of(), stops);
    assertThrows(ProblemException.class, snapshots::open);
    assertEquals(List.of("the store failed verification"), stops);
  }

  @Test
  void aDamagedBackupStopsTheNodeEvenAfterARecentLongScan() throws Exception {
    Snapshots snapshots =
        snapshots(LONG_ENOUGH, () -> nanos.compareAndSet(0, Duration.ofHours(1).toNanos()));
    snapshots.open().close();
    addDamagedRow();
    assertThrows(ProblemException.class, () -> snapshots.backup(LABEL));
    assertEquals(List.of("the store failed verification"), stops);
    assertEquals(0, copies().length);
  }

  @Test
  void anOverlappingBackupIsRefusedWithoutAScan() throws Exception {
    Snapshots snapshots = snapshots(LONG_ENOUGH, this::slowVerification);
    CompletableFuture<Snapshots.Copy> first =
        CompletableFuture.supplyAsync(() -> snapshots.backup(LABEL));
    Await.SHORT.untilEquals("the number of scans", 1, verifications::get);
    assertThrows(ProblemException.class, () -> snapshots.backup(LABEL));
    verified.complete(null);
    first.get().close();
    assertEquals(1, verifications.get());
  }

  /// Replaces the store with that of release 1.1, and flips a bit in the name of a namespace.
  private void addDamagedRow() throws IOException {
    Path copy = directory.resolve("released.db");
    Path packed = Path.of("../testing/system/src/test/resources/released/1.1/backup.db.gz");
    try (InputStream in = new GZIPInputStream(Files.newInputStream(packed))) {
      Files.copy(in, copy);
    }
    BackupFormat.unlabel(copy);
    store.replaceWith(copy);
    Path file = directory.resolve("scheduled.db");
    String bytes = Files.readString(file, StandardCharsets.ISO_8859_1);
    Files.writeString(file, bytes.replace("billing", "billinf"), StandardCharsets.ISO_8859_1);
  }

  private Snapshots snapshots(Duration wait, Runnable verification) {
    Snapshots copies =
        new SqliteSnapshots(store, directory.resolve("copies"), InstantSource.system());
    StoreVerifier verifier =
        new StoreVerifier(
            () -> {
              verification.run();
              return store.freeze();
            },
            (what, _) -> stops.add(what),
            nanos::get);
    return new VerifiedSnapshots(copies, verifier, wait, afterWait::add);
  }

  private void slowVerification() {
    verifications.incrementAndGet();
    verified.join();
  }

  private File[] copies() {
    return directory.resolve("copies").toFile().listFiles();
  }

  private static void assertStillPreparing(Snapshots snapshots) {
    assertEquals(
        Snapshots.STILL_PREPARING, assertThrows(ProblemException.class, snapshots::open).problem());
  }

  private static String refusal(Executable request) throws Exception {
    try (ExecutorService requests = Executors.newVirtualThreadPerTaskExecutor()) {
      return requests
          .submit(() -> assertThrows(ProblemException.class, request).problem().detail())
          .get();
    }
  }
}
