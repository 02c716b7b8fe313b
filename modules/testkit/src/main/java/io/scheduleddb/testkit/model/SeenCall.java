package io.scheduleddb.testkit.model;

import io.scheduleddb.api.delivery.Courier.Delivery;
import java.time.Instant;

/// A call at the moment when it sets out, or when it arrives.
///
/// @param node who has started it: the leader that granted its slot
/// @param maker who makes it
/// @param epoch the term of the leader that started it
/// @param clock what the clock shows of the node that is at work
/// @param now the time of the simulation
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
