package io.scheduleddb.client;

import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** What a worker has noticed about its handlers, by name. It warns once about each. */
final class HandlerNotes {
  private final Set<String> withBranches = ConcurrentHashMap.newKeySet();
  private final Set<List<String>> warnings = ConcurrentHashMap.newKeySet();

  /** Returns whether the handler's waits must give other threads time to arrive. */
  boolean hasBranches(String handler) {
    return withBranches.contains(handler);
  }

  void missedBranch(String handler) {
    if (withBranches.add(handler)) {
      BackgroundLog.log(
          Level.WARNING,
          "The handler \"%s\" waited before another of its threads had called its first step. The worker repeats that pass, but a thread that is over half a second late continues only when the wait ends; run every branch on the executor, as invokeAll does"
              .formatted(handler));
    }
  }

  void waitsWithKey(String handler) {
    warnOnce(
        handler,
        "key",
        "waits while its job has a concurrency key, so other jobs with that key can run in between; set holdKey to true to keep the key, or to false to accept this");
  }

  void warnOnce(String handler, String topic, String predicate) {
    if (warnings.add(List.of(handler, topic))) {
      BackgroundLog.log(Level.WARNING, "The handler \"" + handler + "\" " + predicate);
    }
  }
}
