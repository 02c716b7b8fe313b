package io.scheduleddb.client;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;

/** Parks the thread of a call until its {@link HandlerPass} lets it continue. */
final class PassGate {
  private static final long TURN_TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(1);
  private static final long WAIT_TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  /** The tick of a call that is woken when it becomes the first. */
  private static final long IDLE_TICK_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final HandlerPass pass;
  private final HandlerThreads threads;
  private final LeaseState state;

  PassGate(HandlerPass pass, HandlerThreads threads, LeaseState state) {
    this.pass = pass;
    this.threads = threads;
    this.state = state;
  }

  /**
   * Returns when a call that isn't stored may begin.
   *
   * @throws CancellationException if its branch is cancelled
   */
  void awaitStart(StepCall call) {
    while (!isCancelled(call) && !pass.mayStart(call)) {
      park(WAIT_TICK_NANOS);
    }
    requireNotCancelled(call);
  }

  /** Returns when a call that has its result may return. An interrupt ends the wait early. */
  void awaitTurn(StepCall call) {
    while (!call.thread.isInterrupted() && !pass.hasTurn(call)) {
      park(pass.isFirst(call) ? TURN_TICK_NANOS : IDLE_TICK_NANOS);
    }
  }

  /**
   * Returns the step of a wait that ends during this pass.
   *
   * @param check begins waits, records those that have ended, and returns the response
   * @throws JobSuspension if the pass ends first
   * @throws CancellationException if its branch is cancelled
   */
  Step awaitEnd(
      StepCall call,
      PendingWaits.Wait wait,
      Function<List<Map<String, Object>>, JsonObject> check) {
    pass.addWait(call, wait);
    boolean isInterrupted = false;
    try {
      while (true) {
        requireNotCancelled(call);
        isInterrupted |= !threads.isBranch(call.thread) && Thread.interrupted();
        Step done = pass.claim(call);
        if (done != null) {
          return done;
        }
        List<Map<String, Object>> begun = pass.continueWaiting();
        if (begun != null) {
          pass.endCheck(check.apply(begun));
        } else {
          park(pass.isFirst(call) ? WAIT_TICK_NANOS : IDLE_TICK_NANOS);
        }
      }
    } finally {
      if (isInterrupted) {
        call.thread.interrupt();
      }
    }
  }

  private boolean isCancelled(StepCall call) {
    return call.thread.isInterrupted()
        && threads.isBranch(call.thread)
        && state.stopReason() == null;
  }

  void requireNotCancelled(StepCall call) {
    if (isCancelled(call)) {
      throw new CancellationException("the thread that called " + call.id + " was interrupted");
    }
  }

  /** Lets a fork-join pool, such as the common one, run its other tasks meanwhile. */
  private static void park(long nanos) {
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
}
