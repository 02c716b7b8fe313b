package io.scheduleddb.client;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/** Counts the handlers that a worker can still start, so that it leases only that many jobs. */
final class HandlerSlots implements PollSlots {
  /**
   * How long a poll waits for a full set of slots. Without this wait, a worker with short handlers
   * would ask for the first slot that becomes free, and lease only a few jobs per request.
   */
  private static final long LINGER_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private final int perPoll;
  private int free;
  private int threadsWithHeldLeases;
  private boolean isClosed;

  HandlerSlots(int total, int perPoll) {
    this.free = total;
    this.perPoll = perPoll;
  }

  /** Waits for at least one slot and takes as many as one poll can use. Returns 0 once closed. */
  @Override
  public int take() throws InterruptedException {
    lock.lock();
    try {
      do {
        while (mustPollWait()) {
          changed.await();
        }
        long left = LINGER_NANOS;
        while (free < perPoll && left > 0) {
          left = changed.awaitNanos(left);
        }
      } while (mustPollWait());
      int taken = isClosed ? 0 : Math.min(free, perPoll);
      free -= taken;
      return taken;
    } finally {
      lock.unlock();
    }
  }

  private boolean mustPollWait() {
    return (free == 0 || threadsWithHeldLeases > 0) && !isClosed;
  }

  @Override
  public void beginHeldLeases() {
    addThreadsWithHeldLeases(1);
  }

  @Override
  public boolean takeForHeldLease(long timeoutNanos) throws InterruptedException {
    lock.lock();
    try {
      for (long left = timeoutNanos; left > 0 && !isClosed; left = changed.awaitNanos(left)) {
        if (free > 0) {
          free--;
          return true;
        }
      }
      return false;
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void endHeldLeases() {
    addThreadsWithHeldLeases(-1);
  }

  private void addThreadsWithHeldLeases(int change) {
    lock.lock();
    try {
      threadsWithHeldLeases += change;
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void give(int count) {
    lock.lock();
    try {
      boolean wasEmpty = free == 0;
      free += count;
      if (wasEmpty || free >= perPoll) {
        changed.signalAll();
      }
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void close() {
    lock.lock();
    try {
      isClosed = true;
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }
}
