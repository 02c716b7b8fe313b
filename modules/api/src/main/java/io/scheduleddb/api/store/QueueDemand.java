package io.scheduleddb.api.store;

import io.scheduleddb.api.delivery.QueueTicket;
import java.util.Collections;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/// Counts the waiting executions of a queue by handler. Not thread-safe.
public final class QueueDemand {
  /// Further handlers are left out.
  public static final int MAX_HANDLERS = 100;

  /// The executions that wait for a key have no index by handler, so only this many are examined.
  public static final int MAX_BEHIND_KEYS = 5_000;

  private final SortedMap<String, Integer> waiting = new TreeMap<>();
  private final Set<String> ready = new HashSet<>();
  private int behindKeys;

  /// Creates empty counts.
  public QueueDemand() {}

  public void add(String handler, QueueTicket.Stage stage, int count) {
    if (waiting.size() < MAX_HANDLERS || waiting.containsKey(handler)) {
      waiting.merge(handler, count, Integer::sum);
      if (stage == QueueTicket.Stage.READY) {
        ready.add(handler);
      }
    }
  }

  public void addBehindKeys(int count) {
    behindKeys += count;
  }

  /// Returns the number of waiting executions of each handler, ordered by name.
  public Map<String, Integer> byHandler() {
    return Collections.unmodifiableMap(waiting);
  }

  /// Returns whether an execution of the handler doesn't wait for its key.
  public boolean isReady(String handler) {
    return ready.contains(handler);
  }

  /// Returns how many executions, with or without a handler, wait for their key or its turn.
  public int behindKeys() {
    return behindKeys;
  }
}
