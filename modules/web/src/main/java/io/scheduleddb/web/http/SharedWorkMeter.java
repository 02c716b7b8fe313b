package io.scheduleddb.web.http;

import io.scheduleddb.api.schedule.WorkMeter;
import java.util.concurrent.locks.ReentrantLock;

/// Lets several worker threads charge their work to one request's [WorkMeter], which isn't
/// thread-safe by itself.
public final class SharedWorkMeter {
  /// A worker reports its steps in batches of this size.
  private static final int BATCH_STEPS = 1_000;

  private final WorkMeter request;
  private final ReentrantLock lock = new ReentrantLock();

  public SharedWorkMeter(WorkMeter request) {
    this.request = request;
  }

  /// Runs `work` on the calling thread and charges its calculations to the request.
  public void run(Runnable work) {
    ScopedValue.where(WorkMeter.CURRENT, new Worker()).run(work);
  }

  private void report(Runnable call) {
    lock.lock();
    try {
      call.run();
    } finally {
      lock.unlock();
    }
  }

  private final class Worker implements WorkMeter {
    private int unreported;

    @Override
    public void charge(int steps) {
      unreported += steps;
      if (unreported >= BATCH_STEPS) {
        int batch = unreported;
        unreported = 0;
        report(() -> request.charge(batch));
      }
    }

    @Override
    public void loaded(long bytes) {
      report(() -> request.loaded(bytes));
    }
  }
}
