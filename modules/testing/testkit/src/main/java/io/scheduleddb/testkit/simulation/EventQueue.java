package io.scheduleddb.testkit.simulation;

import java.time.Duration;
import java.time.Instant;
import java.util.PriorityQueue;

/// The simulation's clock and its scheduled events.
final class EventQueue {
  private final PriorityQueue<Item> items = new PriorityQueue<>();
  private Instant now;
  private long count;

  EventQueue(Instant start) {
    now = start;
  }

  private record Item(Instant at, long number, Runnable action) implements Comparable<Item> {
    @Override
    public int compareTo(Item other) {
      int order = at.compareTo(other.at);
      return order != 0 ? order : Long.compare(number, other.number);
    }
  }

  Instant now() {
    return now;
  }

  /// Schedules an action after a delay.
  void after(Duration span, Runnable action) {
    items.add(new Item(now.plus(span), count++, action));
  }

  /// Runs the due actions and returns whether there were any.
  boolean work() {
    boolean any = false;
    while (!items.isEmpty() && !items.peek().at.isAfter(now)) {
      items.poll().action.run();
      any = true;
    }
    return any;
  }

  /// Returns the time of the next event, or [Instant#MAX] if there is none.
  Instant next() {
    return items.isEmpty() ? Instant.MAX : items.peek().at;
  }

  /// Advances the time to `next`, or by one millisecond if `next` isn't in the future.
  void advanceTo(Instant next) {
    now = next.isAfter(now) ? next : now.plusMillis(1);
  }
}
