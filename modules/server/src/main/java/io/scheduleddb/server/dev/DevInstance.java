package io.scheduleddb.server.dev;

import io.scheduleddb.api.FailStop;
import io.scheduleddb.api.cluster.PeerLink;
import io.scheduleddb.api.log.Peer;
import io.scheduleddb.api.service.CallSettings;
import io.scheduleddb.api.service.NodeServices;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.telemetry.Telemetry;
import io.scheduleddb.delivery.HttpCallSender;
import io.scheduleddb.scheduler.testclock.SteppedScheduler;
import io.scheduleddb.server.config.ModuleOptionsFactory;
import io.scheduleddb.server.data.DataDirectory;
import io.scheduleddb.server.data.EmptyStores;
import io.scheduleddb.server.data.TemporarySqliteStores;
import io.scheduleddb.storage.SqliteJobStore;
import io.scheduleddb.storage.SqliteSnapshots;
import io.scheduleddb.storage.StorageOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.locks.LockSupport;

/// The parts of a test node that a reset replaces: an initially empty store, a scheduler with its
/// clock, and the `dispatcher` thread that runs the scheduler.
final class DevInstance implements AutoCloseable {
  /// How often a move of the clock checks whether its wait for a worker has timed out.
  private static final Duration MOVE_POLL = Duration.ofMillis(100);

  private final Path folder;
  private final FailStop failStop;
  private final SqliteJobStore store;
  private final SteppedScheduler scheduler;
  private final CallSettings calls;
  private final SqliteSnapshots snapshots;
  private final Thread thread =
      Thread.ofPlatform().name("dispatcher").daemon().unstarted(this::run);
  private volatile boolean work;
  private volatile boolean closed;

  /// @param folder a dedicated directory, which is deleted on close
  DevInstance(
      ModuleOptionsFactory options,
      Path folder,
      Peer self,
      Instant now,
      Telemetry telemetry,
      FailStop failStop) {
    calls = options.calls();
    this.folder = folder;
    this.failStop = failStop;
    this.store =
        EmptyStores.open(
            StorageOptions.of(folder.resolve("scheduled.db")), failStop, telemetry.store());
    // Uses the system clock, because receivers check signature timestamps against it.
    HttpCallSender callSender = new HttpCallSender(options.callSender(InstantSource.system()));
    this.scheduler =
        new SteppedScheduler(
            new SteppedScheduler.Parts(
                options.scheduler(self),
                store,
                telemetry.deliveries(),
                callSender,
                options.configuration().secrets().cipher(),
                self,
                new TemporarySqliteStores(folder.resolve("scratch"))),
            now,
            this::wake);
    scheduler.awaitWorkers(InstantSource.system());
    this.snapshots = new SqliteSnapshots(store, folder.resolve("copies"), scheduler);
  }

  void start() {
    thread.start();
  }

  private void wake() {
    work = true;
    LockSupport.unpark(thread);
  }

  private void run() {
    try {
      while (!closed) {
        work = false;
        scheduler.work();
        while (!work && !closed) {
          if (scheduler.isMoving()) {
            LockSupport.parkNanos(this, MOVE_POLL.toNanos());
            break;
          }
          LockSupport.park(this);
        }
      }
    } catch (RuntimeException | Error e) {
      failStop.fail("the dispatcher failed", e);
    }
  }

  SteppedScheduler scheduler() {
    return scheduler;
  }

  /// Returns the services that handle requests.
  NodeServices services() {
    PeerLink.Handler noPeers =
        (_, _) -> {
          throw DevCluster.alone();
        };
    return new NodeServices(
        scheduler.services(), scheduler.log(), this::storage, noPeers, snapshots, scheduler, calls);
  }

  private NodeServices.Storage storage() {
    JobStore.Size size = store.reader().size();
    return new NodeServices.Storage(size.total(), size.log(), 0, 1, 0, false);
  }

  /// Stops the scheduler, but leaves the store open for the requests that are still reading it.
  void stop() {
    if (closed) {
      return;
    }
    closed = true;
    scheduler.close();
    LockSupport.unpark(thread);
    try {
      thread.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    stop();
    try {
      store.close();
      DataDirectory.delete(folder);
    } catch (IOException e) {
      throw new UncheckedIOException(folder + " can't be deleted", e);
    }
  }
}
