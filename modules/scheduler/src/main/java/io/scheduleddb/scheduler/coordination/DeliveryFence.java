package io.scheduleddb.scheduler.coordination;

import java.time.Duration;
import java.util.function.BooleanSupplier;

/// Whether a call may start: asked by the dispatcher before each, and by the courier once more when
/// the connection stands, for connecting can take as long as the call may.
///
/// # Why by epoch
///
/// That this node leads and a majority has said so lately is not enough for the second question.
/// Between the two it may have lost the leadership and won it again, and in between another leader
/// may have made the call, or answered `cancelled` for it. So a call may start only in the epoch
/// under whose grant it was taken up.
public final class DeliveryFence {
  /// How far the clocks of two successive leaders may be apart: each up to 500 ms from most
  /// members, to the one side and to the other, and the half of a round trip in measuring it.
  public static final Duration CLOCKS_APART = Duration.ofMillis(1_250);

  /// No epoch: this node doesn't lead.
  private static final long NONE = -1;

  private final AppliedLog log = new AppliedLog();
  private volatile BooleanSupplier confirmed = () -> false;
  private volatile long epoch = NONE;
  private volatile boolean shut;

  /// Returns the log position that calls carry as their fence.
  public AppliedLog log() {
    return log;
  }

  /// Sets who knows whether a majority has confirmed the leadership lately.
  public void connect(BooleanSupplier confirmed) {
    this.confirmed = confirmed;
  }

  /// As [io.scheduleddb.api.log.StateMachine#leading]: on the thread that tells it, not when the
  /// dispatcher gets round to it.
  public void leading(long epoch) {
    this.epoch = epoch;
  }

  public void following() {
    epoch = NONE;
  }

  /// Nothing starts any more: this node stops.
  public void shut() {
    shut = true;
  }

  /// Whether a call of `epoch` may start now. The log is asked first: it says yes for an epoch only
  /// after [#leading] was told of it. Any thread.
  public boolean isOpen(long epoch) {
    return !shut && confirmed.getAsBoolean() && this.epoch == epoch;
  }
}
