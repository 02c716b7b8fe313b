package io.scheduleddb.client;

import java.net.http.HttpHeaders;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Logs the server's warnings, each once per period, up to a limit. Thread-safe. */
final class ServerWarnings {
  /** A proxy may join several headers into one. Codes other than 299 come from caches. */
  private static final Pattern WARNING = Pattern.compile("\\b299 \\S+ \"([^\"]*)\"");

  private static final int MAX_PER_PERIOD = 100;
  private static final Duration PERIOD = Duration.ofHours(1);

  private final Set<String> logged = new HashSet<>();
  private long periodStartNanos = System.nanoTime();

  void log(HttpHeaders headers) {
    for (String header : headers.allValues("Warning")) {
      for (Matcher warning = WARNING.matcher(header); warning.find(); ) {
        messageIfNew(warning.group(1)).ifPresent(BackgroundLog::warnCaller);
      }
    }
  }

  private synchronized Optional<String> messageIfNew(String text) {
    if (System.nanoTime() - periodStartNanos > PERIOD.toNanos()) {
      periodStartNanos = System.nanoTime();
      logged.clear();
    }
    if (logged.size() > MAX_PER_PERIOD || !logged.add(text)) {
      return Optional.empty();
    }
    return Optional.of(
        logged.size() > MAX_PER_PERIOD
            ? "Further warnings from the server are omitted for up to an hour"
            : "The server accepted a request with a warning: " + text);
  }
}
