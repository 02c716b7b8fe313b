package io.scheduleddb.scheduler.coordination;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/// Wakes this node's pollers when the log has made work available. Thread-safe.
public final class WorkSignal {
  /// The pollers of further queues notice a new write budget when their wait ends.
  private static final int MAX_HELD_QUEUES = 10_000;

  private final Set<String> heldQueues = ConcurrentHashMap.newKeySet();
  private volatile Consumer<String> listener = _ -> {};
  private volatile Instant latest = Instant.MIN;

  /// Sets the listener, which receives the names of queues and must not block.
  public void listen(Consumer<String> listener) {
    this.listener = listener;
  }

  /// Passes on the signals among the effects of a committed transaction.
  public void pass(List<Inbox.Message> effects) {
    for (Inbox.Message effect : effects) {
      if (effect instanceof Inbox.Message.WorkReady(String queue, Instant at, _)) {
        latest = at;
        listener.accept(queue);
      } else if (effect instanceof Inbox.Message.WriteBudgetSet) {
        for (String queue : List.copyOf(heldQueues)) {
          heldQueues.remove(queue);
          listener.accept(queue);
        }
      }
    }
  }

  /// Has the next write budget wake the pollers of a queue. Call this before reading the budget.
  public void awaitBudget(String queue) {
    if (heldQueues.size() < MAX_HELD_QUEUES) {
      heldQueues.add(queue);
    }
  }

  /// Returns `now`, or the log time of the last signal if this node's clock is behind it. Otherwise
  /// a poller could wake up, find that a rate limit hasn't opened yet, and never be woken again.
  public Instant notBeforeSignal(Instant now) {
    Instant signalled = latest;
    return signalled.isAfter(now) ? signalled : now;
  }
}
