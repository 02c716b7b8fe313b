package io.scheduleddb.client;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** A queue's settings and backlog. */
public final class Queue extends ApiObject {
  Queue(JsonObject json) {
    super(json);
  }

  /** Returns the queue's name. */
  public String name() {
    return requiredString("name");
  }

  /** Returns whether the queue is paused. */
  public boolean isPaused() {
    return json().bool("paused").orElse(false);
  }

  /** Returns whether concurrency keys take turns. */
  public boolean isFair() {
    return json().string("order").filter("fair"::equals).isPresent();
  }

  /** Returns whether a higher priority always starts first. */
  public boolean hasStrictPriority() {
    return json().bool("strict_priority").orElse(false);
  }

  /** Returns the maximum number of concurrent calls, or empty if there is no limit. */
  public Optional<Integer> concurrency() {
    return json().integer("concurrency").map(Math::toIntExact);
  }

  /**
   * Returns the number of due executions that are waiting. The value is 0 in the response to an
   * update, because an update doesn't count the waiting executions.
   */
  public long waiting() {
    return json().integer("waiting").orElse(0L);
  }

  /** Returns when the oldest waiting execution began to wait. */
  public Optional<Instant> waitingSince() {
    return json().instant("waiting_since");
  }

  /**
   * Returns the time until which the queue is on hold because a receiver or handler has reported a
   * rate limit.
   */
  public Optional<Instant> heldUntil() {
    return json().instant("held_until");
  }

  /** Returns the number of jobs that workers or callback receivers are working on. */
  public long leased() {
    return json().integer("leased").orElse(0L);
  }

  /** Returns the names of the workers that poll the queue or hold one of its leases. */
  public List<String> workers() {
    return json().objects("workers").stream()
        .map(each -> each.string("worker").orElse(""))
        .toList();
  }
}
