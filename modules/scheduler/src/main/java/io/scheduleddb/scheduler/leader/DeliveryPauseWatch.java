package io.scheduleddb.scheduler.leader;

import io.scheduleddb.api.Event;
import io.scheduleddb.api.delivery.DeliveryState;
import io.scheduleddb.api.store.JobStore;
import java.time.Duration;
import java.time.Instant;

/// The leader's copy of the [DeliveryState]. Logs its changes. Dispatcher thread only.
public final class DeliveryPauseWatch {
  private final JobStore.Reader reader;
  private DeliveryState state = DeliveryState.initial();

  public DeliveryPauseWatch(JobStore.Reader reader) {
    this.reader = reader;
  }

  /// Reads the state at the start of a term. If deliveries are paused, each new leader writes a log
  /// message about it.
  public void lead(Instant now) {
    state = DeliveryState.initial();
    refresh(now);
  }

  /// Reads the state again; returns true if deliveries have been resumed.
  public boolean refresh(Instant now) {
    DeliveryState before = state;
    state = reader.deliveryState();
    if (state instanceof DeliveryState.Paused pause && !pause.equals(before)) {
      Event.of("deliveries-paused")
          .with("paused_at", pause.since())
          .with("reason", pause.reason())
          .warn("all deliveries are paused; resume them with: scheduled-db deliveries resume");
    }
    if (isPaused() || !(before instanceof DeliveryState.Paused ended)) {
      return false;
    }
    Event.of("deliveries-resumed")
        .with("paused_for", Duration.between(ended.since(), now))
        .info("deliveries are resumed");
    return true;
  }

  public boolean isPaused() {
    return state instanceof DeliveryState.Paused;
  }

  public DeliveryState state() {
    return state;
  }
}
