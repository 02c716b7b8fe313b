package io.scheduleddb.client;

import java.lang.System.Logger.Level;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Logs the server's warnings about jobs, without repeating them for every job. */
final class ServerWarnings {
  private static final int MAX_REMEMBERED_WARNINGS = 100;

  private final Set<String> logged = ConcurrentHashMap.newKeySet();

  void log(ApiResponse response) {
    log("A job was stored with a warning: ", response);
  }

  void log(String prefix, ApiResponse response) {
    for (String warning : response.warnings()) {
      if (logged.size() > MAX_REMEMBERED_WARNINGS) {
        logged.clear();
      }
      if (logged.add(warning)) {
        BackgroundLog.log(Level.WARNING, prefix + warning.replaceFirst("^299 - \"(.*)\"$", "$1"));
      }
    }
  }
}
