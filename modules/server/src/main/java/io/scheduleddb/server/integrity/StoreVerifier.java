package io.scheduleddb.server.integrity;

import io.scheduleddb.api.FailStop;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.log.FrozenState;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.StorageException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/// Verifies the whole store of a running node, and stops the node if the store is damaged. One scan
/// runs at a time, and all callers that arrive during a scan share the next one. Thread-safe.
///
/// The result of a long scan stays valid for as long as the scan took. It is then about as current
/// as the result of a new scan would be at its end. Without this rule, a caller that timed out
/// would start another scan with each retry, and would never get a result.
public final class StoreVerifier {
  private static final System.Logger LOG = System.getLogger("scheduled-db");

  /// A shorter scan is cheap enough to repeat for each caller.
  private static final Duration LONG_SCAN = Duration.ofSeconds(10);

  private final Supplier<FrozenState> freeze;
  private final FailStop failStop;
  private final LongSupplier nanoTime;
  private final ReentrantLock scanning = new ReentrantLock(true);

  /// `begun` counts the scans that have started. `passed` is the sequence number of the last scan
  /// that succeeded.
  private volatile long begun;

  private long passed;

  /// The time until which the last scan's result can be reused.
  private long validUntilNanos;

  public StoreVerifier(JobStore store, FailStop failStop) {
    this(store::freeze, failStop, System::nanoTime);
  }

  StoreVerifier(Supplier<FrozenState> freeze, FailStop failStop, LongSupplier nanoTime) {
    this.freeze = freeze;
    this.failStop = failStop;
    this.nanoTime = nanoTime;
    validUntilNanos = nanoTime.getAsLong();
  }

  /// Blocks until the store has passed a scan that started after this method was called, or a
  /// recent long scan.
  ///
  /// @throws ProblemException if the store can't be verified
  public void verify() {
    long before = begun;
    scanning.lock();
    try {
      long start = nanoTime.getAsLong();
      if (passed <= before && start - validUntilNanos >= 0) {
        long number = begun + 1;
        begun = number;
        scan(FrozenState::verify);
        passed = number;
        long end = nanoTime.getAsLong();
        validUntilNanos = end - start < LONG_SCAN.toNanos() ? end : end + (end - start);
      }
    } finally {
      scanning.unlock();
    }
  }

  /// Verifies only the structure of the pages. A copy is rebuilt from the rows that can be read, so
  /// verifying the copy wouldn't find all such damage.
  void verifyPages() {
    scan(FrozenState::verifyPages);
  }

  /// Stops reusing the result of the last scan, because a new failure may contradict it.
  void invalidate() {
    scanning.lock();
    try {
      validUntilNanos = nanoTime.getAsLong();
    } finally {
      scanning.unlock();
    }
  }

  private void scan(Consumer<FrozenState> check) {
    try (FrozenState frozen = freeze.get()) {
      check.accept(frozen);
    } catch (StorageException e) {
      if (e.isCorrupt()) {
        failStop.fail("the store failed verification", e);
      }
      LOG.log(System.Logger.Level.WARNING, "the store could not be verified", e);
      throw new ProblemException(
          Problem.Kind.UNAVAILABLE, "this node's store failed verification; use another node");
    }
  }

  /// Runs [#verify] on a thread of its own. A scan is native code, which would pin the carrier
  /// thread of a virtual thread.
  public CompletableFuture<Void> verifyInBackground() {
    return CompletableFuture.runAsync(
        this::verify, task -> Thread.ofPlatform().name("store-verifier").daemon().start(task));
  }
}
