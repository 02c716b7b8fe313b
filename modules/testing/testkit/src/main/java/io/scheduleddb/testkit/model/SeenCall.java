package io.scheduleddb.testkit.model;

import io.scheduleddb.api.delivery.CallSender.Delivery;
import java.time.Instant;

/// A call at the moment when it starts or arrives.
///
/// @param node the leader that granted the call's slot and started the call
/// @param maker the node that makes the call
/// @param epoch the term of the leader that started it
/// @param clock the clock of the node on which this event occurs
/// @param now the simulation time
public record SeenCall(
    String node, String maker, Delivery delivery, long epoch, Instant clock, Instant now) {
  public Instant due() {
    return delivery.due();
  }

  public int attempt() {
    return delivery.attempt();
  }

  @Override
  public String toString() {
    return "%s attempt %d due %s by %s under %d at %s (its clock %s)"
        .formatted(delivery.job(), attempt(), due(), node, delivery.fence(), now, clock);
  }
}
