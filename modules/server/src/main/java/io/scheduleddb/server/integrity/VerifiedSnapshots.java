package io.scheduleddb.server.integrity;

import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.store.BackupLabel;
import io.scheduleddb.api.store.Snapshots;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Verifies the store before each snapshot or backup. Thread-safe.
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
  private final Runnable verification;
  private final Duration wait;
  private final Executor afterWait;

  /// The snapshot that is being prepared, or that no request has claimed yet.
  private @Nullable CompletableFuture<Copy> unclaimed;

  public VerifiedSnapshots(Snapshots snapshots, StoreVerifier verifier) {
    this(
        snapshots,
        verifier::verify,
        WAIT,
        CompletableFuture.delayedExecutor(WAIT.toMillis(), TimeUnit.MILLISECONDS));
  }

  /// @param afterWait runs a task once a finished snapshot has waited long enough for a request
  VerifiedSnapshots(Snapshots snapshots, Runnable verification, Duration wait, Executor afterWait) {
    this.snapshots = snapshots;
    this.verification = verification;
    this.wait = wait;
    this.afterWait = afterWait;
  }

  @Override
  public Copy open() {
    long deadline = System.nanoTime() + wait.toNanos();
    while (true) {
      CompletableFuture<Copy> preparation = preparation();
      awaitEnd(preparation, deadline);
      if (claim(preparation)) {
        return result(preparation);
      }
    }
  }

  @Override
  public Copy backup(BackupLabel label) {
    return result(prepare(() -> snapshots.backup(label)));
  }

  private synchronized CompletableFuture<Copy> preparation() {
    if (unclaimed != null) {
      return unclaimed;
    }
    CompletableFuture<Copy> started = prepare(snapshots::open);
    unclaimed = started;
    var _ = started.whenCompleteAsync((copy, _) -> discard(started, copy), afterWait);
    return started;
  }

  private CompletableFuture<Copy> prepare(Supplier<Copy> copy) {
    return CompletableFuture.supplyAsync(
        () -> {
          verification.run();
          return copy.get();
        },
        task -> Thread.ofPlatform().name("store-copier").daemon().start(task));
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
  @SuppressWarnings("ReferenceEquality")
  private synchronized boolean claim(CompletableFuture<Copy> preparation) {
    boolean first = preparation == unclaimed;
    if (first) {
      unclaimed = null;
    }
    return first;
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
