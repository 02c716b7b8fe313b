package io.scheduleddb.server;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.schedule.WorkMeter;
import io.scheduleddb.api.schedule.WorkPacer;
import io.scheduleddb.scheduler.config.SearchExecutor;
import java.util.concurrent.Semaphore;

/// Runs the dispatcher's expensive schedule searches on virtual threads, which share about half of
/// a CPU.
final class BackgroundSearches implements SearchExecutor {
  /// A search that has read more calendar data than this needs a permit. That bounds memory use,
  /// because a search holds its data even after the cache has evicted that data.
  private static final long LARGE_BYTES = 1 << 20;

  private static final int MAX_LARGE_SEARCHES = 2;

  private final WorkPacer pacer = new WorkPacer();
  private final Semaphore large = new Semaphore(MAX_LARGE_SEARCHES, true);
  private final Runnable wake;

  /// @param wake makes the dispatcher take a step
  BackgroundSearches(Runnable wake) {
    this.wake = wake;
  }

  @Override
  public void execute(NamespaceName namespace, Runnable search) {
    Thread.ofVirtual()
        .name("schedule-search")
        .start(() -> {
          try (Meter meter = new Meter(pacer.meter(namespace))) {
            ScopedValue.where(WorkMeter.CURRENT, meter).run(search);
          }
          wake.run();
        });
  }

  private final class Meter implements WorkMeter, AutoCloseable {
    private final WorkMeter paced;
    private long loadedBytes;

    Meter(WorkMeter paced) {
      this.paced = paced;
    }

    @Override
    public void charge(int steps) {
      paced.charge(steps);
    }

    @Override
    public void loaded(long bytes) {
      if (loadedBytes <= LARGE_BYTES && loadedBytes + bytes > LARGE_BYTES) {
        large.acquireUninterruptibly();
      }
      loadedBytes += bytes;
    }

    @Override
    public void close() {
      if (loadedBytes > LARGE_BYTES) {
        large.release();
      }
    }
  }
}
