package io.scheduleddb.server.integrity;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.store.BackupLabel;
import io.scheduleddb.api.store.Snapshots;
import io.scheduleddb.api.store.StorageException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Ensures that a damaged node stops instead of providing a snapshot or backup. Thread-safe.
///
/// Rows and indexes are verified once, in the copy. Only the store's pages are verified before it
/// is copied. The whole store is verified if the copy fails, or if the receiver asks for that, as
/// older releases always do.
///
/// Verifying and copying are native code, so they run on a platform thread. A node with one CPU has
/// one carrier thread, and on a virtual thread they would stop all other requests and calls.
///
/// For a large store they take longer than another node waits for a response. A request for a
/// snapshot is therefore refused with [Snapshots#STILL_PREPARING] before that node times out. The
/// work continues, and the next request gets its result.
public final class VerifiedSnapshots implements Snapshots {
  /// How long a request waits for a snapshot, and how long a finished snapshot waits for a request.
  /// Nodes of all releases wait two minutes for a response.
  private static final Duration WAIT = Duration.ofMinutes(1);

  private final Snapshots snapshots;
  private final StoreVerifier verifier;
  private final Duration wait;
  private final Executor afterWait;

  /// Keeps overlapping requests for a backup from each scanning the store before they are refused.
  private final Semaphore preparingBackup = new Semaphore(1);

  /// The snapshots that are being prepared, or that no request has claimed yet.
  private final Map<Check, CompletableFuture<Copy>> unclaimed = new EnumMap<>(Check.class);

  /// What is verified before the store is copied.
  private enum Check {
    PAGES,
    WHOLE_STORE
  }

  public VerifiedSnapshots(Snapshots snapshots, StoreVerifier verifier) {
    this(
        snapshots,
        verifier,
        WAIT,
        CompletableFuture.delayedExecutor(WAIT.toMillis(), TimeUnit.MILLISECONDS));
  }

  /// @param afterWait runs a task once a finished snapshot has waited long enough for a request
  VerifiedSnapshots(
      Snapshots snapshots, StoreVerifier verifier, Duration wait, Executor afterWait) {
    this.snapshots = snapshots;
    this.verifier = verifier;
    this.wait = wait;
    this.afterWait = afterWait;
  }

  @Override
  public Copy open() {
    return snapshot(Check.WHOLE_STORE);
  }

  @Override
  public Copy openUnverified() {
    return snapshot(Check.PAGES);
  }

  private Copy snapshot(Check check) {
    long deadline = System.nanoTime() + wait.toNanos();
    while (true) {
      CompletableFuture<Copy> preparation = preparation(check);
      awaitEnd(preparation, deadline);
      if (claim(preparation)) {
        return result(preparation);
      }
    }
  }

  @Override
  public Copy backup(BackupLabel label) {
    if (!preparingBackup.tryAcquire()) {
      throw new ProblemException(
          Problem.Kind.UNAVAILABLE, "another backup is being made or downloaded");
    }
    try {
      return result(prepare(Check.PAGES, () -> snapshots.backup(label)));
    } finally {
      preparingBackup.release();
    }
  }

  private synchronized CompletableFuture<Copy> preparation(Check check) {
    CompletableFuture<Copy> running = unclaimed.get(check);
    if (running != null) {
      return running;
    }
    CompletableFuture<Copy> started = prepare(check, snapshots::open);
    unclaimed.put(check, started);
    var _ = started.whenCompleteAsync((copy, _) -> discard(started, copy), afterWait);
    return started;
  }

  private CompletableFuture<Copy> prepare(Check check, Supplier<Copy> copy) {
    return CompletableFuture.supplyAsync(
        () -> verifyAndCopy(check, copy),
        task -> Thread.ofPlatform().name("store-copier").daemon().start(task));
  }

  private Copy verifyAndCopy(Check check, Supplier<Copy> copy) {
    switch (check) {
      case PAGES -> verifier.verifyPages();
      case WHOLE_STORE -> verifier.verify();
    }
    try {
      return copy.get();
    } catch (StorageException e) {
      verifier.invalidate();
      verifier.verify();
      throw e;
    }
  }

  private static void awaitEnd(CompletableFuture<Copy> preparation, long deadline) {
    long left = deadline - System.nanoTime();
    boolean ended =
        preparation
            .handle((_, _) -> true)
            .completeOnTimeout(false, left, TimeUnit.NANOSECONDS)
            .join();
    if (!ended) {
      throw new ProblemException(STILL_PREPARING);
    }
  }

  /// Returns whether the caller gets the result of `preparation`, which only one caller does.
  @SuppressWarnings("UndefinedEquals") // Futures are compared by identity.
  private synchronized boolean claim(CompletableFuture<Copy> preparation) {
    return unclaimed.values().remove(preparation);
  }

  private void discard(CompletableFuture<Copy> preparation, @Nullable Copy copy) {
    if (claim(preparation) && copy != null) {
      copy.close();
    }
  }

  private static Copy result(CompletableFuture<Copy> preparation) {
    try {
      return preparation.join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException failure ? failure : e;
    }
  }
}
