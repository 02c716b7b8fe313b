package io.scheduleddb.scheduler.coordination;

import java.time.Duration;
import java.util.function.BooleanSupplier;

/// Determines whether a call may start. The dispatcher checks it before each call. The call sender
/// checks it again once it has connected, because connecting can take as long as the call's
/// timeout.
///
/// For the second check, it isn't enough that a majority has recently confirmed this node as the
/// leader. Between the two checks, the node may have lost and regained the leadership, and another
/// leader may have made the call, or told a client that the job was `cancelled`. A call may
/// therefore start only in the epoch in which it was dispatched.
public final class DeliveryFence {
  /// The maximum clock skew between two successive leaders. Each leader's clock may differ from the
  /// majority's by 500 ms, possibly in opposite directions, and measuring the difference adds an
  /// error of half a round trip.
  public static final Duration CLOCKS_APART = Duration.ofMillis(1_250);

  /// The value of `epoch` while this node isn't the leader.
  private static final long NONE = -1;

  private final AppliedLog log = new AppliedLog();
  private volatile BooleanSupplier confirmed = () -> false;
  private volatile long epoch = NONE;
  private volatile boolean shut;

  /// Returns the applied log, whose index is sent with each call as its fence.
  public AppliedLog log() {
    return log;
  }

  /// Sets the function that returns whether a majority has recently confirmed this node as the
  /// leader.
  public void connect(BooleanSupplier confirmed) {
    this.confirmed = confirmed;
  }

  /// Sets the epoch. Called directly from [io.scheduleddb.api.log.StateMachine#leading], without
  /// waiting for the dispatcher.
  public void leading(long epoch) {
    this.epoch = epoch;
  }

  public void following() {
    epoch = NONE;
  }

  /// Closes the fence permanently because this node is shutting down.
  public void shut() {
    shut = true;
  }

  /// Returns whether a call of `epoch` may start now. Thread-safe.
  ///
  /// The order of the checks matters. A majority confirms a new epoch only after [#leading] was
  /// called for it, so reading the epoch last ensures that the confirmation isn't for a newer
  /// epoch.
  public boolean isOpen(long epoch) {
    return !shut && confirmed.getAsBoolean() && this.epoch == epoch;
  }
}
