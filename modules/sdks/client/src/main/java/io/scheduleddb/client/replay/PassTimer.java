package io.scheduleddb.client.replay;

import io.scheduleddb.client.replay.BranchProbe.Activity;
import java.util.List;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Measures time, and parks and observes threads. Tests replace it. */
class PassTimer {
  /** Bounds the wait for a call that an earlier pass has made. It is equal in all SDKs. */
  static final long PERIOD_MS = 60_000;

  /** The time that threads get to make a call that no earlier pass has made. */
  static final long GRACE_MS = 500;

  /** Bounds the wait for a thread that is either slow or blocked by the pass itself. */
  static final long PATIENCE_MS = 10_000;

  static final long MAX_TICK_MS = 100;

  long millis() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
  }

  /** Returns a probe that tells whether the current thread is still at work on its task. */
  Supplier<Activity> probe() {
    return new BranchProbe();
  }

  boolean isJoining(Thread thread) {
    return BranchProbe.isJoining(List.of(thread.getStackTrace()));
  }

  /** Runs a task that may outlast the lease. */
  void runDetached(Runnable task) {
    Thread thread = new Thread(null, task, "scheduled-db-branch-watcher", 0, false);
    thread.setDaemon(true);
    thread.start();
  }

  void unpark(Thread thread) {
    LockSupport.unpark(thread);
  }

  /** Lets a fork-join pool, such as the common one, run its other tasks meanwhile. */
  void park(long millis) {
    long nanos = TimeUnit.MILLISECONDS.toNanos(millis);
    try {
      ForkJoinPool.managedBlock(
          new ForkJoinPool.ManagedBlocker() {
            @Override
            public boolean block() {
              LockSupport.parkNanos(nanos);
              return true;
            }

            @Override
            public boolean isReleasable() {
              return false;
            }
          });
    } catch (RejectedExecutionException noSpareThread) {
      LockSupport.parkNanos(nanos);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Polls until another thread has finished a request or a step. It keeps an interrupt for later.
   */
  final void await(BooleanSupplier condition) {
    boolean isInterrupted = false;
    for (long tick = 1; !condition.getAsBoolean(); tick = Math.min(tick + 1, MAX_TICK_MS)) {
      isInterrupted |= Thread.interrupted();
      park(tick);
    }
    if (isInterrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
