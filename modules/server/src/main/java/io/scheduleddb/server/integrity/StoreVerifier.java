package io.scheduleddb.server.integrity;

import io.scheduleddb.api.FailStop;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.log.FrozenState;
import io.scheduleddb.api.store.BackupLabel;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.Snapshots;
import io.scheduleddb.api.store.StorageException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/// Verifies the whole store of a running node, and stops the node if the store is damaged. One scan
/// runs at a time, and all callers that arrive during a scan share the next one. Thread-safe.
public final class StoreVerifier {
  private static final System.Logger LOG = System.getLogger("scheduled-db");

  private final JobStore store;
  private final FailStop failStop;
  private final ReentrantLock scanning = new ReentrantLock(true);

  /// `begun` counts the scans that have started. `passed` is the sequence number of the last scan
  /// that succeeded.
  private volatile long begun;

  private long passed;

  public StoreVerifier(JobStore store, FailStop failStop) {
    this.store = store;
    this.failStop = failStop;
  }

  /// Blocks until the store has passed a scan that started after this method was called.
  ///
  /// @throws ProblemException if the store can't be verified
  public void verify() {
    long before = begun;
    scanning.lock();
    try {
      if (passed <= before) {
        long number = begun + 1;
        begun = number;
        scan();
        passed = number;
      }
    } finally {
      scanning.unlock();
    }
  }

  private void scan() {
    try (FrozenState frozen = store.freeze()) {
      frozen.verify();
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

  /// Wraps `snapshots` so that the store is verified before each snapshot or backup is made.
  public Snapshots guard(Snapshots snapshots) {
    return new Snapshots() {
      @Override
      public Copy open() {
        return verified(snapshots::open);
      }

      @Override
      public Copy backup(BackupLabel label) {
        return verified(() -> snapshots.backup(label));
      }
    };
  }

  /// Verifies the store and makes a copy, on a platform thread. Both are native code that can take
  /// minutes. A node with one CPU has one carrier thread, so on the request's virtual thread they
  /// would stop all other requests, health probes and calls.
  private Snapshots.Copy verified(Supplier<Snapshots.Copy> copy) {
    Supplier<Snapshots.Copy> work =
        () -> {
          verify();
          return copy.get();
        };
    try {
      return CompletableFuture.supplyAsync(
              work, task -> Thread.ofPlatform().name("store-copier").daemon().start(task))
          .join();
    } catch (CompletionException e) {
      if (e.getCause() instanceof RuntimeException failure) {
        throw failure;
      }
      throw e;
    }
  }
}
