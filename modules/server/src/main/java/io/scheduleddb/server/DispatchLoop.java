package io.scheduleddb.server;

import io.scheduleddb.api.FailStop;
import io.scheduleddb.scheduler.Scheduler;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.locks.LockSupport;

/// The thread that steps the scheduler, either at the instant that the previous step requested or
/// as soon as there is work. Sleeping until an exact instant, instead of ticking, keeps deliveries
/// on time.
final class DispatchLoop implements AutoCloseable {
  /// The maximum time between two steps, even if the clock is adjusted in between.
  private static final Duration MAX_SLEEP = Duration.ofSeconds(1);

  private final Scheduler.Running scheduler;
  private final InstantSource clock;
  private final FailStop failStop;
  private final Thread thread;
  private volatile boolean work;
  private volatile boolean closed;

  DispatchLoop(Scheduler.Running scheduler, InstantSource clock, FailStop failStop) {
    this.scheduler = scheduler;
    this.clock = clock;
    this.failStop = failStop;
    this.thread = Thread.ofPlatform().name("dispatcher").daemon().unstarted(this::run);
  }

  void start() {
    scheduler.onWork(this::wake);
    scheduler.searchOn(new BackgroundSearches(this::wake));
    thread.start();
  }

  private void wake() {
    if (!work) {
      work = true;
      LockSupport.unpark(thread);
    }
  }

  private void run() {
    try {
      while (!closed) {
        work = false;
        Instant next = scheduler.step(clock.instant());
        long deadline = System.nanoTime() + MAX_SLEEP.toNanos();
        while (!work && !closed && sleepUntil(next, deadline)) {
          // Spurious wakeup: keep sleeping.
        }
      }
    } catch (RuntimeException | Error e) {
      failStop.fail("the dispatcher failed", e);
    }
  }

  /// Sleeps until `next` or until `deadline`, a `System.nanoTime` value, whichever comes first.
  /// Returns false if that time has already been reached.
  private boolean sleepUntil(Instant next, long deadline) {
    long left = deadline - System.nanoTime();
    long nanos = Math.min(left, Duration.between(clock.instant(), next).toNanos());
    if (nanos <= 0) {
      return false;
    }
    LockSupport.parkNanos(this, nanos);
    return true;
  }

  @Override
  public void close() {
    closed = true;
    LockSupport.unpark(thread);
    try {
      thread.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
