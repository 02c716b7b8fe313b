package io.scheduleddb.client;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * Counts the calls that are refused because a pass has ended. A loop that catches their exceptions
 * would repeat them at full speed until the work timeout.
 */
final class RefusedCalls {
  /** Leaves room for a call in the {@code finally} block of every branch. */
  private static final int MAX_CALLS = 5000;

  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final AtomicInteger count = new AtomicInteger();
  private final Consumer<String> warn;

  RefusedCalls(Consumer<String> warn) {
    this.warn = warn;
  }

  /**
   * Counts a call.
   *
   * @throws JobSuspension after a pause if there are too many, because few loops catch an error
   */
  void add() {
    if (count.incrementAndGet() <= MAX_CALLS) {
      return;
    }
    warn.accept(
        "keeps calling steps after its pass has ended; in a loop, rethrow the exceptions that you do not expect, and never catch JobSuspension");
    boolean isInterrupted = Thread.interrupted();
    LockSupport.parkNanos(PAUSE_NANOS);
    if (isInterrupted) {
      Thread.currentThread().interrupt();
    }
    throw new JobSuspension();
  }
}
