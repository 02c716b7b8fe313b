package io.scheduleddb.scheduler.service;

import io.scheduleddb.api.delivery.DeliveryState;
import io.scheduleddb.api.service.JobService.Backlog;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.scheduler.config.Slots;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

/// Counts the pending entries around the current time, on demand and at most once a second.
/// Counting scans the rows, so each count is capped. Thread-safe.
final class BacklogCounter {
  private static final Duration PERIOD = Duration.ofSeconds(1);

  private final JobStore.Reader reader;
  private final Slots slots;
  private final CachedValue<Backlog> cached;

  BacklogCounter(JobStore.Reader reader, Slots slots, InstantSource clock) {
    this.reader = reader;
    this.slots = slots;
    this.cached = new CachedValue<>(PERIOD, clock, () -> count(slots.of(clock.instant())));
  }

  Backlog now() {
    return cached.now();
  }

  private Backlog count(long slot) {
    long lastHeld = Math.min(slot - 1, lastHeldSlot());
    return new Backlog(
        entries(slot, slot),
        entries(slot + 1, slot + 1),
        lastHeld + 1 < slot ? reader.startableEntries(lastHeld + 1, slot - 1, Backlog.MOST) : 0,
        entries(Long.MIN_VALUE, lastHeld));
  }

  private long lastHeldSlot() {
    return switch (reader.deliveryState()) {
      case DeliveryState.Paused _ -> Long.MAX_VALUE;
      case DeliveryState.Active(Instant resumedAt) ->
          resumedAt == null ? Long.MIN_VALUE : slots.of(resumedAt);
    };
  }

  private long entries(long from, long to) {
    return from > to ? 0 : reader.entries(from, to, Backlog.MOST);
  }
}
