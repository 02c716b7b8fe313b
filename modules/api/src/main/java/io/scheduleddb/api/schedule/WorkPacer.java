package io.scheduleddb.api.schedule;

import io.scheduleddb.api.NamespaceName;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;

/// Shares CPU time between long schedule calculations. Thread-safe.
///
/// Virtual threads aren't preempted, so a long calculation would delay the calls and requests that
/// share its carrier thread. To prevent that, a calculation pauses after each *slice* of
/// [#SLICE_STEPS] steps. The pauses of all threads happen one after another, with namespaces taking
/// turns. However many calculations are running, together they therefore get at most one slice per
/// pause, which is about half of a CPU.
public final class WorkPacer {
  /// The length of a slice, which is about half a millisecond of work. Ordinary calculations end
  /// within their first slice.
  public static final int SLICE_STEPS = 20_000;

  private static final Duration PAUSE = Duration.ofMillis(1);

  private final NamespacePermits nextInNamespace = new NamespacePermits(1);
  private final Semaphore turn = new Semaphore(1, true);

  /// Creates a pacer. All of its meters share one CPU budget.
  public WorkPacer() {}

  /// Returns a meter that paces one thread's calculations for `namespace`.
  public WorkMeter meter(NamespaceName namespace) {
    return new WorkMeter() {
      private long sincePause;

      @Override
      public void charge(int steps) {
        sincePause += steps;
        if (sincePause >= SLICE_STEPS) {
          sincePause = 0;
          pause(namespace);
        }
      }
    };
  }

  private void pause(NamespaceName namespace) {
    nextInNamespace.acquire(namespace);
    turn.acquireUninterruptibly();
    try {
      long end = System.nanoTime() + PAUSE.toNanos();
      for (long left = PAUSE.toNanos(); left > 0; left = end - System.nanoTime()) {
        LockSupport.parkNanos(this, left);
      }
    } finally {
      turn.release();
      nextInNamespace.free(namespace);
    }
  }
}
