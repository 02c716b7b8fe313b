package io.scheduleddb.consensus.leadership;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/// Prepares a leadership transfer: stops new calls, and briefly waits for the calls in flight to
/// finish and be recorded, because the successor repeats unrecorded calls. Transfers may overlap.
/// Thread-safe.
public final class LeadershipTransfer {
  /// How long to wait for calls in flight. It is enough for responsive receivers. Calls that become
  /// due during the wait are delayed by up to this long.
  private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(2);

  private static final Duration REGISTRATION_DELAY = Duration.ofMillis(20);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(5);

  private final FenceWindow fenceWindow;
  private volatile BooleanSupplier allRecorded = () -> true;

  public LeadershipTransfer(FenceWindow fenceWindow) {
    this.fenceWindow = fenceWindow;
  }

  /// Sets the function that returns whether every started call has been recorded.
  public void onlyWhen(BooleanSupplier allRecorded) {
    this.allRecorded = allRecorded;
  }

  /// Drains the calls in flight and runs `transfer`. Calls resume if the transfer fails.
  public void run(Runnable transfer) {
    fenceWindow.suspend();
    try {
      drain();
      transfer.run();
    } finally {
      fenceWindow.resume();
    }
  }

  /// Waits until all calls are recorded or the timeout expires.
  private void drain() {
    long deadline = System.nanoTime() + DRAIN_TIMEOUT.toNanos();
    // A call that passed the fence check just before the fence window was suspended needs a moment
    // to be registered as in flight.
    LockSupport.parkNanos(this, REGISTRATION_DELAY.toNanos());
    while (!allRecorded.getAsBoolean() && System.nanoTime() - deadline < 0) {
      LockSupport.parkNanos(this, POLL_INTERVAL.toNanos());
    }
  }
}
