package io.scheduleddb.server.data;

import io.scheduleddb.api.FailStop;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.TemporaryStores;
import io.scheduleddb.api.telemetry.Telemetry;
import io.scheduleddb.storage.StorageOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/// Provides temporary SQLite stores, one at a time, each in a directory that is deleted afterward.
///
/// Requests run on virtual threads, which share one carrier thread per CPU. Work on a temporary
/// store is CPU-bound and would starve those threads, so the work runs on its own platform thread.
/// A failure affects only that work and never ends the process.
public final class TemporarySqliteStores implements TemporaryStores {
  /// How long a caller waits while the store is in use.
  private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(5);

  private static final FailStop FAILED =
      (what, cause) -> {
        throw new IllegalStateException(what, cause);
      };

  private final Path folder;
  private final Duration timeout;
  private final Semaphore permit = new Semaphore(1, true);

  /// @param folder a dedicated directory; leftovers from a crashed process are deleted
  public TemporarySqliteStores(Path folder) {
    this(folder, DEFAULT_TIMEOUT);
  }

  public TemporarySqliteStores(Path folder, Duration timeout) {
    this.folder = folder;
    this.timeout = timeout;
    clear();
  }

  @Override
  public <R> R withStore(Function<JobStore, R> work) {
    if (!tryAcquire()) {
      throw new ProblemException(
          Problem.Kind.UNAVAILABLE, "this node is busy with another simulation");
    }
    CompletableFuture<R> result = new CompletableFuture<>();
    Thread.ofPlatform().name("workbench").daemon().start(() -> work(work, result));
    try {
      return result.join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }

  private boolean tryAcquire() {
    try {
      return permit.tryAcquire(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private <R> void work(Function<JobStore, R> work, CompletableFuture<R> result) {
    try {
      R done = runInNewStore(work);
      permit.release();
      result.complete(done);
    } catch (RuntimeException | Error e) {
      permit.release();
      result.completeExceptionally(e);
    }
  }

  private <R> R runInNewStore(Function<JobStore, R> work) {
    clear();
    // Small caches suffice for a few thousand rows.
    var options = new StorageOptions(folder.resolve("scratch.db"), 1, 2 * 1024, 1024, 1_000);
    try (JobStore store = EmptyStores.open(options, FAILED, Telemetry.Store.NONE)) {
      return work.apply(store);
    } finally {
      clear();
    }
  }

  private void clear() {
    try {
      DataDirectory.delete(folder);
    } catch (IOException e) {
      throw new UncheckedIOException(folder + " can't be deleted", e);
    }
  }
}
