package io.scheduleddb.client;

import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Warns once per handler and topic. */
final class HandlerWarnings {
  private final Set<List<String>> warnings = ConcurrentHashMap.newKeySet();

  void warnOnce(String handler, String topic, String predicate) {
    if (warnings.add(List.of(handler, topic))) {
      BackgroundLog.log(Level.WARNING, "The handler \"" + handler + "\" " + predicate);
    }
  }
}
