package io.scheduleddb.server.data;

import io.scheduleddb.api.FailStop;
import io.scheduleddb.storage.SpaceReclaimer;
import io.scheduleddb.storage.StoreContents;
import java.io.File;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// Returns unused space to the file system, refills the [DiskReserve], and measures how the data
/// directory uses the disk. Runs once a second on the thread `disk-watch`.
public final class DiskWatch implements AutoCloseable {
  /// After measuring the store's contents, the thread waits this many times as long as that took.
  private static final int CONTENTS_PAUSE_FACTOR = 200;

  private final SpaceReclaimer reclaimer;
  private final DiskReserve reserve;
  private final Path copies;
  private final Path raft;
  private final Quarantine quarantine;
  private final FailStop failStop;
  private final CountDownLatch closed = new CountDownLatch(1);
  private final Thread thread =
      Thread.ofPlatform().name("disk-watch").daemon().unstarted(this::run);
  private volatile DiskCapacity.Footprint footprint = DiskCapacity.Footprint.NONE;
  private volatile StoreContents contents = StoreContents.UNKNOWN;
  private volatile boolean areContentsWanted = true;
  private long nextContentsNanos = System.nanoTime();

  private DiskWatch(DataDirectory directory, SpaceReclaimer reclaimer, FailStop failStop) {
    this.reclaimer = reclaimer;
    this.reserve = new DiskReserve(directory.path());
    this.raft = directory.raft();
    this.copies = directory.copies();
    this.quarantine = directory.quarantine();
    this.failStop = failStop;
  }

  /// Compacts the store if that is worthwhile, and then starts the background thread.
  public static DiskWatch start(
      DataDirectory directory, SpaceReclaimer reclaimer, FailStop failStop) {
    DiskWatch watch = new DiskWatch(directory, reclaimer, failStop);
    try {
      reclaimer.reclaimAtStartup();
      watch.measure();
    } catch (RuntimeException e) {
      // Compaction may be the first operation to read a damaged page. Report the failure to
      // `failStop`, which records the damage.
      failStop.fail("could not start", e);
      throw e;
    }
    watch.thread.start();
    return watch;
  }

  /// Returns the latest measurement. Thread-safe and non-blocking.
  public DiskCapacity.Footprint footprint() {
    return footprint;
  }

  /// Returns the last known contents of the store, and has them measured again. Thread-safe and
  /// non-blocking.
  public StoreContents contents() {
    areContentsWanted = true;
    return contents;
  }

  private void measureContents() {
    long start = System.nanoTime();
    if (areContentsWanted && start - nextContentsNanos >= 0) {
      areContentsWanted = false;
      contents = reclaimer.contents();
      nextContentsNanos = start + (System.nanoTime() - start) * CONTENTS_PAUSE_FACTOR;
    }
  }

  private void run() {
    try {
      do {
        reclaimer.reclaim();
        reserve.lend();
        reserve.refill();
        measure();
        measureContents();
      } while (!closed.await(1, TimeUnit.SECONDS));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException | Error e) {
      failStop.fail("the database can't be written", e);
    }
  }

  private void measure() {
    SpaceReclaimer.Space space = reclaimer.space();
    long temporary = space.excessWalBytes() + quarantine.bytes() + bytesIn(copies.toFile());
    long logs = space.walBytes() - space.excessWalBytes() + bytesIn(raft.toFile());
    footprint =
        new DiskCapacity.Footprint(
            space.usedBytes(), space.freeBytes(), temporary, reserve.bytes(), logs);
  }

  /// Tolerates files that are deleted meanwhile.
  private static long bytesIn(File file) {
    File[] files = file.listFiles();
    return files == null ? file.length() : Stream.of(files).mapToLong(DiskWatch::bytesIn).sum();
  }

  /// Stops the thread and waits for it to finish, so that the store can be closed afterward.
  @Override
  public void close() {
    closed.countDown();
    try {
      thread.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
