package io.scheduleddb.scheduler.statemachine.core;

import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.store.QueueStore;
import io.scheduleddb.api.store.TurnStore.QueueState;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;

/// The settings and states of the queues that one log entry uses. They are needed for every
/// execution, so each is read once, and a state is written once.
public final class QueueCache {
  private final QueueStore.Writer store;
  private final Map<String, Queue> settings = new HashMap<>();
  private final Map<String, QueueState> changed = new HashMap<>();

  public QueueCache(QueueStore.Writer store) {
    this.store = store;
  }

  /// Returns the settings of a queue, or the defaults if it has none.
  public Queue settings(String name) {
    return settings.computeIfAbsent(
        name, _ -> Objects.requireNonNullElse(store.settings().queue(name), Queue.unlimited(name)));
  }

  /// Returns [Queue#concurrencyOf] the key of a placement, or 0 if it has no key.
  public int keyConcurrency(QueuePlacement placement) {
    String key = placement.jobKey();
    return key == null ? 0 : settings(placement.name()).concurrencyOf(key);
  }

  /// Called when the stored settings of a queue have changed.
  public void forget(String name) {
    settings.remove(name);
  }

  public QueueState state(String name) {
    QueueState state = changed.get(name);
    return state == null ? store.turns().state(name) : state;
  }

  /// Changes the state of a queue, and returns the result.
  public QueueState update(String name, UnaryOperator<QueueState> change) {
    QueueState state = change.apply(state(name));
    changed.put(name, state);
    return state;
  }

  /// Called after the last command of the entry.
  public void flush() {
    changed.forEach(store.turns()::put);
  }
}
