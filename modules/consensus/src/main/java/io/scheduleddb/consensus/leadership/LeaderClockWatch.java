package io.scheduleddb.consensus.leadership;

import java.time.Duration;

/// Transfers leadership when the leader's clock differs from the majority's ([ClockGate]). Not
/// thread-safe.
public final class LeaderClockWatch {
  /// How long the skew must last before the transfer.
  private static final Duration MAX_SKEW_DURATION = Duration.ofSeconds(2);

  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(10);

  private final Leadership leadership;
  private final ClockGate gate;
  private final Runnable transfer;
  private long skewedSinceNanos = System.nanoTime();
  private long nextTransferNanos = skewedSinceNanos;

  /// @param transfer transfers leadership to a node with a correct clock; may block
  public LeaderClockWatch(Leadership leadership, ClockGate gate, Runnable transfer) {
    this.leadership = leadership;
    this.gate = gate;
    this.transfer = transfer;
  }

  public void look() {
    long now = System.nanoTime();
    if (!gate.isSkewed(leadership.term())) {
      skewedSinceNanos = now;
    } else if (now - skewedSinceNanos > MAX_SKEW_DURATION.toNanos()
        && now - nextTransferNanos > 0) {
      nextTransferNanos = now + RETRY_INTERVAL.toNanos();
      Thread.ofVirtual().name("give-way").start(transfer);
    }
  }
}
