package io.scheduleddb.outbox;

import java.lang.System.Logger.Level;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Empties the outbox in the background: whenever it is woken, and at a fixed interval. */
final class OutboxThread {
  /** How long closing waits for requests in flight. Their rows stay in the table afterward. */
  private static final long CLOSE_TIMEOUT_MS = 2000;

  private static final long MIN_RETRY_PAUSE_MS = 1000;

  private final Flush flush;
  private final Duration interval;
  private final Semaphore wakeUps = new Semaphore(0);
  private final Thread thread = new OutboxTransactions.OwnThread(this::run);
  private final AtomicLong wakeCount = new AtomicLong();

  /** The value of {@link #wakeCount} at the start of the latest pass that succeeded. */
  private long servedCount;

  private volatile boolean isClosed;
  private volatile @Nullable Exception failure;

  @FunctionalInterface
  interface Flush {
    void run(Runnable onProgress) throws SQLException;
  }

  OutboxThread(Flush flush, Duration interval) {
    this.flush = flush;
    this.interval = interval;
  }

  synchronized void start() {
    if (thread.getState() == Thread.State.NEW) {
      thread.start();
    }
  }

  boolean isAlive() {
    return thread.isAlive();
  }

  /** Waits for a pass that follows the latest wake-up, and returns whether one has succeeded. */
  synchronized boolean awaitPass(Duration timeout) throws InterruptedException {
    long wanted = wakeCount.get();
    long end = System.nanoTime() + timeout.toNanos();
    while (servedCount < wanted && end - System.nanoTime() > 0) {
      TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
    }
    return servedCount >= wanted;
  }

  private synchronized void served(long count) {
    servedCount = count;
    notifyAll();
  }

  void wake() {
    wakeCount.incrementAndGet();
    // After a failure, only the interval causes retries, so that commits don't multiply them.
    if (failure == null && wakeUps.availablePermits() == 0) {
      wakeUps.release();
    }
  }

  Optional<Exception> failure() {
    return Optional.ofNullable(failure);
  }

  private void run() {
    try {
      do {
        flushOnce();
        long pauseMs = Math.max(interval.toMillis(), failure == null ? 0 : MIN_RETRY_PAUSE_MS);
        boolean _ = wakeUps.tryAcquire(pauseMs, TimeUnit.MILLISECONDS);
      } while (!isClosed);
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    }
  }

  private void flushOnce() {
    try {
      long count = wakeCount.get();
      // The backlog from an outage can take much longer than the outage.
      flush.run(this::clearFailure);
      served(count);
      clearFailure();
    } catch (SQLException | RuntimeException e) {
      if (failure == null && !isClosed) {
        OutboxRelay.LOG.log(Level.WARNING, "Sending the outbox failed and will be retried: " + e);
      }
      failure = e;
    }
  }

  private void clearFailure() {
    if (failure != null) {
      OutboxRelay.LOG.log(Level.INFO, "Sending the outbox works again");
    }
    failure = null;
  }

  void close() {
    isClosed = true;
    wakeUps.release();
    try {
      thread.join(CLOSE_TIMEOUT_MS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    thread.interrupt();
  }
}
